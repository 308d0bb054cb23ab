import { catalog } from "#library/catalog.ts";
import { prepareAnalysis } from "#src/analysis/compile/analyze.ts";
import { quantile } from "#src/core/engine/latency/quantile.ts";
import { solveJourneys } from "#src/core/engine/solve/solve-model.ts";
import { designOf, present } from "../design-reports.ts";
import simulated from "../tables/correlated-delays.json" with { type: "json" };
import { type CorrelatedDelayCase, correlatedDelayCases } from "./correlated-delay-cases.ts";
import type { AccuracyRow } from "./row.ts";
import { summarizeErrors } from "./summarize-errors.ts";

const metrics = ["mean", "p50", "p99"] as const;

function solve({ design, name }: CorrelatedDelayCase) {
  const analysis = prepareAnalysis(designOf(design), catalog);
  if (!analysis.ok) throw new Error(`The design for ${name} is invalid`);
  const distribution = present(solveJourneys(analysis.value.prepared, 1)(0).distribution);
  const model = { mean: distribution.meanMs, p50: quantile(distribution, 0.5), p99: quantile(distribution, 0.99) };
  return { name, model, truth: present(simulated.rows.find((row) => row.name === name)) };
}

/** Compares the model of short bursts with simulations of random designs. */
export function measureBurstAccuracy(): readonly AccuracyRow[] {
  const solved = correlatedDelayCases()
    .filter(({ group }) => group === "bursts")
    .map(solve);
  return metrics.map((metric) => ({
    model: "Short bursts (Markov-modulated queue)",
    exactness: "approximation",
    against: "simulation of random designs at 50% to 80% utilization",
    figure: `${metric} latency`,
    ...summarizeErrors(solved.map(({ name, model, truth }) => ({ name, model: model[metric], truth: truth[metric] }))),
    tolerancePercent: { mean: 10, p50: 35, p99: 10 }[metric],
    breaksWhere:
      "the median with very variable service times; percentiles if a burst overloads several components in a row or one with processor sharing",
  }));
}
