import { once } from "#src/core/util/once.ts";
import type { Solution } from "../model/solution.ts";
import { AccuracyCaveats } from "./accuracy-caveats.ts";
import { solveClosedAtLoad } from "./closed-journeys.ts";
import { computeJourneyTotals, type JourneyTotals, journeyResults } from "./journeys/journey-results.ts";
import type { PreparedModel } from "./prepared-model.ts";
import { breakerResults, callResults, limiterResults, routineResults, stationResults } from "./solution-results.ts";
import { isUnsolved, solveFlows, unthrottledFlows } from "./solve-flows.ts";
import { collectWarnings } from "./warnings.ts";

interface SolveOptions {
  /** If true (the default), also computes each journey's latency breakdown and paths. */
  readonly details?: boolean;
}

/**
 * Computes steady-state metrics at `load` × peak load (open-network decomposition). It finds the arrival rates, solves
 * each resource's queue separately, and combines their latency distributions as if independent. Throws a RangeError if
 * `load` is negative or not finite.
 */
export function solveModel(model: PreparedModel, load: number, options: SolveOptions = {}): Solution {
  if (!(load >= 0 && load < Number.POSITIVE_INFINITY))
    throw new RangeError(`solveModel: load must be finite and nonnegative, got ${load}`);
  const { prepared, converged } = solveClosedAtLoad(model, load);
  const flows = solveFlows(prepared, load);
  if (isUnsolved(flows)) return offeredLoadSolution(prepared, load);
  const stations = stationResults(prepared, flows, load);
  // Accuracy is expensive to compute and rarely read, so it's lazy.
  const caveats = once(() => new AccuracyCaveats(prepared, flows, stations));
  return {
    load,
    isConverged: true,
    stations: stations.map((result, station) => ({
      ...result,
      get accuracy() {
        return caveats().forStation(station, result.accuracy);
      },
    })),
    limiters: limiterResults(prepared, flows, load),
    breakers: breakerResults(prepared, flows),
    ejections: flows.ejections ?? [],
    routines: routineResults(flows),
    calls: callResults(flows, caveats),
    journeys: journeyResults(prepared, flows, { stations, caveats }, load, options.details ?? true),
    warnings: [
      ...(converged ? [] : [CLOSED_NOT_CONVERGED_WARNING]),
      ...collectWarnings(prepared, flows, stations, load),
    ],
  };
}

const emptyTotals = {
  outcome: null,
  completedPerSecond: 0,
  errorRate: 0,
  successFraction: 0,
  distribution: null,
} as const;

/** Like `solveModel`, but computes only journey totals. Used for searches and load curves. */
export function solveJourneys(model: PreparedModel, load: number): (journey: number) => JourneyTotals {
  const { prepared } = solveClosedAtLoad(model, load);
  const flows = solveFlows(prepared, load);
  return (journey) => ({
    ...computeJourneyTotals(prepared, flows, journey, load),
    ...(isUnsolved(flows) && emptyTotals),
  });
}

/** Returns the fallback for a model with no steady state: offered load per station and no journey metrics. */
export function offeredLoadSolution(prepared: PreparedModel, load: number): Solution {
  const flows = unthrottledFlows(prepared, load);
  const stations = stationResults(prepared, flows, load);
  const caveats = once(() => new AccuracyCaveats(prepared, flows, stations));
  return {
    load,
    isConverged: false,
    stations: stations.map((result) => ({ ...result, ...noWaits })),
    limiters: limiterResults(prepared, flows, load),
    breakers: [],
    routines: routineResults(flows).map((result) => ({ ...result, successRatio: 0, distribution: null })),
    calls: callResults(flows, caveats),
    journeys: journeyResults(prepared, flows, { stations, caveats }, load, false).map((journey) => ({
      ...journey,
      ...emptyTotals,
    })),
    warnings: ["The analysis found no steady state. Component metrics show offered load only."],
  };
}

const noWaits = {
  meanWaitMs: null,
  meanQueueLength: null,
  waitDistribution: null,
  servedWaitDistribution: null,
  sojournDistribution: null,
} as const;

const CLOSED_NOT_CONVERGED_WARNING = "Throughput didn't converge for journeys with a fixed number of users.";
