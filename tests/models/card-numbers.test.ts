import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { cardAppearance, throughputMetric } from "#src/analysis/appearance/card-appearance.ts";
import { designFactsOf } from "#src/analysis/appearance/card-facts.ts";
import { stepNumbers } from "#src/analysis/appearance/step-numbers.ts";
import { prepareAnalysis, reportAt } from "#src/analysis/compile/analyze.ts";
import { journeySteps } from "#src/analysis/metrics/steps/journey-steps.ts";
import { sketchFrom } from "../support/sketches.ts";

function analyze(text: string) {
  const design = sketchFrom(text);
  const prepared = prepareAnalysis(design, catalog);
  if (!prepared.ok) throw new Error(JSON.stringify(prepared.problem));
  return {
    design,
    resolved: prepared.value.compiled.resolved,
    report: reportAt(prepared.value, 1, { withFlows: true }),
  };
}

test.each([
  "users reads 1000/s -> api -> redis, postgres",
  "users writes 200/s -> api -> kafka -> worker -> postgres",
  "users reads 100/s -> api -> cart, search\ncart -> pricing -> postgres\nsearch -> pricing",
])("the only journey's steps have the rates that the solver computes: %j", (text) => {
  const { report } = analyze(text);
  const flow = report.journeys[0]?.flow;
  if (flow === undefined) throw new Error("No flow");
  for (const { id, arrivalsPerSecond } of report.nodes.slice(1)) {
    const [rate, latency] = stepNumbers(report, journeySteps(flow), [id], "req");
    expect(rate, id).toEqual(throughputMetric(arrivalsPerSecond, "req"));
    expect(latency?.value.startsWith("+"), id).toBe(journeySteps(flow).stepByNode.has(id));
  }
});

test("a card counts the zones in which the model places its machines", () => {
  const { design, resolved, report } = analyze(
    "users 100/s -> alb -> web -> api x5 -> redis, postgres (multi-AZ), s3, stripe\n3 zones",
  );
  const zones = resolved.nodes.map(({ node, kind, index }) => {
    const placement = resolved.placements?.get(index);
    const count = placement === undefined ? 1 : Math.min(placement.units, placement.zones.length);
    const inputs = { facts: designFactsOf(design, catalog, node.id), metrics: report.nodes[index] };
    const shown = cardAppearance(design.nodes.get(node.id) ?? node, kind, inputs).zones;
    expect(shown, node.id).toBe(count > 1 ? `${count} zones` : "");
    return shown;
  });
  expect(new Set(zones)).toEqual(new Set(["", "2 zones", "3 zones"]));
});
