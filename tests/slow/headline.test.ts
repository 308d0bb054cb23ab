import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { headlineInSteps, prepareAnalysis, reportAt } from "#src/analysis/compile/analyze.ts";
import { headlineTiles } from "#src/analysis/metrics/headline-tiles.ts";
import { limitRows } from "#src/analysis/metrics/limit-rows.ts";
import { leadSentence } from "#src/analysis/metrics/text/lead-sentence.ts";
import type { HeadlineReport } from "#src/core/results/headline-report.ts";
import { runToEnd } from "#src/core/util/collections.ts";
import { realisticDesigns } from "../support/realistic/realistic-designs.ts";

test.each(realisticDesigns)("the details of $id change nothing that its headline shows", ({ open }) => {
  const design = open();
  const analysis = prepareAnalysis(design, catalog);
  if (!analysis.ok) throw new Error(JSON.stringify(analysis.problem));
  analysis.value.loadLimit();
  analysis.value.withScaling();
  const shown = (report: HeadlineReport) => ({
    tiles: [null, ...design.journeys.keys()].map((id) => headlineTiles(design, report, id)),
    lead: leadSentence(design, report),
    limits: limitRows(design, report),
    caches: report.nodes.map(({ cache }) => cache),
    shards: report.data.sharding,
  });
  for (const load of [0.3, 1, 3]) {
    const headline = runToEnd(headlineInSteps(analysis.value, load));
    expect(shown(headline)).toEqual(shown(reportAt(analysis.value, load, { pathsOf: [] })));
  }
});
