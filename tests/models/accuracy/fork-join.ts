import { quantile } from "#src/core/engine/latency/quantile.ts";
import type { LatencyDistribution } from "#src/core/engine/model/latency-distribution.ts";
import { prepareModel } from "#src/core/engine/solve/prepare-model.ts";
import { solveModel } from "#src/core/engine/solve/solve-model.ts";
import { ModelBuilder, parallel } from "#tests/support/engine/build-model.ts";
import means from "../tables/fork-join.json" with { type: "json" };
import table from "../tables/fork-join-percentiles.json" with { type: "json" };
import type { AccuracyRow } from "./row.ts";
import { type Comparison, summarizeErrors } from "./summarize-errors.ts";

/** Returns the latency of a parallel call to `branches` single servers, each with a mean service time of 1 ms. */
export function forkJoinDistribution(branches: number, utilization: number): LatencyDistribution {
  const builder = new ModelBuilder();
  const calls = Array.from({ length: branches }, (_, index) =>
    builder.call(builder.server(`part-${index}`, { serviceMs: 1 })),
  );
  builder.journey(1000 * utilization, builder.routine("front", parallel(null, ...calls)));
  const prepared = prepareModel(builder.build());
  if (!prepared.ok) throw new Error("unbounded");
  const distribution = solveModel(prepared.value, 1).journeys[0]?.distribution ?? null;
  if (distribution === null) throw new Error("The model has no steady state");
  return distribution;
}

const distributions = new Map<string, LatencyDistribution>();

function cachedDistribution(branches: number, utilization: number): LatencyDistribution {
  const key = `${branches}|${utilization}`;
  const distribution = distributions.get(key) ?? forkJoinDistribution(branches, utilization);
  distributions.set(key, distribution);
  return distribution;
}

function nameOf(branches: number, utilization: number): string {
  return `${branches} branches, ${Math.round(100 * utilization)}% utilization`;
}

function percentile(level: number, name: "p50" | "p95" | "p99" | "p999"): readonly Comparison[] {
  return table.rows.map(({ branches, utilization, ...row }) => ({
    name: nameOf(branches, utilization),
    model: quantile(cachedDistribution(branches, utilization), level),
    truth: row[name],
  }));
}

/**
 * Compares the latency model for parallel calls to single-server queues (M/M/1 fork-join) with theory and simulation.
 */
export function measureForkJoinAccuracy(): readonly AccuracyRow[] {
  const utilizations = [0.1, 0.3, 0.5, 0.7, 0.8, 0.9, 0.95];
  const simulated = "simulation of 2 to 50 parallel M/M/1 queues at 50% to 95% utilization";
  const tail = {
    model: "Nelson and Tantawi 1988, assuming independent branches in the tail",
    exactness: "approximation",
    against: simulated,
    breaksWhere: "service times that are much more variable than exponential",
  } as const;
  return [
    {
      model: "Flatto and Hahn 1984 (two M/M/1 queues)",
      exactness: "exact",
      against: "(12 − ρ)/8 × the mean latency of one queue",
      figure: "mean latency",
      ...summarizeErrors(
        utilizations.map((rho) => ({
          name: nameOf(2, rho),
          model: cachedDistribution(2, rho).meanMs,
          truth: (12 - rho) / 8 / (1 - rho),
        })),
      ),
      tolerancePercent: 1e-3,
      breaksWhere: "",
    },
    {
      model: "Nelson and Tantawi 1988",
      exactness: "approximation",
      against: simulated,
      figure: "mean latency",
      ...summarizeErrors([
        ...table.rows.map(({ branches, utilization, mean }) => ({
          name: nameOf(branches, utilization),
          model: cachedDistribution(branches, utilization).meanMs,
          truth: mean,
        })),
        ...means.rows.flatMap(({ branches, mean }) =>
          means.utilizations.map((rho, index) => ({
            name: nameOf(branches, rho),
            model: cachedDistribution(branches, rho).meanMs,
            truth: mean[index] ?? Number.NaN,
          })),
        ),
      ]),
      tolerancePercent: 5,
      breaksWhere: "service times that are much more variable than exponential",
    },
    { ...tail, figure: "p50 latency", ...summarizeErrors(percentile(0.5, "p50")), tolerancePercent: 12 },
    { ...tail, figure: "p95 latency", ...summarizeErrors(percentile(0.95, "p95")), tolerancePercent: 3 },
    { ...tail, figure: "p99 latency", ...summarizeErrors(percentile(0.99, "p99")), tolerancePercent: 3 },
    { ...tail, figure: "p99.9 latency", ...summarizeErrors(percentile(0.999, "p999")), tolerancePercent: 5 },
  ];
}
