import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { reportAt } from "#src/analysis/compile/analyze.ts";
import type { LiveNode, LiveState } from "#src/analysis/metrics/simulation/live-state.ts";
import { analysisWithEffects } from "#src/analysis/what-if/scenario-analysis.ts";
import type { Design, DesignEdge, DesignNode, ScenarioEffect } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { UNIT_SPACE } from "#src/core/util/format.ts";
import {
  disturbedHitRatio,
  type EdgeAppearance,
  edgeAppearance,
  indexReports,
  withHitRatio,
} from "./edge-appearance.ts";

/** Builds a client, a 200 req/s service, a cache, and a database with a replica. */
function designAt(ratePerSecond: number, edges: readonly Partial<DesignEdge>[] = []): Design {
  const nodes: readonly DesignNode[] = [
    { id: "user", kind: "client", name: "Users" },
    {
      id: "api",
      kind: "service",
      settings: { instances: 1, concurrency: 1, capacityPerSecond: 200, latencyMs: 5, holdsWorkerWhileWaiting: false },
    },
    { id: "cache", kind: "cache", settings: { hitRatio: 0.8 } },
    { id: "store", kind: "relational-database" },
    { id: "copy", kind: "read-replica" },
  ];
  const baseEdges: readonly DesignEdge[] = [
    { id: "in", source: "user", target: "api" },
    { id: "ask", source: "api", target: "cache" },
    { id: "miss", source: "api", target: "store" },
    { id: "apply", source: "store", target: "copy" },
  ];
  return {
    ...emptyDesign("Shop"),
    journeys: new Map([["j", { id: "j", source: "user", ratePerSecond }]]),
    nodes: new Map(nodes.map((node) => [node.id, node])),
    edges: new Map(baseEdges.map((edge, index) => [edge.id, { ...edge, ...edges[index] }])),
  };
}

function appearanceOf(design: Design, id: string, effects: readonly ScenarioEffect[] = []): EdgeAppearance {
  const analysis = analysisWithEffects(design, catalog, effects);
  const edge = design.edges.get(id);
  if (!analysis.ok || edge === undefined) throw new Error(`Can't analyze ${id}`);
  const { edges } = indexReports(reportAt(analysis.value, 1));
  const kindOf = (nodeId: string) => catalog.get(design.nodes.get(nodeId)?.kind ?? "");
  const appearance = edgeAppearance(design, edge, kindOf, edges.get(id));
  return { ...appearance, label: withHitRatio(appearance.label, disturbedHitRatio(edges.get(id), null)) };
}

test("a connection is solid, dashed, or double, depending on its mode", () => {
  const design = designAt(100, [{}, {}, { settings: { mode: "asynchronous" } }]);
  const styles = ["in", "miss", "apply"].map((id) => appearanceOf(design, id).strokeStyle);
  expect(styles).toEqual(["solid", "dashed", "double"]);
});

test("a display-only connection is dotted and shows only its name", () => {
  const design = designAt(300, [{ drawnOnly: true, name: "pushes", settings: { timeoutMs: 200 } }]);
  expect(appearanceOf(design, "in")).toEqual({ strokeStyle: "dotted", label: "pushes" });
});

test.each([
  [{}, "on cache miss"],
  [{ name: "orders" }, "orders, on cache miss"],
  [{ settings: { condition: "always" } }, ""],
  [{ settings: { condition: "always" }, guessed: {} }, "every request"],
  [{ settings: { condition: "always", calls: 3 } }, "3 per request"],
  [{ settings: { condition: "always", calls: 0.001 } }, "0.1% of requests"],
  [{ settings: { condition: "always", timeoutMs: 200, retries: 1 } }, `timeout 200${UNIT_SPACE}ms, 1 retry`],
  [{ settings: { condition: "write", retries: 2 } }, "writes only, 2 retries"],
] as const)("a connection with %j has the label %j", (change, label) => {
  expect(appearanceOf(designAt(100, [{}, {}, change]), "miss").label).toBe(label);
});

test("the label names the journeys that bypass the cache", () => {
  const design = designAt(100, [{}, { settings: { calls: { j: 1 } } }]);
  const journeys = new Map(design.journeys).set("x", { id: "x", name: "Export", source: "user", ratePerSecond: 1 });
  expect(appearanceOf({ ...design, journeys }, "miss").label).toBe("on cache miss, always for “Export”");
});

test("a connection behind a proxy that doesn't cache has no miss label", () => {
  const design = designAt(100, [{}, {}, { source: "cache" }]);
  const labelBehindProxy = (settings: DesignNode["settings"] = {}): string => {
    const nodes = new Map([...design.nodes, ["cache", { id: "cache", kind: "reverse-proxy", settings }]]);
    return appearanceOf({ ...design, nodes }, "miss").label;
  };
  expect([labelBehindProxy(), labelBehindProxy({ hitRatio: 0.4 })]).toEqual(["", "on cache miss"]);
});

test("the miss label follows an outage of the cache, but not sampling noise", () => {
  expect(appearanceOf(designAt(100), "miss", [{ type: "down", target: "cache" }]).label).toBe("100% misses");
  const labelAt = (hitRatio: number): string => {
    const nodes: LiveState["nodes"] = new Map([["cache", { hitRatio } as LiveNode]]);
    const report = { mode: "synchronous", condition: "miss of cache", hitRatio: 0.8 } as const;
    return withHitRatio("on cache miss", disturbedHitRatio(report, { nodes } as LiveState));
  };
  expect([0.77, 0.41, 0].map(labelAt)).toEqual(["on cache miss", "60% misses", "100% misses"]);
});

test.each([
  ["search 3%", "search 3%"],
  ["search 13%", "search 13%, 3% of requests"],
])("a connection named %s states its percentage once", (name, label) => {
  expect(appearanceOf(designAt(10, [{}, { name, settings: { calls: 0.03 } }]), "ask").label).toBe(label);
});
