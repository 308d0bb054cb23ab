import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { prepareAnalysis, reportAt } from "#src/analysis/compile/analyze.ts";
import { journeySteps } from "#src/analysis/metrics/steps/journey-steps.ts";
import { shopDesign } from "#tests/support/design/shop-design.ts";
import { reportOf } from "#tests/support/io/sample-designs.ts";
import { readXml } from "#tests/support/io/xml.ts";
import { buildExportCanvas } from "../formats/export-canvas.ts";
import { buildReportDiagram } from "../report/report-diagram.ts";
import { type RenderOptions, renderSvg } from "./render-svg.ts";

const design = shopDesign("orders");
const report = reportOf(design);

function textOf(options: Partial<RenderOptions> = {}): string {
  const svg = renderSvg(design, catalog, report, { theme: "light", ...options });
  const texts = readXml(svg).flatMap(({ name, text }) => (name === "text" ? text : []));
  return texts.join(" ").replace(/\s/g, " ");
}

test("collapsing changes no metric", () => {
  expect(report.nodes).toEqual(reportOf(shopDesign()).nodes);
});

test("draws a card with the contents, the entering traffic, and the busiest component", () => {
  expect(textOf()).toContain("Orders 4 components 2 1 1 200/s in Checkout 63% First limit, at 1.6× Mailer");
  const text = textOf({ hasAllNumbers: true });
  expect(text).toMatch(/200\/s 100\/s$/);
  expect(textOf()).not.toMatch(/Cart|Ledger|Idempotent/);
});

test("counts the merged connections if there are no metrics", () => {
  expect(textOf({ isSketch: true })).toMatch(/Orders 4 components 2 1 1 Mailer .*2 connections$/);
});

test("marks a group as degraded until all of its components are down", () => {
  expect(textOf({ downNodeIds: new Set(["db"]) })).toContain("Ledger 1 of 4 down Degraded");
  expect(textOf({ downNodeIds: new Set(["db", "cache", "cart", "checkout"]) })).toContain("4 of 4 down Down");
});

test("gives the card the number of the first journey step inside it", () => {
  const analysis = prepareAnalysis(design, catalog);
  const flow = analysis.ok ? reportAt(analysis.value, 1, { withFlows: true }).journeys[0]?.flow : undefined;
  const path = flow && journeySteps(flow);
  const journey = path && { name: "Buy", isWrite: false, path };
  expect(textOf({ journey: journey ?? null })).toContain(`× ${path?.stepByNode.get("cart")?.label} Mailer`);
});

test("shows every component in reports and in exports to other tools", () => {
  const { svg } = buildReportDiagram({ design, catalog, report, logos: undefined }, "Shop");
  expect(readXml(svg).flatMap(({ name, text }) => (name === "text" ? text : []))).toContain("Ledger");
  const boxesOf = (exported: typeof design) =>
    buildExportCanvas({ design: exported, report }).shapes.map(({ label, box }) => [label, box]);
  expect(boxesOf(design)).toEqual(boxesOf(shopDesign()));
});
