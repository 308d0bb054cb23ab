import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { prepareAnalysis } from "#src/analysis/compile/analyze.ts";
import { fullReportAt } from "#src/analysis/report/full-report.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { templates } from "#src/io/templates/templates.ts";
import { templateDesign } from "#tests/support/io/sample-designs.ts";

function sharedFields({ outages, journeys, ...others }: AnalysisReport) {
  return {
    ...others,
    singlePoints: outages.singlePoints,
    requestAvailability: outages.requestAvailability,
    journeys: journeys.map((journey) => ({ ...journey, latencyMs: { ...journey.latencyMs, p999: null } })),
  };
}

test.each(templates.map(({ id }) => id))(
  "%s: a brief report has the same risks and metrics as a full one, and its downtime range contains the exact value",
  async (id) => {
    const design = await templateDesign(id);
    const prepared = prepareAnalysis(design, catalog);
    if (!prepared.ok) throw new Error("The template can't be analyzed");
    const brief = fullReportAt(prepared.value, catalog, 1, { pathsOf: [], isBrief: true });
    const complete = fullReportAt(prepared.value, catalog, 1, { pathsOf: [] });
    expect(sharedFields(brief)).toEqual(sharedFields(complete));
    const [low = Number.NaN, high = Number.NaN] = brief.outages.downtimeRangeMinutesPerYear ?? [];
    // Allow for rounding, because the two reports sum in a different order.
    expect(complete.outages.downtimeMinutesPerYear).toBeGreaterThanOrEqual(low * (1 - 1e-9));
    expect(complete.outages.downtimeMinutesPerYear).toBeLessThanOrEqual(high * (1 + 1e-9));
  },
);
