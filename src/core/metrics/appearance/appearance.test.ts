import { describe, expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { prepareAnalysis } from "#src/core/compile/analyze.ts";
import type { Design, DesignEdge, DesignNode } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { fullReportAt } from "#src/core/metrics/full-report.ts";
import { UNIT_SPACE } from "#src/core/util/format.ts";
import { edgeAppearance, edgeWidth, indexReports } from "./edge-appearance.ts";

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

function appearancesOf(design: Design) {
  const prepared = prepareAnalysis(design, catalog);
  if (!prepared.ok) throw new Error(JSON.stringify(prepared.problem));
  const index = indexReports(fullReportAt(prepared.value, catalog, 1));
  const kindOf = (id: string) => catalog.get(design.nodes.get(id)?.kind ?? "");
  return {
    edge(id: string) {
      const edge = design.edges.get(id);
      if (edge === undefined) throw new Error(`No edge ${id}`);
      return edgeAppearance(design, edge, kindOf, index.edges.get(id), index.nodes.get(edge.target));
    },
  };
}

describe("edgeAppearance", () => {
  test("is solid, dashed, or double, depending on the mode", () => {
    const appearances = appearancesOf(designAt(100, [{}, {}, { settings: { mode: "asynchronous" } }]));
    expect([
      appearances.edge("in").strokeStyle,
      appearances.edge("miss").strokeStyle,
      appearances.edge("apply").strokeStyle,
    ]).toEqual(["solid", "dashed", "double"]);
  });

  test("is dotted and shows only its name if it's diagram-only", () => {
    const change = { drawnOnly: true, name: "pushes", settings: { timeoutMs: 200 } };
    const appearance = appearancesOf(designAt(300, [change])).edge("in");
    expect(appearance).toEqual({ width: 1.5, strokeStyle: "dotted", state: "unknown", label: "pushes" });
  });

  test("has the load state of its target", () => {
    const appearances = appearancesOf(designAt(300));
    expect(appearances.edge("in").state).toBe("over");
    expect(appearances.edge("ask").state).toBe("ok");
  });

  test("has a width that's logarithmic in the rate, within bounds", () => {
    expect(edgeWidth(0)).toBe(edgeWidth(1));
    expect(edgeWidth(1000) - edgeWidth(100)).toBeCloseTo(edgeWidth(100) - edgeWidth(10), 9);
    expect(edgeWidth(1e12)).toBe(5);
  });

  test.each([
    [{}, `miss 20%`],
    [{ name: "orders" }, `orders, miss 20%`],
    [{ settings: { condition: "always", calls: 3 } }, "×3"],
    [{ settings: { condition: "always", timeoutMs: 200, retries: 1 } }, `timeout 200${UNIT_SPACE}ms, 1 retry`],
    [{ settings: { condition: "write", retries: 2 } }, "writes, 2 retries"],
  ] as const)("with %j, has the label %j", (change, label) => {
    expect(appearancesOf(designAt(100, [{}, {}, change])).edge("miss").label).toBe(label);
  });

  test("names the journeys that bypass the cache", () => {
    const design = designAt(100, [{}, { settings: { calls: { j: 1 } } }]);
    const journeys = new Map(design.journeys).set("x", { id: "x", name: "Export", source: "user", ratePerSecond: 1 });
    expect(appearancesOf({ ...design, journeys }).edge("miss").label).toBe(`miss 20%, always for Export`);
  });

  test("shows no miss rate behind a proxy that doesn't cache", () => {
    const design = designAt(100, [{}, {}, { source: "cache" }]);
    const labelBehindProxy = (settings: DesignNode["settings"] = {}) =>
      appearancesOf({
        ...design,
        nodes: new Map([...design.nodes, ["cache", { id: "cache", kind: "reverse-proxy", settings }]]),
      }).edge("miss").label;
    expect(labelBehindProxy()).toBe("");
    expect(labelBehindProxy({ hitRatio: 0.4 })).toBe(`miss 60%`);
  });

  test("has no label by default", () => {
    expect(appearancesOf(designAt(100)).edge("in").label).toBe("");
  });
});
