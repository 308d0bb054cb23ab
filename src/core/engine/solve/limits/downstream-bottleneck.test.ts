import { expect, it } from "vitest";
import { findDownstreamBottleneck, sortByRootCause } from "./downstream-bottleneck.ts";
import type { SaturationLoad } from "./saturation-loads.ts";

const downstream = [
  { station: 4, load: 3 },
  { station: 5, load: 1 },
];

it("findDownstreamBottleneck blames the first downstream station to saturate, unless the caller saturates sooner", () => {
  expect(findDownstreamBottleneck(0.95, { load: 2, downstream })).toBe(5);
  expect(findDownstreamBottleneck(0.95, { load: 0.98, downstream })).toBeNull();
  expect(findDownstreamBottleneck(0.95, { load: 2, downstream: [] })).toBeNull();
});

it("findDownstreamBottleneck ignores a downstream station below the utilization target", () => {
  expect(findDownstreamBottleneck(0.69, { load: 2, downstream })).toBeNull();
  expect(findDownstreamBottleneck(0.71, { load: 2, downstream })).toBe(5);
});

const saturatesAt = (node: number, load: number, culprit: number | null = null): SaturationLoad => ({
  ...{ node, load, edge: null, station: node },
  blockedBy: culprit,
});

it("sortByRootCause puts the end of a blocking chain first, at the load where its first caller saturates", () => {
  const order = sortByRootCause([
    saturatesAt(1, 0.9, 2),
    saturatesAt(2, 0.95, 3),
    saturatesAt(3, 1),
    saturatesAt(4, 2),
  ]);
  expect(order.map(({ node, load }) => [node, load])).toEqual([
    [3, 0.9],
    [1, 0.9],
    [2, 0.95],
    [4, 2],
  ]);
});

it("sortByRootCause keeps all components that block each other in a cycle", () => {
  expect(sortByRootCause([saturatesAt(1, 0.9, 2), saturatesAt(2, 0.95, 1)]).map(({ node }) => node)).toHaveLength(2);
});
