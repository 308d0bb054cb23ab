import { meanAttempts } from "#src/core/engine/flow/outcome-probabilities.ts";
import { serviceTimeDistribution } from "#src/core/engine/latency/service-time-distribution.ts";
import { tailProbability } from "#src/core/engine/latency/tail-sampler.ts";
import { erlangC } from "#src/core/engine/queueing/erlang-formulas.ts";
import { maxOf, sumBy } from "#src/core/util/collections.ts";
import { bisect } from "#src/core/util/numbers.ts";

/** Calls that are retried if they queue for too long. */
export interface RetriedTraffic {
  /** The load that one retry of each of these calls adds, as a fraction of the queue's first attempts. */
  readonly fraction: number;
  readonly timeoutMs: number;
  /** The mean and variability of an attempt's latency without queueing. */
  readonly latency: { readonly meanMs: number; readonly variability: number };
  readonly retries: number;
  /** The mean pause before the first retry. It doubles with each retry. */
  readonly backoffMs: number;
  /** The most retries per call that a retry budget allows. */
  readonly maxRetriesPerCall: number;
  /** The most utilization that the caller's threads can cause if every attempt times out. */
  readonly maxUtilization: number;
}

/** Identical first-come queues that keep serving calls after they time out. */
export interface RetriedQueues {
  readonly queues: number;
  readonly serversPerQueue: number;
  readonly balancing: "random" | "round-robin" | "by-load";
  readonly serviceMs: number;
  readonly serviceScv: number;
  /** The longest queueing delay that a queue limit, shedding, or cancellation allows. */
  readonly maxWaitMs: number;
  /** The most utilization that a rate limit allows. */
  readonly maxUtilization: number;
  readonly traffic: readonly RetriedTraffic[];
}

const BACKLOG_STEPS = 96;
const LATENCY_STEPS = 24;
/** Backlogs are tracked up to this multiple of the longest timeout. */
const MAX_TIMEOUTS = 3;
/** A storm that ends by itself sooner than this, on average, isn't a collapse. */
const MIN_STORM_MS = 60_000;
/** Beyond this, the time is far above any that matters, and would overflow. */
const MAX_ODDS = 1e30;
/** Longer times are reported as this: 1,000 years. */
const MAX_MS = 1000 * 365.25 * 86_400_000;

/**
 * Returns a function from the utilization of first attempts to the mean time until a random burst starts a retry storm
 * that doesn't end. The time is infinite if no storm can last.
 *
 * The backlog v, as the mean queueing delay of the queues, is a birth-death process in its diffusion limit: it drifts
 * at ρ·A(v) − 1, where A(v) is the attempts per call at that backlog. The result is the mean first passage time from an
 * idle system to the storm.
 */
export function timeToCollapseMs(system: RetriedQueues): (utilization: number) => number {
  const latencies = system.traffic.map(latencyHistogram);
  return (utilization) => {
    if (utilization >= 1) return 0;
    const diffusion = backlogProcess(system, utilization);
    const { variance, independentQueues, idleMs } = diffusion;
    const longestTimeoutMs = maxOf(system.traffic, ({ timeoutMs }) => timeoutMs);
    const isBounded = system.maxWaitMs < MAX_TIMEOUTS * longestTimeoutMs;
    const stepMs = (idleMs + Math.min(system.maxWaitMs, MAX_TIMEOUTS * longestTimeoutMs)) / BACKLOG_STEPS;
    const offeredAt = (backlogMs: number) => offeredUtilization(system, diffusion, latencies, backlogMs);
    // With several queues, some are idle while others have a backlog, which wastes capacity.
    const driftAt = (backlogMs: number) =>
      offeredAt(backlogMs) - 1 + ((independentQueues - 1) * variance) / (2 * backlogMs);
    const drifts = Array.from({ length: BACKLOG_STEPS }, (_, step) => driftAt((step + 0.5) * stepMs));
    const stormDrift = offeredAt(idleMs + Math.min(system.maxWaitMs, Number.MAX_VALUE)) - 1;
    if (!(stormDrift > 0)) return Number.POSITIVE_INFINITY;
    if (isBounded) {
      const downward = drifts.map((drift) => -drift).reverse();
      const wellEnd = downward.findLastIndex((drift) => drift > 0) + 1;
      const recovery = firstPassage(downward.slice(0, wellEnd), stepMs, variance);
      if (wellEnd > 0 && recovery.ms < MIN_STORM_MS) return Number.POSITIVE_INFINITY;
    }
    const { ms, odds } = firstPassage(drifts, stepMs, variance);
    // The backlog can still fall back from beyond the last step.
    const passageMs = isBounded ? ms : ms + odds / stormDrift;
    return Math.min(MAX_MS, passageMs * delayFactor(system, diffusion, Math.max(0, -Math.min(...drifts)), stormDrift));
  };
}

interface BacklogProcess {
  readonly utilization: number;
  /** The variance that the backlog gains per millisecond, in ms. */
  readonly variance: number;
  /** The number of queues that would be as uneven if they were independent. Balancing makes this smaller. */
  readonly independentQueues: number;
  /** The backlog that idle servers absorb before any request has to queue. */
  readonly idleMs: number;
}

function backlogProcess(system: RetriedQueues, utilization: number): BacklogProcess {
  const { queues, serversPerQueue: servers, serviceMs, serviceScv } = system;
  // Choose the variance that gives the exact decay rate of the queueing delay's tail.
  const noise = (2 * (1 - utilization)) / tailDecayRate(utilization, serviceScv);
  const variance = (noise * serviceMs) / (servers * queues);
  const independentQueues =
    1 + (queues - 1) * { random: 1, "round-robin": serviceScv / (1 + serviceScv), "by-load": 0 }[system.balancing];
  const waitProbability = Math.min(1, (erlangC(servers, servers * utilization) * (1 + serviceScv)) / noise);
  const meanBacklogMs = (independentQueues * variance) / (2 * (1 - utilization));
  return {
    utilization,
    variance,
    independentQueues,
    idleMs: -Math.log(Math.max(waitProbability, 1e-300)) * meanBacklogMs,
  };
}

/** Solves ρ(E[e^(θS)] − 1) = θ for a service time S with mean 1 (the Cramér-Lundberg exponent of M/G/1). */
function tailDecayRate(utilization: number, scv: number): number {
  const slow = (1 - Math.sqrt(Math.max(0, (scv - 1) / (scv + 1)))) / 2;
  const generating = (theta: number): number => {
    if (scv > 1) return (2 * slow ** 2) / (2 * slow - theta) + (2 * (1 - slow) ** 2) / (2 * (1 - slow) - theta);
    return scv < 1e-6 ? Math.exp(theta) : (1 - theta * scv) ** (-1 / scv);
  };
  return bisect(
    0,
    scv > 1 ? 2 * slow : Math.min(50, 1 / scv),
    30,
    (middle) => utilization * (generating(middle) - 1) < middle,
  ).high;
}

/** Divides the latency without queueing into steps, each with the queueing delay that then causes a timeout. */
function latencyHistogram({ timeoutMs, latency }: RetriedTraffic): LatencyHistogram {
  const distribution = serviceTimeDistribution(latency.meanMs, latency.variability);
  const stepMs = Math.min(timeoutMs, latency.meanMs * (1.5 + 8 * latency.variability ** 2)) / LATENCY_STEPS;
  const tailAt = (ms: number): number => tailProbability(distribution, ms);
  const steps = Array.from({ length: LATENCY_STEPS }, (_, step) => ({
    waitMs: timeoutMs - (step + 0.5) * stepMs,
    probability: tailAt(step * stepMs) - tailAt(step === LATENCY_STEPS - 1 ? timeoutMs : (step + 1) * stepMs),
  }));
  return { steps, alwaysLate: tailAt(timeoutMs) };
}

interface LatencyHistogram {
  readonly steps: readonly { readonly waitMs: number; readonly probability: number }[];
  /** The probability of a timeout without any queueing. */
  readonly alwaysLate: number;
}

/** Returns the utilization that first attempts and their retries cause at a backlog. */
function offeredUtilization(
  system: RetriedQueues,
  { utilization, independentQueues: queues, idleMs }: BacklogProcess,
  latencies: readonly LatencyHistogram[],
  backlogMs: number,
): number {
  const waitExceeds = (waitMs: number): number => {
    if (waitMs >= system.maxWaitMs) return 0;
    const levelMs = idleMs + waitMs;
    // Every split of the total backlog among the queues is equally likely, unless that would overfill one.
    const ifUnbounded = levelMs >= queues * backlogMs ? 0 : (1 - levelMs / (queues * backlogMs)) ** (queues - 1);
    return Math.max(ifUnbounded, (backlogMs - levelMs) / (system.maxWaitMs - waitMs));
  };
  let offered = utilization;
  system.traffic.forEach(({ fraction, retries, maxRetriesPerCall, maxUtilization }, index) => {
    const { steps = [], alwaysLate = 0 } = latencies[index] ?? {};
    const late = steps.reduce((sum, { waitMs, probability }) => sum + probability * waitExceeds(waitMs), alwaysLate);
    const retriesPerCall = Math.min(maxRetriesPerCall, meanAttempts(Math.min(1, late), retries) - 1);
    offered += Math.max(0, Math.min(utilization * fraction * retriesPerCall, maxUtilization - utilization * fraction));
  });
  return Math.min(offered, system.maxUtilization);
}

/**
 * Returns the mean time that a diffusion takes from a reflecting start through steps with the given drifts:
 * (2/σ²) ∫ e^U(v) ∫ e^−U(u) du dv, with U′ = −2·drift/σ². `odds` is the outer integrand at the end.
 */
function firstPassage(drifts: readonly number[], stepMs: number, variance: number): { ms: number; odds: number } {
  let [integral, odds] = [0, 0];
  for (const drift of drifts) {
    const rise = (-2 * drift * stepMs) / variance;
    const isFlat = Math.abs(rise) < 1e-6;
    const meanGrowth = isFlat ? 1 : Math.expm1(rise) / rise;
    integral += stepMs * (odds * meanGrowth + stepMs * (isFlat ? 0.5 : (meanGrowth - 1) / rise));
    odds = odds * Math.exp(rise) + stepMs * meanGrowth;
    if (!(odds < MAX_ODDS)) return { ms: Number.POSITIVE_INFINITY, odds: Number.POSITIVE_INFINITY };
  }
  return { ms: (2 * integral) / variance, odds };
}

/**
 * A retry arrives one timeout and one backoff after its cause, so the backlog must stay high until then by chance.
 * Holding it for a time t against a drift α has the probability e^(−α²t/2σ²). Each round of retries weakens the drift.
 */
function delayFactor(
  { traffic }: RetriedQueues,
  { utilization, variance }: BacklogProcess,
  restoringDrift: number,
  stormDrift: number,
): number {
  const fraction = sumBy(traffic, (each) => each.fraction);
  const mean = (of: (each: RetriedTraffic) => number) => sumBy(traffic, (each) => each.fraction * of(each)) / fraction;
  const timeoutMs = mean((each) => each.timeoutMs);
  // A burst of this length brings back retries that cause a longer one, however late they come.
  const maxHoldMs = timeoutMs * Math.max(1, (restoringDrift + stormDrift) / stormDrift ** 2);
  let exponent = 0;
  for (let round = 0; round < mean((each) => each.retries); round++) {
    const drift = Math.max(0, restoringDrift - round * utilization * fraction);
    exponent +=
      (drift ** 2 * Math.min(maxHoldMs, timeoutMs + 2 ** round * mean((each) => each.backoffMs))) / (2 * variance);
  }
  return Math.exp(exponent);
}
