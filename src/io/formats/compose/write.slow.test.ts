import { expect, test } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import type { Design } from "#src/core/design/document.ts";
import { withoutShapes } from "#src/core/design/style/shapes.ts";
import { toSingleLine } from "#src/core/util/format.ts";
import { openFile } from "#tests/support/io/open-one-file.ts";
import { exportTestDesigns } from "#tests/support/io/sample-designs.ts";
import { writeCompose } from "./write.ts";

function open(name: string, text: string): Design {
  const read = openFile(name, new TextEncoder().encode(text), kindDirectory);
  if (!read.ok) throw new Error(JSON.stringify(read.problem));
  return read.value;
}

const exportText = (design: Design): string => writeCompose({ design, report: null, omitsAutoSizes: true });

function outlineOf({ nodes, edges }: Design): readonly string[] {
  const nameOf = (id = ""): string => toSingleLine(nodes.get(id)?.name ?? id);
  return [
    ...[...nodes.values()].map(({ id, kind, parent }) => `${nameOf(id)}: ${kind} in ${nameOf(parent)}`),
    ...new Set([...edges.values()].map(({ source, target }) => `${nameOf(source)} -> ${nameOf(target)}`)),
  ].sort();
}

test("importing an export keeps the components, names, types, groups, and connections", async () => {
  for (const design of await exportTestDesigns())
    expect(outlineOf(open("a.compose.yaml", exportText(design))), design.name).toEqual(
      outlineOf(withoutShapes(design)),
    );
}, 60_000);

test("importing an edited export adds the new services and dependencies", () => {
  const text = exportText(open("a.line.txt", "users -> api")).replace(
    "services:\n",
    "services:\n  proxy: {image: nginx, depends_on: [api]}\n",
  );
  expect(outlineOf(open("a.compose.yaml", text)).filter((line) => line.includes("->"))).toEqual([
    "Users -> API",
    "proxy -> API",
  ]);
});
