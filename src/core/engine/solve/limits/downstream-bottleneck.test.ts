import { expect, it } from "vitest";
import { findDownstreamBottlenecks, sortByRootCause } from "./downstream-bottleneck.ts";
import type { SaturationLoad } from "./saturation-loads.ts";

const downstream = [
  { station: 4, load: 3 },
  { station: 5, load: 1 },
];

it("findDownstreamBottlenecks blames the first downstream station to saturate, unless the caller saturates sooner", () => {
  expect(findDownstreamBottlenecks(0.95, { load: 2, downstream })).toEqual([5]);
  expect(findDownstreamBottlenecks(0.95, { load: 0.98, downstream })).toEqual([]);
  expect(findDownstreamBottlenecks(0.95, { load: 2, downstream: [] })).toEqual([]);
});

it("findDownstreamBottlenecks ignores a downstream station below the utilization target", () => {
  expect(findDownstreamBottlenecks(0.69, { load: 2, downstream })).toEqual([]);
  expect(findDownstreamBottlenecks(0.71, { load: 2, downstream })).toEqual([5]);
});

const saturatesAt = (node: number, load: number, ...blockedBy: number[]): SaturationLoad => ({
  ...{ node, load, edge: null, station: node },
  blockedBy,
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

it("findDownstreamBottlenecks blames every station that ties to saturate first", () => {
  const tied = [...downstream, { station: 6, load: 1 + 1e-13 }];
  expect(findDownstreamBottlenecks(0.95, { load: 2, downstream: tied })).toEqual([5, 6]);
});

it("sortByRootCause gives a caller's load to the end of each of its blocking chains", () => {
  const callers = [saturatesAt(1, 0.9, 2, 3), saturatesAt(2, 0.95, 4), saturatesAt(3, 0.95, 5)];
  const order = sortByRootCause([...callers, saturatesAt(4, 1), saturatesAt(5, 1)]);
  expect(order.slice(0, 2).map(({ node, load }) => [node, load])).toEqual([
    [4, 0.9],
    [5, 0.9],
  ]);
});
