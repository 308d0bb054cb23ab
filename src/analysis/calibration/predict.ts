import type { PreparedAnalysis } from "#src/analysis/compile/analyze.ts";
import type { Catalog } from "#src/analysis/compile/resolve/resolved-design.ts";
import { evaluateVariant } from "#src/analysis/what-if/variant.ts";
import type { Design } from "#src/core/design/document.ts";
import type { Latencies, LatencyKey } from "#src/core/design/measurements.ts";
import { ownerId } from "#src/core/design/replica-set-id.ts";
import { mixture } from "#src/core/engine/latency/mixture.ts";
import { quantiles } from "#src/core/engine/latency/quantile.ts";
import type { Solution } from "#src/core/engine/model/solution.ts";
import { solveModel } from "#src/core/engine/solve/solve-model.ts";
import { stageBudget } from "#src/core/engine/solve/solver-budget.ts";
import type { SaturationPointReport } from "#src/core/results/analysis-report.ts";
import { maxOf, sumBy } from "#src/core/util/collections.ts";
import { type Replay, withMeasuredUsers } from "./replay-design.ts";

interface Prediction {
  readonly ratePerSecond: number;
  /** Has the statistics that were measured. Null if the design is overloaded. */
  readonly latencies: Latencies | null;
  readonly utilizationOf: (id: string) => number;
  /** The components that a request waits for, with the mean time that each one adds. */
  readonly hops: () => readonly { readonly id: string; readonly visits: number; readonly ms: number }[];
}

export const percentileOf = (key: LatencyKey): number => Number(key.slice(1, -2));

/** Solves a replay, or a variant of its design. Returns null if the design is invalid or exceeds the work budget. */
export function predict(replay: Replay, catalog: Catalog, design: Design = replay.design): Prediction | null {
  return predictAt(replay, catalog, withMeasuredUsers(design, replay), 1);
}

/** Like `predict`, but with too little traffic to queue. */
export function predictIdle(replay: Replay, catalog: Catalog, design: Design = replay.design): Prediction | null {
  return predictAt(replay, catalog, design, 1e-6);
}

function predictAt(replay: Replay, catalog: Catalog, design: Design, level: number): Prediction | null {
  const analysis = evaluateVariant({ design, catalog })?.analysis;
  if (analysis === undefined) return null;
  const { prepared } = analysis;
  return stageBudget(prepared).run(() => readPrediction(replay, analysis, solveModel(prepared, level))) ?? null;
}

function readPrediction({ load, fractions }: Replay, { compiled }: PreparedAnalysis, solution: Solution): Prediction {
  const { journeyIds, nodeIds } = compiled.model;
  const results = solution.journeys.filter((_, index) => fractions.has(journeyIds[index] ?? ""));
  const ratePerSecond = sumBy(results, ({ completedPerSecond }) => completedPerSecond);
  const members = results.flatMap(({ distribution, completedPerSecond }) =>
    distribution === null ? [] : [{ distribution, probability: completedPerSecond / ratePerSecond }],
  );
  const distribution = ratePerSecond > 0 && members.length === results.length ? mixture(members) : null;
  const keys = (Object.keys(load.latencies) as LatencyKey[]).filter((key) => key !== "meanMs");
  const levels = keys.map((key) => percentileOf(key) / 100);
  const values = distribution === null || keys.length === 0 ? [] : quantiles(distribution, levels);
  return {
    ratePerSecond,
    latencies: distribution && {
      meanMs: distribution.meanMs,
      ...Object.fromEntries(keys.map((key, index) => [key, values[index]])),
    },
    utilizationOf: (id) =>
      maxOf(
        nodeIds,
        (nodeId, node) =>
          ownerId(nodeId) === id ? (solution.stations[compiled.stationOfNode[node] ?? -1]?.utilization ?? 0) : 0,
        0,
      ),
    hops: () =>
      results.flatMap(({ breakdown, completedPerSecond }) =>
        breakdown.map(({ node, visits, serviceMs, delayMs }) => {
          const weight = ratePerSecond > 0 ? completedPerSecond / ratePerSecond : 1;
          return { id: ownerId(nodeIds[node] ?? ""), visits: weight * visits, ms: weight * (serviceMs + delayMs) };
        }),
      ),
  };
}

/** Returns the multiple of the measured rate at which each component on its path saturates, lowest first. */
export function saturationPoints(
  replay: Replay,
  catalog: Catalog,
  design: Design = replay.design,
): readonly SaturationPointReport[] {
  const analysis = evaluateVariant({ design, catalog })?.analysis;
  if (analysis === undefined) return [];
  const { journeyIds, nodeIds } = analysis.compiled.model;
  const { nodesOfJourney } = analysis.loadIndependent;
  const onPath = new Set(
    journeyIds.flatMap((id, index) =>
      replay.fractions.has(id) ? (nodesOfJourney[index] ?? []).map((node) => nodeIds[node]) : [],
    ),
  );
  return analysis.breaksFirst
    .filter(({ node }) => onPath.has(node))
    .map((point) => ({ ...point, node: ownerId(point.node) }));
}
