import { sumBy } from "#src/core/util/collections.ts";
import { tailProbability } from "../latency/tail-sampler.ts";
import type { LatencyDistribution } from "../model/latency-distribution.ts";
import type { EjectionResult } from "../model/solution.ts";
import { groupCallsByUpstream, type UpstreamCalls } from "../model/upstream.ts";
import { estimateEjection, type InstanceQueue } from "../queueing/balancing/ejection-chain.ts";
import { solveStation } from "../queueing/solve-station.ts";
import { failureRatio } from "./outcome.ts";
import type { PreparedModel } from "./prepared-model.ts";
import type { SolvedFlows } from "./solve-flows.ts";

/** Fewer failures than this aren't worth solving the model again. */
const MIN_FAILED_FRACTION = 1e-4;

/** Estimates the effect of each proxy's passive ejection, from flows that ignore it. */
export function estimateEjections(prepared: PreparedModel, flows: SolvedFlows): readonly EjectionResult[] {
  if (!prepared.model.calls.some(({ proxy }) => proxy?.upstream.ejection != null)) return [];
  return groupCallsByUpstream(prepared.model).flatMap((group) => estimateUpstream(prepared, flows, group) ?? []);
}

/** Returns the fraction of each call that gets an instance. Null if ejection fails almost no calls. */
export function admittedByEjections(
  { model }: PreparedModel,
  ejections: readonly EjectionResult[],
): Float64Array | null {
  const failing = ejections.filter(({ failedFraction }) => failedFraction >= MIN_FAILED_FRACTION);
  if (failing.length === 0) return null;
  const admitted = new Float64Array(model.calls.length).fill(1);
  for (const { calls, failedFraction } of failing)
    for (const call of calls) admitted[call] = Math.max(MIN_FAILED_FRACTION, 1 - failedFraction);
  return admitted;
}

/** Treats all instances like those of the target that gets the most calls. */
function estimateUpstream(
  { model }: PreparedModel,
  flows: SolvedFlows,
  { upstream, calls }: UpstreamCalls,
): EjectionResult | null {
  const { ejection, targets, failOpenThreshold } = upstream;
  if (ejection === null) return null;
  const { traffic, conditions, evaluation } = flows;
  const rated = calls.map(({ index, site }) => {
    const attempts = traffic.attempts[index] ?? 0;
    return { site, attempts, first: attempts / Math.max(1, conditions.attempts[index] ?? 1) };
  });
  const { site } = rated.reduce((busiest, call) => (call.first > busiest.first ? call : busiest));
  const { timeoutMs, networkMs, edge, routine } = site;
  const outcome = evaluation.routines[routine];
  const target = targets.find((candidate) => candidate.edge === edge);
  const station = model.stations.findIndex((each) => each.node === target?.node && each.edge === null);
  const state = evaluation.stations[station];
  const ratePerSecond = sumBy(rated, ({ first }) => first);
  if (outcome === undefined || target === undefined || state === undefined || ratePerSecond === 0) return null;
  const errorRatio = Math.max(
    site.proxy?.timeoutRatio ?? 0,
    ejection.trigger === "consecutive" ? failureRatio(outcome) : 0,
  );
  if (timeoutMs === null && errorRatio === 0) return null;

  const instances = sumBy(targets, (each) => each.instances);
  const { meanServiceMs, serviceScv, serviceDistribution, solution } = state;
  if (!Number.isFinite(meanServiceMs)) return null;
  const ownAttempts = sumBy(rated, (call) => (call.site.edge === edge ? call.attempts : 0));
  const otherPerInstance = Math.max(0, state.arrivalsPerSecond - ownAttempts) / target.instances;
  const servers = Math.max(1, Math.round(state.servers / target.instances));
  const sojourn = solution?.saturated === false ? solution.sojournDistribution : null;
  const elsewhereMs = sojourn === null ? 0 : Math.max(0, (outcome.distribution?.meanMs ?? 0) - sojourn.meanMs);
  const budgetMs = Math.max(0, (timeoutMs ?? 0) - networkMs - elsewhereMs);
  const beyond = (distribution: LatencyDistribution | null, limitMs: number): number =>
    timeoutMs === null ? 0 : distribution === null ? 1 : tailProbability(distribution, Math.max(0, limitMs));
  // Timeouts that the target's own queue doesn't explain come from its dependencies.
  const elsewhereRatio =
    sojourn === null
      ? 0
      : Math.max(0, beyond(outcome.distribution, (timeoutMs ?? 0) - networkMs) - beyond(sojourn, budgetMs));
  const withOtherFailures = (ratio: number): number => Math.min(1, ratio + elsewhereRatio + errorRatio);

  const dispatch = target.instances > 1 ? (model.stations[station]?.dispatch ?? "random") : "round-robin";
  const isLoadAware = dispatch === "least-connections" || dispatch === "power-of-two";
  const queueAt = (left: number): InstanceQueue => {
    const arrivalRatePerSecond = ratePerSecond / left + otherPerInstance;
    const utilization = (arrivalRatePerSecond * meanServiceMs) / 1000 / servers;
    const steady =
      utilization < 1 && timeoutMs !== null
        ? solveStation({
            ...{
              arrivalRatePerSecond: arrivalRatePerSecond * left,
              serviceTimeMs: meanServiceMs,
              serviceVariability: Math.sqrt(serviceScv),
            },
            ...{ servers, queues: left, dispatch, queueLimit: null },
          }).sojournDistribution
        : null;
    return {
      utilization,
      // Round robin smooths the arrivals, and a load-aware policy makes the queues grow together.
      variancePerMs:
        (meanServiceMs * ((dispatch === "round-robin" ? 1 / left : 1) + serviceScv)) /
        (isLoadAware ? servers * left : servers),
      slackMs: Math.max(0, budgetMs - meanServiceMs),
      failureRatio: withOtherFailures(beyond(steady, budgetMs)),
    };
  };
  const estimate = estimateEjection({
    ejection,
    instances,
    minHealthy: failOpenThreshold === null ? 0 : Math.max(1, Math.ceil(failOpenThreshold * instances)),
    ratePerMs: ratePerSecond / 1000,
    timeoutMs,
    baseFailureRatio: withOtherFailures(beyond(serviceDistribution, budgetMs)),
    queueAt,
  });
  return {
    ...estimate,
    node: target.node,
    calls: calls.map(({ index }) => index),
    durationMs: ejection.durationMs,
  };
}
