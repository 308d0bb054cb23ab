import { upperIncompleteGammaRatio } from "../latency/incomplete-gamma.ts";
import { MAX_LEVEL, normalLevel, normalTail } from "../latency/standard-normal.ts";
import type { CircuitBreaker } from "../model/analysis-model.ts";
import { poissonProbability } from "../queueing/erlang-formulas.ts";

/** The traffic through one circuit breaker while it's closed. */
export interface BreakerLoad {
  /** Poisson call rate. */
  readonly ratePerSecond: number;
  /** Independent failure probability of an admitted call. */
  readonly failureRatio: number;
  /** Mean time until a call succeeds or fails. */
  readonly meanResultMs: number;
}

export interface BreakerCycle {
  readonly admittedFraction: number;
  /** Mean time in the closed state. Infinity if the breaker never opens. */
  readonly meanClosedMs: number;
}

/** A breaker that rejects a smaller fraction than this is treated as never opening. */
const MIN_REJECTION_RATE = 1e-9;
/**
 * Number of calls modeled individually after the breaker closes. By then, its sliding window is close to steady state.
 */
const MAX_TRACKED_CALLS = 1000;
const NEGLIGIBLE = 1e-24;

/**
 * Models a circuit breaker's steady state as a renewal cycle.
 *
 * The breaker opens when the last `windowMs` contains at least `minimumCalls` calls, of which at least `failureRatio`
 * failed. After `openMs`, it sends k = `halfOpenCalls` probes. It closes and resets its counts if all succeed, and
 * reopens otherwise. With mean closed, open, and half-open times C, O, and H, and probability s that a probe round
 * succeeds, it admits λC + k/s of λ(C + (O + H)/s) calls (renewal reward theorem; Smith 1955).
 *
 * C is a first-passage time in two phases. While the window fills, the failure count is a random walk. Once it's full,
 * failures and successes are Poisson counts that enter the trip region in clumps at their stationary rate (Poisson
 * clumping; Aldous 1989, B and C).
 *
 * Assumes that call results are independent and arrive after their mean latency. `circuit-breaker.test.ts` measures the
 * error.
 */
export function circuitBreakerCycle(breaker: CircuitBreaker, load: BreakerLoad): BreakerCycle {
  const { openMs, failuresInRow = null } = breaker;
  const ratePerMs = load.ratePerSecond / 1000;
  if (ratePerMs <= 0 || (failuresInRow === null && isTripNegligible(breaker, load.failureRatio))) return neverOpens;
  const passageMs =
    failuresInRow === null
      ? meanFirstPassageMs(breaker, load.failureRatio, ratePerMs)
      : callsUntilRun(failuresInRow, load.failureRatio) / ratePerMs;
  const closedMs = passageMs + load.meanResultMs;
  if (closedMs === Number.POSITIVE_INFINITY) return neverOpens;
  const probes = probeRound(breaker, load.failureRatio, ratePerMs * load.meanResultMs);
  const roundMs = openMs + probes.untilDecided / ratePerMs + load.meanResultMs;
  // `admitted` and `offered` are both multiplied by the probability that the probes close the breaker, so a breaker
  // that never closes needs no special case.
  const admitted = probes.closes * ratePerMs * closedMs + probes.admitted;
  const offered = ratePerMs * (probes.closes * closedMs + roundMs);
  const admittedFraction = Math.min(1, admitted / offered);
  return admittedFraction > 1 - MIN_REJECTION_RATE ? neverOpens : { admittedFraction, meanClosedMs: closedMs };
}

/**
 * Mean calls until k consecutive failures with probability f each: (f⁻ᵏ − 1) / (1 − f) (Feller 1968, vol. 1, XIII.7).
 */
function callsUntilRun(length: number, failure: number): number {
  if (failure >= 1) return length;
  const exponent = -length * Math.log(Math.max(0, failure));
  return exponent > MAX_EXPONENT ? Number.POSITIVE_INFINITY : Math.expm1(exponent) / (1 - failure);
}

const neverOpens: BreakerCycle = { admittedFraction: 1, meanClosedMs: Number.POSITIVE_INFINITY };

/**
 * Models one half-open round, which ends with the result of the first failure or the last success. `callsInFlight` is
 * the mean number of calls that arrive while that result is pending. They also count as probes.
 */
function probeRound({ halfOpenCalls }: CircuitBreaker, failure: number, callsInFlight: number) {
  const closeProbability = (1 - failure) ** halfOpenCalls;
  let admitted = closeProbability * halfOpenCalls;
  let untilDecided = admitted;
  let succeeded = 1;
  for (let probe = 1; probe <= halfOpenCalls && succeeded > 1e-12; probe++) {
    const decides = succeeded * failure;
    untilDecided += decides * probe;
    admitted += decides * Math.min(halfOpenCalls, probe + callsInFlight);
    succeeded *= 1 - failure;
  }
  return { closes: closeProbability, admitted, untilDecided };
}

/** Whether tripping within `minimumCalls` calls is negligibly unlikely, by the Chernoff bound. */
function isTripNegligible({ failureRatio, minimumCalls }: CircuitBreaker, failure: number): boolean {
  if (failure <= 0) return true;
  if (failure >= failureRatio) return false;
  const others = failureRatio < 1 ? (1 - failureRatio) * Math.log((1 - failureRatio) / (1 - failure)) : 0;
  return minimumCalls * (failureRatio * Math.log(failureRatio / failure) + others) > MAX_EXPONENT;
}

const MAX_EXPONENT = 60;

/** Mean time until the breaker trips. Interpolates between integer call counts, so it's continuous in the rate. */
function meanFirstPassageMs(breaker: CircuitBreaker, failure: number, ratePerMs: number): number {
  const perWindow = ratePerMs * breaker.windowMs;
  const { passed: partialMeanCalls, calls, survives: survival } = fillingPassage(breaker, failure, perWindow);
  const fillingMs = calls / ratePerMs;
  if (survival <= 0) return partialMeanCalls / ratePerMs;
  return partialMeanCalls / ratePerMs + survival * (fillingMs + fullWindowPassageMs(breaker, failure, perWindow));
}

/**
 * Models tripping before the sliding window has filled. `partialMeanCalls` is the mean number of calls until such a
 * trip, multiplied by its probability.
 */
function fillingPassage({ failureRatio, minimumCalls }: CircuitBreaker, failure: number, perWindow: number) {
  const calls = Math.min(perWindow, MAX_TRACKED_CALLS);
  let counts = new Float64Array([1]);
  let partialMeanCalls = 0;
  let survival = 1;
  for (let callCount = 1; callCount <= calls + 1 && survival > 1e-15; callCount++) {
    const stepWeight = Math.min(1, calls - callCount + 1);
    if (stepWeight <= 0) break;
    const limit = callCount >= minimumCalls ? Math.ceil(failureRatio * callCount - 1e-9) : callCount + 1;
    const next = new Float64Array(counts.length + 1);
    for (let failures = 0; failures < counts.length; failures++) {
      const probability = counts[failures] ?? 0;
      next[failures] = (next[failures] ?? 0) + probability * (1 - failure);
      next[failures + 1] = probability * failure;
    }
    let trips = 0;
    for (let failures = limit; failures < next.length; failures++) trips += next[failures] ?? 0;
    partialMeanCalls += stepWeight * trips * callCount;
    survival -= stepWeight * trips;
    let length = Math.min(limit, next.length);
    while (length > 1 && (next[length - 1] ?? 0) < NEGLIGIBLE) length--;
    counts = next.subarray(0, length);
  }
  return { passed: partialMeanCalls, calls, survives: Math.max(0, survival) };
}

/**
 * Mean time until a closed breaker trips once its sliding window of length W is in steady state. Approximated by the
 * time until a value that fluctuates around its mean (Ornstein–Uhlenbeck process, relaxation time W) first crosses an
 * equally unlikely level. To first order, its covariance e^(−t/W) matches the 1 − t/W of the window's failure ratio.
 */
function fullWindowPassageMs(breaker: CircuitBreaker, failure: number, perWindow: number): number {
  const { failureRatio, minimumCalls, windowMs } = breaker;
  if (failureRatio === 0)
    return perWindow < minimumCalls
      ? windowMs * meanPassageTime(normalLevel(tripRegionProbability(breaker, failure, perWindow)))
      : 0;
  // Skip the sum if a quick (saddle-point) estimate shows that the trip condition is almost always or almost never met.
  const exponent = perWindow - saddlePoint(failureRatio, failure, perWindow);
  if (exponent > MAX_EXPONENT) return failure < failureRatio ? Number.POSITIVE_INFINITY : 0;
  const variance = perWindow * (failure * (1 - failureRatio) ** 2 + (1 - failure) * failureRatio ** 2);
  // Continuity correction: the breaker trips when the count reaches the integer threshold, not half a step earlier.
  const step = 0.5 / Math.sqrt(Math.max(variance, 0.25 * perWindow));
  return windowMs * meanPassageTime(normalLevel(tripRegionProbability(breaker, failure, perWindow)) + step);
}

/** Saddle point: the number of calls in the window at which a trip is most likely. */
function saddlePoint(failureRatio: number, failure: number, perWindow: number): number {
  const failures = (failure / failureRatio) ** failureRatio;
  return perWindow * failures * (failureRatio < 1 ? ((1 - failure) / (1 - failureRatio)) ** (1 - failureRatio) : 1);
}

/**
 * Steady-state probability that the sliding window meets the trip condition: X + Y ≥ `minimumCalls` and X ≥
 * `failureRatio` · (X + Y). The failure count X and the success count Y are Poisson, with means λWf and λW(1 − f) for
 * call rate λ, window length W, and failure probability f.
 */
function tripRegionProbability(
  { failureRatio, minimumCalls }: CircuitBreaker,
  failure: number,
  perWindow: number,
): number {
  const meanFailures = perWindow * failure;
  const meanSuccesses = perWindow - meanFailures;
  const centers = [meanFailures, failureRatio * Math.max(minimumCalls, saddlePoint(failureRatio, failure, perWindow))];
  const spread = 9 * Math.sqrt(Math.max(...centers)) + 9;
  const from = Math.max(0, Math.floor(Math.min(...centers) - spread));
  const to = Math.ceil(Math.max(...centers) + spread);
  const successCdf = (successes: number): number =>
    successes < 0 ? 0 : meanSuccesses > 0 ? upperIncompleteGammaRatio(successes + 1, meanSuccesses) : 1;
  let probability = 0;
  for (let failures = from; failures <= to; failures++) {
    const weight = poissonProbability(failures, meanFailures);
    const maxSuccesses = failureRatio > 0 ? Math.floor((failures * (1 - failureRatio)) / failureRatio + 1e-9) : to;
    const minSuccesses = minimumCalls - failures;
    if (weight > 0 && maxSuccesses >= minSuccesses)
      probability += weight * Math.max(0, successCdf(maxSuccesses) - successCdf(minSuccesses - 1));
  }
  return Math.min(1, probability);
}

/** Computes the normal CDF at u times e^(u²/2) (a scaled Mills ratio). Uses the asymptotic series for u ≤ −6. */
function millsRatio(u: number): number {
  if (u > -6) return (1 - normalTail(u)) * Math.exp((u * u) / 2);
  const inverse = 1 / (u * u);
  return (1 - inverse * (1 - 3 * inverse * (1 - 5 * inverse))) / (-u * Math.sqrt(2 * Math.PI));
}

const PANELS = 64;

/**
 * Mean time until a value that fluctuates around its mean first rises to z, in relaxation times (stationary
 * Ornstein–Uhlenbeck process). It's √(2π) ∫ Φ(u)e^(u²/2) du from the conditional mean −φ(z)/Φ(z) to z, or
 * √(2π)e^(z²/2)/z for large z (Siegert 1951, "On the first passage time probability problem").
 * @param level z, in standard deviations above the mean
 */
export function meanPassageTime(level: number): number {
  if (level >= MAX_LEVEL) return Number.POSITIVE_INFINITY;
  const from = -1 / (Math.sqrt(2 * Math.PI) * millsRatio(level));
  // Integrate by Simpson's rule. The function is smooth and grows quickly only near `level`.
  let sum = 0;
  for (let panel = 0; panel < PANELS; panel++) {
    const [left, right] = [panel / PANELS, (panel + 1) / PANELS].map(
      (fraction) => level - (level - from) * (1 - fraction) ** 2,
    );
    if (left === undefined || right === undefined) continue;
    sum += ((right - left) / 6) * (millsRatio(left) + 4 * millsRatio((left + right) / 2) + millsRatio(right));
  }
  return Math.sqrt(2 * Math.PI) * sum;
}
