import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { withSteps } from "#src/analysis/appearance/drawn-steps.ts";
import { edgeAppearance, indexReports } from "#src/analysis/appearance/edge-appearance.ts";
import { moveNodes } from "#src/core/design/commands/move-nodes.ts";
import type { Design } from "#src/core/design/document.ts";
import type { Box } from "#src/core/design/geometry/box.ts";
import { gridLayout } from "#src/core/design/layout/grid-layout.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { reportOf, templateDesign } from "#tests/support/io/sample-designs.ts";
import { readXml } from "#tests/support/io/xml.ts";
import { sampleOf } from "#tests/support/sample-size.ts";
import { templates } from "../templates/templates.ts";
import { renderSvg } from "./render-svg.ts";

const options = { theme: "light", background: "transparent" } as const;

/** Returns the boxes of the cards, their stacked sheets, and the edge labels in the SVG. */
function renderedBoxes(svg: string): { readonly nodes: readonly Box[]; readonly labels: readonly Box[] } {
  const boxes = readXml(svg)
    .filter(({ name }) => name === "rect")
    .map(({ attributes }) => {
      const of = (key: string) => Number(attributes.get(key));
      const box: Box = { x: of("x"), y: of("y"), width: of("width"), height: of("height") };
      return { box, radius: attributes.get("rx") };
    });
  return {
    nodes: boxes
      .filter(({ box }) => box.width > 190 && box.width <= 196 && box.height > 72 && box.height <= 78)
      .map(({ box }) => box),
    labels: boxes.filter(({ radius }) => radius === "11").map(({ box }) => box),
  };
}

const overlap = (one: Box, other: Box): boolean =>
  one.x < other.x + other.width &&
  one.x + one.width > other.x &&
  one.y < other.y + other.height &&
  one.y + one.height > other.y;

/** Counts the connections that have a label. */
function countLabels(design: Design, report: AnalysisReport): number {
  const index = indexReports(report);
  const kindOf = (id: string) => catalog.get(design.nodes.get(id)?.kind ?? "");
  return [...design.edges.values()].filter(
    (edge) => edgeAppearance(design, edge, kindOf, index.edges.get(edge.id)).label !== "",
  ).length;
}

function expectNoOverlaps(design: Design, report: AnalysisReport): void {
  const { nodes, labels } = renderedBoxes(renderSvg(design, catalog, report, options));
  expect(nodes.length).toBeGreaterThan(1);
  expect(labels).toHaveLength(countLabels(design, report));
  for (const [index, label] of labels.entries()) {
    expect(nodes.filter((node) => overlap(node, label))).toEqual([]);
    expect(labels.slice(index + 1).filter((other) => overlap(other, label))).toEqual([]);
  }
}

function withEdgeNames(design: Design, name: string): Design {
  return { ...design, edges: new Map([...design.edges].map(([id, edge]) => [id, { ...edge, name }])) };
}

test.each(sampleOf(templates, 3).map(({ id }) => id))(
  "every connection label in %s is rendered without overlapping a node or another label",
  async (id) => {
    const template = await templateDesign(id);
    // A step's disc has the same outline as a label, so it would be counted as one.
    const annotations = new Map([...template.annotations].filter(([, { shows }]) => shows !== "steps"));
    const design = { ...withSteps(template, []), annotations };
    const report = reportOf(design);
    expectNoOverlaps(design, report);
    // Repeats the check with every connection named, in the template's layout and after auto layout.
    const all = withEdgeNames(design, "REST / JSON");
    expectNoOverlaps(all, report);
    const moved = moveNodes(all, gridLayout(all, { isContainer: () => false }));
    expect(moved.ok).toBe(true);
    if (moved.ok) expectNoOverlaps(moved.value, report);
  },
);
