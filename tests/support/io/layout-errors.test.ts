import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { prepareAnalysis, reportAt } from "#src/analysis/compile/analyze.ts";
import type { Design, DesignEdge, DesignNode } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { findLayoutErrors } from "./layout-errors.ts";
import { reportOf } from "./sample-designs.ts";

const node = (id: string, x: number, y: number): DesignNode => ({ id, kind: "service", position: { x, y } });
const call = (source: string, target: string, overrides: Partial<DesignEdge> = {}) => ({
  id: source + target,
  source,
  target,
  ...overrides,
});

function designOf(nodes: readonly DesignNode[], edges: readonly DesignEdge[]): Design {
  return {
    ...emptyDesign("Drawn"),
    nodes: new Map(nodes.map((node) => [node.id, node])),
    edges: new Map(edges.map((edge) => [edge.id, edge])),
  };
}

function checkLayout(nodes: readonly DesignNode[], edges: readonly DesignEdge[]) {
  const design = designOf(nodes, edges);
  return findLayoutErrors(design, reportOf(design), 1);
}

const zone = {
  ...node("z", 0, 150),
  kind: "network",
  name: "Private subnet of zone A",
  size: { width: 220, height: 140 },
};

test.each([
  ["line ab crosses title z", [node("a", 0, 0), zone, node("b", 0, 200)], [call("a", "b")]],
  ["line ab crosses node c", [node("a", 0, 0), node("c", 196, 0), node("b", 392, 0)], [call("a", "b")]],
  ["label ab doesn't fit", [node("a", 0, 0), node("b", 230, 0)], [call("a", "b", { name: "authenticates" })]],
  ["label ab is abbreviated", [node("a", 0, 0), node("b", 264, 0)], [call("a", "b", { settings: { calls: 0.01 } })]],
  ["node b overlaps node a", [node("a", 0, 0), node("b", 100, 40)], []],
])('findLayoutErrors reports "%s"', (error, nodes, edges) => {
  expect(checkLayout(nodes, edges).errors).toContain(error);
});

test("a step badge overlaps the card above it only if its journey is selected", () => {
  const design = {
    ...designOf([{ ...node("a", 0, 0), kind: "client" }, node("b", 300, 86), node("c", 300, 0)], [call("a", "b")]),
    journeys: new Map([["j", { id: "j", source: "a", ratePerSecond: 10 }]]),
  };
  const analysis = prepareAnalysis(design, catalog);
  if (!analysis.ok) throw new Error(JSON.stringify(analysis.problem));
  const report = reportAt(analysis.value, 1, { withFlows: true });
  expect(findLayoutErrors(design, report, 1).errors).toEqual(["tag b overlaps node c"]);
  expect(findLayoutErrors(design, report, 1, report.journeys[0]).errors).toContain("step b overlaps node c");
});

test("connections from two callers to the same two components cross once and never overlap", () => {
  const nodes = [node("a", 0, 0), node("b", 0, 120), node("c", 280, 0), node("d", 280, 120)];
  const edges = [call("a", "c"), call("a", "d"), call("b", "c"), call("b", "d")];
  expect(checkLayout(nodes, edges)).toEqual({ errors: [], crossings: ["ad × bc"] });
});
