import { expect, test } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { prepareAnalysis } from "../analyze.ts";
import { JourneyGroups } from "./journey-groups.ts";

test("subdesignFor returns journeys that share components, with their nodes and direct neighbors, at the original rates", () => {
  const read = readDesignFile(
    JSON.stringify({
      format: "plimsoll",
      version: 1,
      requirements: { dailyActiveUsers: 86_400, requestsPerUserPerDay: 10, peakFactor: 3 },
      journeys: [
        { id: "one", source: "c1" },
        { id: "two", source: "c2" },
        { id: "three", source: "c3" },
      ],
      nodes: [
        { id: "zone", kind: "availability-zone" },
        { id: "c1", kind: "client" },
        { id: "a", kind: "service", parent: "zone" },
        { id: "b", kind: "service" },
        { id: "c2", kind: "client" },
        { id: "d", kind: "service", parent: "zone" },
        { id: "c3", kind: "client" },
        { id: "alone", kind: "service" },
      ],
      edges: [
        { id: "e1", source: "c1", target: "a" },
        { id: "e2", source: "b", target: "a" },
        { id: "e3", source: "c2", target: "d" },
        { id: "e4", source: "c3", target: "d" },
      ],
    }),
    kindDirectory,
  );
  if (!read.ok) throw new Error(JSON.stringify(read.problem));
  const analysis = prepareAnalysis(read.value, catalog);
  if (!analysis.ok) throw new Error(JSON.stringify(analysis.problem));
  const groups = new JourneyGroups(analysis.value);
  const nodeIds = [...read.value.nodes.keys()];
  const subdesignFor = (...ids: readonly string[]) => groups.subdesignFor(ids.map((id) => nodeIds.indexOf(id)));
  const idsInSubdesign = (...ids: readonly string[]) => {
    const subdesign = subdesignFor(...ids);
    return [subdesign.nodes, subdesign.edges, subdesign.journeys].map((table) => [...table.keys()].join(" "));
  };
  expect(idsInSubdesign("a")).toEqual(["zone c1 a b", "e1 e2", "one"]);
  expect(subdesignFor("c1")).toBe(subdesignFor("a"));
  expect(idsInSubdesign("d")).toEqual(["zone c2 d c3", "e3 e4", "two three"]);
  expect(idsInSubdesign("alone")).toEqual(["alone", "", ""]);
  expect(idsInSubdesign("a", "d")[2]).toBe("one two three");
  // 86,400 users × 10 requests/day × a peak factor of 3 = 30 req/s, split across three journeys.
  expect(subdesignFor("d").journeys.get("two")?.ratePerSecond).toBeCloseTo(10, 12);
});
