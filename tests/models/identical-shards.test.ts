import { expect, test } from "vitest";
import type { Design } from "#src/core/design/document.ts";
import { sketchFrom } from "../support/sketches.ts";
import { solve } from "../support/solved-state.ts";

function reversed(design: Design): Design {
  return { ...design, nodes: new Map([...design.nodes].reverse()), edges: new Map([...design.edges].reverse()) };
}

function saturationLoadsOf(design: Design): Record<string, string> {
  const { breakingLoads } = solve(design).report;
  return Object.fromEntries(breakingLoads.map(({ node, load }) => [node, load.toPrecision(7)]));
}

function withPools(design: Design, connectionPool: number): Design {
  const edges = [...design.edges.values()].map((edge) =>
    edge.target.startsWith("shard") ? { ...edge, settings: { ...edge.settings, connectionPool } } : edge,
  );
  return { ...design, edges: new Map(edges.map((edge) => [edge.id, edge])) };
}

const worker = "users writes 1000/s -> api -> queue -> worker x200";

test.each([
  ["two shards", sketchFrom(`${worker} -> shard 1, shard 2`)],
  ["three shards", sketchFrom(`${worker} -> shard 1, shard 2, shard 3`)],
  ["shards behind connection pools", withPools(sketchFrom("users writes 1000/s -> api x40 -> shard 1, shard 2"), 5)],
])("%s that block a caller saturate at the same load, in any file order", (_name, design) => {
  const loads = saturationLoadsOf(design);
  const shards = Object.keys(loads).filter((id) => id.startsWith("shard"));
  expect(solve(design).report.breakingLoads.some(({ waitsFor }) => waitsFor !== undefined)).toBe(true);
  expect(new Set(shards.map((id) => loads[id])).size).toBe(1);
  expect(saturationLoadsOf(reversed(design))).toEqual(loads);
});
