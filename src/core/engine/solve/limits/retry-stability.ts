import { copyOutcomes, type OutcomeProbabilities } from "#src/core/engine/flow/outcome-probabilities.ts";
import { solveTraffic, type Traffic } from "#src/core/engine/flow/traffic-equations.ts";
import type { CallSite } from "#src/core/engine/model/analysis-model.ts";
import { canEjectAll } from "#src/core/engine/model/upstream.ts";
import { unique } from "#src/core/util/collections.ts";
import { solveClosedAtLoad } from "../closed-journeys.ts";
import type { PreparedModel } from "../prepared-model.ts";
import { solveFlows } from "../solve-flows.ts";
import { computeSaturationLoads, findMaxLoad } from "./saturation-loads.ts";

/** A relative increase in arrivals below this value doesn't count as amplification. */
const ROUNDING = 1e-9;

/** Request rates at peak load if every call used all its attempts. */
interface MaxRetryFlows {
  readonly conditions: OutcomeProbabilities;
  readonly traffic: Traffic;
}

/**
 * Retries after a timeout add load while the original work is still running. A circuit breaker stops that feedback
 * because the queue drains while it's open.
 */
const retriesOnTimeout = ({ retries, timeoutMs, circuitBreaker }: CallSite): boolean =>
  retries > 0 && timeoutMs !== null && circuitBreaker === null;

/** Returns the offered rates if each call that retries on timeout used all its attempts. Null if no call does. */
function computeMaxRetryFlows(prepared: PreparedModel): MaxRetryFlows | null {
  if (!prepared.model.calls.some(retriesOnTimeout)) return null;
  return withAllAttempts(prepared, retriesOnTimeout);
}

/** Whether the call's timeouts make its proxy stop sending traffic, which ends a retry storm. */
export const isStoppedByEjection = ({ proxy, timeoutMs }: CallSite): boolean =>
  proxy !== undefined && timeoutMs !== null && canEjectAll(proxy.upstream);

/** Like `computeMaxRetryFlows`, but only for the retries that can sustain a storm. */
export function computeStormFlows(prepared: PreparedModel): MaxRetryFlows | null {
  const canSustain = (site: CallSite): boolean => retriesOnTimeout(site) && !isStoppedByEjection(site);
  return prepared.model.calls.some(canSustain) ? withAllAttempts(prepared, canSustain) : null;
}

function withAllAttempts(
  { model, graph, conditions }: PreparedModel,
  shouldRetry: (site: CallSite) => boolean,
): MaxRetryFlows {
  const retried = copyOutcomes(conditions);
  model.calls.forEach((site, call) => {
    if (shouldRetry(site)) retried.attempts[call] = site.retries + 1;
  });
  return { conditions: retried, traffic: solveTraffic(model, graph, retried, 1) };
}

/** Returns true if retries can raise a station's arrival rate above that of first attempts. */
export function isAmplified(prepared: PreparedModel, worst: MaxRetryFlows, station: number): boolean {
  const first = prepared.unthrottled.arrivals[station] ?? 0;
  return (worst.traffic.arrivals[station] ?? 0) > first * (1 + ROUNDING) && first > 0;
}

/**
 * For each node that receives retries, returns the highest load at which it stays unsaturated even if every call uses
 * all its attempts. This is its "hidden capacity" (Bronson et al. 2021, HotOS, "Metastable failures in distributed
 * systems").
 */
export function retrySafeLoads(prepared: PreparedModel): ReadonlyMap<number, number> {
  const worst = computeMaxRetryFlows(prepared);
  if (worst === null) return new Map();
  const amplified = new Set(
    prepared.model.stations.flatMap(({ node }, station) => (isAmplified(prepared, worst, station) ? [node] : [])),
  );
  const worstCaseModel: PreparedModel = {
    ...prepared,
    unthrottled: worst.traffic,
    conditions: worst.conditions,
  };
  const safe = new Map<number, number>();
  for (const { node, load } of computeSaturationLoads(worstCaseModel)) if (amplified.has(node)) safe.set(node, load);
  return safe;
}

/** The highest load at which most calls can still succeed on the first attempt. */
export interface RetryStability {
  /** Maximum load with a stable state. Equals the saturation load if retries don't lower it. */
  readonly load: number;
  /** Lower end of the search interval around `load`. No retry storm starts up to this load. */
  readonly verifiedLoad: number;
  /** Nodes that retries overload just above `load`. Empty if retries don't lower the limit. */
  readonly nodes: readonly number[];
  /** Set if passive ejection of this node's instances sets the limit, before any retry storm. */
  readonly ejectedNode?: number;
}

const TOLERANCE = 2e-4;
/** Convergence is very slow just below the retry storm threshold, so a residual below this value counts as stable. */
const NEAR_CONVERGENCE = 1e-4;
/** Limit on total solver rounds × calls in the model. Past it, the search returns its current estimate. */
const MAX_WORK = 20_000;
/** Passive ejection counts as a storm once it fails this fraction of the requests. */
export const MAX_EJECTION_LOSS = 0.01;

/**
 * Finds the load above which a retry storm starts without a trigger. At request rate λ, the attempt rate x solves x = λ
 * Σ P(an attempt fails at x)ᵏ, and the storm starts when the lowest solution disappears. For M/M/1 with service rate μ,
 * timeout τ, and r retries, the sum is Σ_{k ≤ r} e^{−k(μ − x)τ}.
 *
 * The result is an upper bound, because random fluctuations can start a storm earlier. Yields after each solution, and
 * returns null if no call retries on timeout.
 */
export function* searchRetryStability(
  prepared: PreparedModel,
  limit = findMaxLoad(prepared),
  safeLoads = retrySafeLoads(prepared),
): Generator<undefined, RetryStability | null, undefined> {
  const worst = computeMaxRetryFlows(prepared);
  const safe = Math.min(...safeLoads.values());
  if (worst === null || limit === null || !Number.isFinite(safe)) return null;
  let work = 0;
  const failureAt = (load: number): Pick<RetryStability, "nodes" | "ejectedNode"> | null => {
    const flows = solveFlows(solveClosedAtLoad(prepared, load).prepared, load);
    work += flows.totalRounds * prepared.model.calls.length;
    const nodes = prepared.model.stations.flatMap(({ node }, station) => {
      const solution = flows.evaluation.stations[station]?.solution;
      const isSaturated = solution === null || solution?.saturated === true;
      return isSaturated && isAmplified(prepared, worst, station) ? [node] : [];
    });
    if (nodes.length > 0) return { nodes: unique(nodes) };
    const ejection = flows.ejections?.find(({ failedFraction }) => failedFraction >= MAX_EJECTION_LOSS);
    if (ejection !== undefined) return { nodes: [], ejectedNode: ejection.node };
    return flows.converged || flows.residual < NEAR_CONVERGENCE ? null : { nodes: [] };
  };
  // Ejection shrinks the capacity, so it can cascade even if the full capacity could absorb every retry.
  const canEject = prepared.model.calls.some(({ proxy }) => proxy?.upstream.ejection != null);
  let low = canEject ? 0 : Math.min(safe, limit);
  let high = limit * (1 - TOLERANCE / 2);
  let cause = failureAt(high);
  if (cause === null || low >= high) return { load: limit, verifiedLoad: limit, nodes: [] };
  while (high - low > TOLERANCE * high && work < MAX_WORK) {
    yield;
    const middle = (low + high) / 2;
    const failure = failureAt(middle);
    if (failure === null) low = middle;
    else {
      high = middle;
      if (failure.nodes.length > 0 || failure.ejectedNode !== undefined) cause = failure;
    }
  }
  return { load: (low + high) / 2, verifiedLoad: low, ...cause };
}

/**
 * Returns each journey's worst-case retry amplification: the largest product of (retries + 1) along any call path
 * (Beyer et al. 2016, Site Reliability Engineering, ch. 22). It's 1 without retries.
 */
export function retryAmplification(prepared: PreparedModel): readonly number[] {
  if (prepared.model.calls.every(({ retries }) => retries === 0)) return prepared.model.journeys.map(() => 1);
  const model = {
    ...prepared.model,
    journeys: prepared.model.journeys.map((journey) => ({ ...journey, ratePerSecond: 1 })),
  };
  const baseVisits = solveTraffic(model, prepared.graph, prepared.conditions, 1).visits;
  const retriedVisits = withAllAttempts({ ...prepared, model }, ({ retries }) => retries > 0).traffic.visits;
  const factors = model.journeys.map(() => 1);
  model.routines.forEach(({ journey }, routine) => {
    const first = baseVisits[routine] ?? 0;
    if (first > 0) factors[journey] = Math.max(factors[journey] ?? 1, (retriedVisits[routine] ?? 0) / first);
  });
  return factors;
}
