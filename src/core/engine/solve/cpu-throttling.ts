import { upperIncompleteGammaRatio } from "../latency/incomplete-gamma.ts";
import { erlangC } from "../queueing/erlang-formulas.ts";
import type { WaitMoments } from "../queueing/wait-distribution.ts";
import { QUOTA_PERIOD_MS } from "../simulation/kernel/cpu-budget.ts";

/** The CPU demand on one instance with a quota. `scv` is a squared coefficient of variation. */
interface QuotaLoad {
  readonly arrivalsPerMs: number;
  readonly arrivalScv: number;
  /** Mean processing time at full speed. */
  readonly serviceMs: number;
  readonly serviceScv: number;
  readonly servers: number;
  /** The CPUs that the quota allows on average, and those that all servers use at full speed. */
  readonly cpus: number;
  readonly peakCpus: number;
  readonly earnsCredits?: boolean;
}

/** Number of arrival times within a period that the estimate averages over. */
const PHASES = 10;
/** If a request can wait for more periods than this, their boundaries no longer matter. */
const MAX_PERIODS = 60;
const NEGLIGIBLE = 1e-7;

/**
 * Estimates the delay that a CPU quota adds to a request. It's the smaller of two estimates: one for requests that are
 * much shorter than a period, and one for longer requests. Returns null if the demand exceeds the quota.
 * @param queueDelayMs the mean queueing delay without a quota
 */
export function throttlingDelay(load: QuotaLoad, queueDelayMs: number): WaitMoments | null {
  const cpuMs = (load.serviceMs * load.peakCpus) / load.servers;
  const utilization = (load.arrivalsPerMs * cpuMs) / load.cpus;
  if (!(utilization < 1)) return null;
  if (load.earnsCredits === true) return momentsOf(0, 0, 0);
  const smooth = delayAtConstantRate(load, utilization, queueDelayMs);
  const periodic = delayUntilRefill(load, cpuMs, utilization);
  return periodic !== null && meanOf(periodic) < meanOf(smooth) ? periodic : smooth;
}

export function meanOf({ waitProbability, conditionalMeanMs }: WaitMoments): number {
  return waitProbability * conditionalMeanMs;
}

/** Treats the quota as a fractional number of servers (M/G/c). Less than one server stretches every request. */
function delayAtConstantRate(load: QuotaLoad, utilization: number, queueDelayMs: number): WaitMoments {
  const allowed = (load.servers * load.cpus) / load.peakCpus;
  const fewer = Math.max(1, Math.floor(allowed));
  const weight = Math.max(0, allowed - fewer);
  const queued =
    (1 - weight) * erlangC(fewer, fewer * utilization) + weight * erlangC(fewer + 1, (fewer + 1) * utilization);
  const openMs = (queued * load.serviceMs * (load.arrivalScv + load.serviceScv)) / (2 * allowed * (1 - utilization));
  const waitMs = Math.max(0, openMs - queueDelayMs);
  const stretchMs = load.serviceMs * Math.max(0, 1 / allowed - 1);
  const second =
    (waitMs > 0 ? (2 * waitMs ** 2) / queued : 0) + stretchMs * (2 * waitMs + stretchMs * (1 + load.serviceScv));
  return momentsOf(stretchMs > 0 ? 1 : queued, waitMs + stretchMs, second);
}

/**
 * A request is throttled if the work left from earlier periods, the work that arrived before it in this period, and its
 * own work exceed the quota. It then waits for one refill per quota of that work. The sum is fitted with a gamma
 * distribution, and the leftover work is exponential, as in heavy traffic (Kingman 1961).
 */
function delayUntilRefill(load: QuotaLoad, cpuMs: number, utilization: number): WaitMoments | null {
  const { arrivalsPerMs, arrivalScv, serviceScv, cpus, peakCpus } = load;
  const quotaMs = cpus * QUOTA_PERIOD_MS;
  const meanPerMs = arrivalsPerMs * cpuMs;
  const variancePerMs = meanPerMs * cpuMs * (arrivalScv + serviceScv);
  const backlogMs = (cpuMs * (arrivalScv + serviceScv)) / (2 * (1 - utilization));
  const workAt = (ms: number, extraMs: number, extraVariance: number) =>
    gammaTail(meanPerMs * ms + extraMs, variancePerMs * ms + extraVariance);
  // Whether a period leaves work for the next one is a two-state Markov chain.
  const starts = workAt(QUOTA_PERIOD_MS, 0, 0)(quotaMs).probability;
  const continues = workAt(QUOTA_PERIOD_MS, backlogMs, backlogMs ** 2)(quotaMs).probability;
  const backlogged = starts === 0 ? 0 : starts / (1 - continues + starts);
  let [probability, first, second] = [0, 0, 0];
  const add = (weight: number, meanMs: number, variance: number): void => {
    probability += weight / PHASES;
    first += (weight * meanMs) / PHASES;
    second += (weight * (meanMs ** 2 + variance)) / PHASES;
  };
  for (let phase = 0; phase < PHASES; phase++) {
    const arrivalMs = ((phase + 0.5) * QUOTA_PERIOD_MS) / PHASES;
    for (const [weight, leftMs] of [
      [1 - backlogged, 0],
      [backlogged, backlogMs],
    ] as const) {
      if (weight < NEGLIGIBLE) continue;
      const above = workAt(arrivalMs, cpuMs + leftMs, cpuMs ** 2 * serviceScv + leftMs ** 2);
      let tail = above(quotaMs);
      if (leftMs > 0) {
        // The request fits in this period's quota, but waits for the leftover work to drain.
        const drainMs = Math.min(leftMs, quotaMs / 2) / peakCpus;
        const draining = Math.exp((-(peakCpus - meanPerMs) * arrivalMs) / leftMs) - tail.probability;
        add(weight * Math.max(0, draining), drainMs, drainMs ** 2 / 2);
      }
      for (let refills = 1; weight * tail.probability > NEGLIGIBLE; refills++) {
        if (refills > MAX_PERIODS) return null;
        const next = above((refills + 1) * quotaMs);
        const fraction = tail.probability - next.probability;
        const restMs = fraction > NEGLIGIBLE ? (tail.workMs - next.workMs) / fraction - refills * quotaMs : 0;
        const delayMs = refills * QUOTA_PERIOD_MS - arrivalMs + (restMs - cpuMs) / peakCpus;
        add(weight * fraction, Math.max(0, delayMs), (Math.min(restMs, quotaMs / Math.sqrt(12)) / peakCpus) ** 2);
        tail = next;
      }
    }
  }
  return momentsOf(Math.min(1, probability), first, second);
}

/** Returns a function that gives P(X > x) and E[X; X > x] for a gamma distribution with these moments. */
function gammaTail(mean: number, variance: number) {
  // Cap the shape, because the cost of the incomplete gamma function grows with it.
  const shape = Math.min(1e4, mean ** 2 / variance);
  return (x: number) => ({
    probability: mean > 0 ? upperIncompleteGammaRatio(shape, (x * shape) / mean) : 0,
    workMs: mean > 0 ? mean * upperIncompleteGammaRatio(shape + 1, (x * shape) / mean) : 0,
  });
}

function momentsOf(probability: number, first: number, second: number): WaitMoments {
  if (!(probability > NEGLIGIBLE && first > 0)) return { waitProbability: 0, conditionalMeanMs: 0, conditionalScv: 1 };
  return {
    waitProbability: probability,
    conditionalMeanMs: first / probability,
    conditionalScv: Math.max(0, (second * probability) / first ** 2 - 1),
  };
}
