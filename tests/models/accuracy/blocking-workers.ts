import { catalog, kindDirectory } from "#library/catalog.ts";
import { prepareAnalysis } from "#src/analysis/compile/analyze.ts";
import { findModelGaps } from "#src/analysis/compile/refinement/find-model-gaps.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { quantile } from "#src/core/engine/latency/quantile.ts";
import { layeredAccuracy } from "#src/core/engine/solve/pools/pool-limited-delays.ts";
import { solveModel } from "#src/core/engine/solve/solve-model.ts";
import { blockingDesign } from "../blocking-workers/designs.ts";
import simulated from "../tables/held-workers-simulated.json" with { type: "json" };
import type { AccuracyRow } from "./row.ts";
import { summarizeErrors } from "./summarize-errors.ts";

type SimulatedRow = (typeof simulated.rows)[number];
type Metric = "meanMs" | "p99" | "mostPerSecond";

function solveDesign({ design, load }: SimulatedRow): Pick<SimulatedRow, Metric> & { readonly isRefined: boolean } {
  const read = readDesignFile(blockingDesign(design).file, kindDirectory);
  const analysis = read.ok ? prepareAnalysis(read.value, catalog) : read;
  if (!analysis.ok) throw new Error(`Design ${design} is invalid`);
  const { prepared, breaksFirst } = analysis.value;
  const distribution = solveModel(prepared, load, { details: false }).journeys[0]?.distribution ?? null;
  if (distribution === null) throw new Error(`Design ${design} has no steady state`);
  const perSecond = prepared.model.journeys.reduce((sum, { ratePerSecond }) => sum + ratePerSecond, 0);
  return {
    isRefined: findModelGaps(analysis.value, load).length > 0,
    meanMs: distribution.meanMs,
    p99: quantile(distribution, 0.99),
    mostPerSecond: perSecond * (breaksFirst[0]?.load ?? 0),
  };
}

/** Compares the blocking I/O model with simulations of random designs. */
export function measureBlockingWorkerAccuracy(): readonly AccuracyRow[] {
  const cases = simulated.rows.map((truth) => ({ truth, model: solveDesign(truth) }));
  const row = (key: Metric, label: string, tolerancePercent: number, compared = cases): AccuracyRow => ({
    model: layeredAccuracy.model,
    exactness: "approximation",
    against: "simulation of 100,000 requests at 50% to 80% of the load limit (±3%; load limit ±1%)",
    breaksWhere:
      "very regular or very variable service times behind a small thread pool; blocking calls modeled as open traffic, which underestimates the load limit (the report warns about this)",
    figure: label,
    ...summarizeErrors(
      compared.map(({ truth, model }) => ({
        name: blockingDesign(truth.design).style,
        model: model[key],
        truth: truth[key],
      })),
    ),
    tolerancePercent,
  });
  const unrefined = cases.filter(({ model }) => !model.isRefined);
  return [
    row("mostPerSecond", "load limit", 6),
    row("meanMs", "mean latency, if it needs no refinement", 15, unrefined),
    row("p99", "p99 latency", 25),
  ];
}
