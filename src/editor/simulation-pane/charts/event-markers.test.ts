import { expect, test } from "vitest";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import type { SimulationLogEntry } from "#src/core/results/simulation-report.ts";
import { describeEventGroup, groupEvents } from "../event-text.ts";
import { buildEventMarkers } from "./event-markers.ts";

const design = {
  ...emptyDesign("Design"),
  nodes: new Map([["cache", { id: "cache", kind: "cache", name: "Link cache" }]]),
};
const at = (atSeconds: number, type: SimulationLogEntry["type"], amount = 0): SimulationLogEntry => ({
  atSeconds,
  type,
  node: type === "traffic" ? null : "cache",
  edge: null,
  amount,
});

test("buildEventMarkers marks failures and recoveries, with text labels if there are few", () => {
  const few = buildEventMarkers(design, [at(3, "down"), at(4, "ejected"), at(9, "up"), at(9, "slow", 10)]);
  expect(few.labeled).toEqual([
    { x: 3, tone: "over", label: "Link cache down" },
    { x: 9, tone: "over", label: "Link cache recovered +1" },
  ]);
  expect(few.unlabeled.map(({ x, label }) => [x, label])).toEqual([
    [3, ""],
    [9, ""],
  ]);
  expect(buildEventMarkers(design, [at(1, "slow", 10)]).labeled[0]?.label).toBe("Link cache 10× slower");
});

test("simultaneous events on many components share one marker and one log line", () => {
  const nodeIds = ["a", "b", "c", "d", "e"];
  const wide = {
    ...emptyDesign("Design"),
    nodes: new Map(nodeIds.map((id) => [id, { id, kind: "service", name: `Server ${id}` }])),
  };
  const failures = nodeIds.map((node) => ({ atSeconds: 5, type: "down" as const, node, edge: null, amount: 0 }));
  expect(buildEventMarkers(wide, failures).labeled.map(({ label }) => label)).toEqual(["5 components down"]);
  const groups = groupEvents(failures);
  expect(groups.map((group) => describeEventGroup(wide, group))).toEqual([
    "Server a, Server b, Server c, and 2 more: down",
  ]);
});

test("buildEventMarkers numbers the markers if there are many", () => {
  const many = buildEventMarkers(
    design,
    [1, 2, 3, 4].map((second) => at(second, "traffic", 3)),
  );
  expect(many.labeled.map(({ label }) => label)).toEqual(["1", "2", "3", "4"]);
});
