import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { prepareAnalysis, reportAt } from "#src/analysis/compile/analyze.ts";
import type { Design, DesignEdge } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { modeledDesign } from "./modeled-design.ts";

const calls: readonly DesignEdge[] = [
  { id: "ask", source: "phones", target: "gateway" },
  { id: "store", source: "gateway", target: "db" },
];
/** Diagram-only connections that would be invalid as calls: to a client, back to a caller (a loop), and to a group. */
const diagramOnlyEdges: readonly DesignEdge[] = [
  { id: "push", source: "gateway", target: "phones", drawnOnly: true },
  { id: "back", source: "db", target: "gateway", drawnOnly: true },
  { id: "into", source: "gateway", target: "eu", drawnOnly: true },
  { id: "twice", source: "gateway", target: "db", drawnOnly: true, settings: { calls: 5 } },
];

function designOf(edges: readonly DesignEdge[]): Design {
  const nodes = [
    { id: "phones", kind: "client" },
    { id: "gateway", kind: "service" },
    { id: "db", kind: "relational-database" },
    { id: "eu", kind: "region" },
  ];
  return {
    ...emptyDesign("Chat"),
    journeys: new Map([["j", { id: "j", source: "phones", ratePerSecond: 100 }]]),
    nodes: new Map(nodes.map((node) => [node.id, node])),
    edges: new Map(edges.map((edge) => [edge.id, edge])),
  };
}

function reportOf(design: Design) {
  const prepared = prepareAnalysis(design, catalog);
  if (!prepared.ok) throw new Error(JSON.stringify(prepared.problem));
  return reportAt(prepared.value, 1);
}

test("diagram-only connections don't affect metrics, create loops, or appear in the report", () => {
  const [push, back, into, twice] = diagramOnlyEdges;
  if (push === undefined || back === undefined || into === undefined || twice === undefined)
    throw new Error("Missing fixture");
  const report = reportOf(designOf([push, ...calls, back, into, twice]));
  expect(report).toEqual(reportOf(designOf(calls)));
  expect(report.edges.map(({ id }) => id)).toEqual(["ask", "store"]);
  // If the connection is a real call rather than diagram-only, it creates a loop.
  expect(reportOf(designOf([...calls, { ...back, drawnOnly: false }])).verdict.unboundedLoopEdge).toBe(back.id);
});

test("an error's path counts diagram-only connections in its index", () => {
  const invalidEdge: DesignEdge = { id: "wrong", source: "gateway", target: "eu" };
  const prepared = prepareAnalysis(designOf([...diagramOnlyEdges, ...calls, invalidEdge]), catalog);
  expect(prepared.ok ? [] : prepared.problem.map(({ path }) => path)).toEqual(["$.edges[6].target"]);
});

test("modeledDesign returns its input if there are no diagram-only connections, and caches its result", () => {
  const design = designOf(calls);
  expect(modeledDesign(design, catalog)).toBe(design);
  const withDiagramOnlyEdges = designOf([...calls, ...diagramOnlyEdges]);
  expect(modeledDesign(withDiagramOnlyEdges, catalog)).toBe(modeledDesign(withDiagramOnlyEdges, catalog));
});
