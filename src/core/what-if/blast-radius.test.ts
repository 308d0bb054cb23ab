import { expect, test } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { noImpact } from "./assess-outage.ts";
import { blastRadius } from "./blast-radius.ts";

const read = readDesignFile(
  JSON.stringify({
    format: "plimsoll",
    version: 1,
    journeys: [
      { id: "one", source: "users" },
      { id: "two", source: "users" },
    ],
    nodes: [
      { id: "users", kind: "client" },
      { id: "zone", kind: "availability-zone" },
      { id: "a", kind: "service", parent: "zone" },
      { id: "b", kind: "service" },
      { id: "c", kind: "service" },
    ],
    edges: [{ id: "e", source: "users", target: "a" }],
  }),
  kindDirectory,
);
if (!read.ok) throw new Error(JSON.stringify(read.problem));
const design = read.value;

test("blastRadius marks a failed zone's contents, saturated and more loaded components, and total failures at the client", () => {
  const outage = { scope: "zone", target: "zone", isLeast: true, repairMs: null } as const;
  const journey = {
    verdict: "lost",
    offeredPerSecond: 100,
    p99BeforeMs: 1,
    p99AfterMs: null,
    missedTargets: [],
  } as const;
  const { nodes, cutEdges } = blastRadius(design, {
    ...noImpact({ ...outage, effects: [{ type: "down", target: "zone" }] }),
    journeys: [
      { ...journey, id: "one", failedPerSecond: 100 },
      { ...journey, id: "two", failedPerSecond: 50 },
    ],
    saturated: [{ node: "b", utilization: 1.2, round: 1, isDropped: false }],
    moreLoaded: [
      { node: "b", arrivalsBefore: 1, arrivalsAfter: 2, utilizationBefore: 0.6, utilizationAfter: 1.2 },
      { node: "c", arrivalsBefore: 1, arrivalsAfter: 2, utilizationBefore: 0.3, utilizationAfter: 0.6 },
    ],
  });
  expect([...nodes].map(([id, { state }]) => [id, state])).toEqual([
    ["users", "failing"],
    ["b", "full"],
    ["c", "loaded"],
    ["zone", "lost"],
    ["a", "lost"],
  ]);
  expect(nodes.get("users")?.rateText).toBe("150/s failing");
  expect(nodes.get("c")?.utilizationText.replaceAll("\u00a0", " ")).toBe("30 → 60%");
  expect(cutEdges.size).toBe(0);
});

test("blastRadius doesn't mark a component as down if one instance fails, and marks a partitioned connection", () => {
  const outage = { scope: "instance", target: "b", isLeast: true, repairMs: null } as const;
  const instanceFailure = blastRadius(
    design,
    noImpact({ ...outage, effects: [{ type: "down", target: "b", amount: 1 }] }),
  );
  expect(instanceFailure.nodes.get("b")).toMatchObject({ state: "loaded", utilizationText: "1 down" });
  const partition = blastRadius(design, noImpact({ ...outage, effects: [{ type: "partition", target: "e" }] }));
  expect([...partition.cutEdges]).toEqual(["e"]);
});
