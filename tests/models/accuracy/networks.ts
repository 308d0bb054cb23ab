import { quantile } from "#src/core/engine/latency/quantile.ts";
import type { Solution } from "#src/core/engine/model/solution.ts";
import { prepareModel } from "#src/core/engine/solve/prepare-model.ts";
import { solveModel } from "#src/core/engine/solve/solve-model.ts";
import { type NetworkCase, networkCases } from "../network-cases.ts";
import simulated from "../tables/networks-simulated.json" with { type: "json" };
import type { AccuracyRow } from "./row.ts";
import { type Comparison, summarizeErrors } from "./summarize-errors.ts";

type Row = (typeof simulated.rows)[number];
type Metric = "meanMs" | "p50" | "p99" | "completedPerSecond";

interface SolvedCase {
  readonly group: NetworkCase["group"];
  readonly name: string;
  readonly solution: Solution;
  readonly truth: Row;
}

let cachedCases: readonly SolvedCase[] | null = null;

/** Solves each network once and pairs it with its simulation results (800,000 requests, seed 20261122). */
function solvedCases(): readonly SolvedCase[] {
  cachedCases ??= networkCases().map(({ name, group, model }) => {
    const truth = simulated.rows.find((row) => row.name === name);
    const prepared = prepareModel(model);
    if (truth === undefined || !prepared.ok) throw new Error(`No simulation results or valid model for ${name}`);
    return { name, group, truth, solution: solveModel(prepared.value, 1, { details: false }) };
  });
  return cachedCases;
}

function metricOf(solution: Solution, journey: number, metric: Metric): number {
  const result = solution.journeys[journey];
  const distribution = result?.distribution ?? null;
  if (result === undefined || distribution === null) throw new Error("The network has no steady state");
  if (metric === "completedPerSecond") return result.completedPerSecond;
  if (metric === "meanMs") return distribution.meanMs;
  return quantile(distribution, metric === "p50" ? 0.5 : 0.99);
}

/** Compares one metric for every journey of the networks in the given groups. */
function compareMetric(groups: readonly NetworkCase["group"][], metric: Metric): readonly Comparison[] {
  return solvedCases()
    .filter(({ group }) => groups.includes(group))
    .flatMap(({ name, solution, truth }) =>
      truth.journeys.map((measured, journey) => ({
        name: truth.journeys.length > 1 ? `${name}, journey ${journey + 1}` : name,
        model: metricOf(solution, journey, metric),
        truth: measured[metric],
      })),
    );
}

const simulation = "simulation of 800,000 requests (±1%; ±2% at 90% load)";

/** Compares the multi-queue models with simulations, for both fixed request rates and fixed user counts. */
export function measureNetworkAccuracy(): readonly AccuracyRow[] {
  const jackson = { exactness: "exact", against: simulation, breaksWhere: "" } as const;
  const exact = {
    model: "Closed product-form network (mean value analysis)",
    exactness: "exact",
    against: simulation,
    breaksWhere: "",
  } as const;
  const multiclass = {
    model: "Multiclass closed network, or mixed closed and open traffic (Linearizer)",
    exactness: "approximation",
    against: simulation,
    breaksWhere: "tail latency of a journey that shares a queue with heavier journeys",
  } as const;
  const general = {
    model: "Closed network with blocking I/O or general service times (Schweitzer, Reiser)",
    exactness: "approximation",
    against: simulation,
    breaksWhere: "highly variable service times with about enough users to saturate the bottleneck",
  } as const;
  const row = (
    description: Pick<AccuracyRow, "exactness" | "against" | "breaksWhere"> & { readonly model: string },
    groups: readonly NetworkCase["group"][],
    metric: Metric,
    tolerancePercent: number,
  ): AccuracyRow => ({
    ...description,
    figure: metricLabels[metric],
    ...summarizeErrors(compareMetric(groups, metric)),
    tolerancePercent,
  });
  return [
    row({ ...jackson, model: "M/M/c queues in series (Burke 1956)" }, ["exponential"], "meanMs", 3),
    row({ ...jackson, model: "M/M/c queues in series, assuming independent sojourn times" }, ["exponential"], "p99", 3),
    row(exact, ["closed"], "completedPerSecond", 1),
    row(exact, ["closed"], "meanMs", 2),
    row(exact, ["closed"], "p99", 3),
    row(multiclass, ["closed mixed"], "completedPerSecond", 3),
    row(multiclass, ["closed mixed"], "meanMs", 8),
    row(multiclass, ["closed mixed"], "p99", 25),
    row(general, ["closed general"], "completedPerSecond", 10),
    row(general, ["closed general"], "meanMs", 30),
  ];
}

const metricLabels: Record<Metric, string> = {
  meanMs: "mean latency",
  p50: "p50 latency",
  p99: "p99 latency",
  completedPerSecond: "throughput",
};
