import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { traceRouting } from "#src/analysis/compile/trace-routing.ts";
import { inferTraffic } from "#src/analysis/inference/infer-traffic.ts";
import type { Journey } from "#src/core/design/document.ts";
import { openText } from "#src/io/text-syntax/open-text.ts";

const journeys: readonly Journey[] = [
  { id: "upload", source: "users", operation: "write", keywords: ["object-storage"] },
  { id: "view", source: "users", keywords: ["cdn", "object-storage"] },
  { id: "list", source: "users", keywords: ["gallery"] },
];

/** Returns the IDs of each journey's components after the client. */
function pathsOf(text: string): Record<string, readonly string[]> {
  const read = openText("design.line.txt", text);
  if (read?.ok !== true) throw new Error("The text can't be read");
  const design = inferTraffic({ ...read.value, journeys: new Map(journeys.map((one) => [one.id, one])) });
  const routing = traceRouting(design, catalog);
  if (!routing.ok) throw new Error("The design can't be traced");
  return Object.fromEntries(
    routing.value.journeys.map(({ id, flow }) => [id, flow?.nodes.filter((node) => node !== "users").toSorted() ?? []]),
  );
}

test("sends only a read with the cdn keyword through a CDN, and skips a bucket that other journeys claim", () => {
  expect(pathsOf("users -> cdn -> minio; users -> api -> minio, mysql")).toEqual({
    upload: ["api", "minio", "mysql"],
    view: ["cdn", "minio"],
    list: ["api", "mysql"],
  });
});

test("sends an upload to both the service that stores files and the one that stores metadata", () => {
  const paths = pathsOf(
    "users -> haproxy -> upload service, gallery service; upload service -> minio; gallery service -> mysql",
  );
  expect(paths["upload"]).toEqual(["gallery-service", "haproxy", "minio", "mysql", "upload-service"]);
  expect(paths["list"]).toEqual(["gallery-service", "haproxy", "mysql"]);
});
