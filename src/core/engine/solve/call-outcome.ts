import { ratioOrZero } from "#src/core/util/numbers.ts";
import { meanAttempts } from "../flow/outcome-probabilities.ts";
import { constantDistribution } from "../latency/basic-distributions.ts";
import { type Completion, completedWithin } from "../latency/completed-within.ts";
import { kthFastest } from "../latency/kth-fastest.ts";
import { sequence } from "../latency/sequence.ts";
import { tailProbability } from "../latency/tail-sampler.ts";
import { uniformDistribution } from "../latency/uniform-distribution.ts";
import type { CallSite } from "../model/analysis-model.ts";
import type { LatencyDistribution } from "../model/latency-distribution.ts";
import {
  failureRatio,
  mixWeighted,
  neverCompletesRatio,
  type Outcome,
  sumDistributions,
  totalSuccessRatio,
  type WeightedDistribution,
} from "./outcome.ts";

/** The outcome of one call for the caller, and the load that it puts on the callee. */
export interface CallOutcome {
  readonly outcome: Outcome;
  /** Mean attempts per call, including hedged requests. */
  readonly attempts: number;
  /** Time spent in failed attempts and backoff before the successful attempt. Null if there are none. */
  readonly retryDelayDistribution: LatencyDistribution | null;
  /** Statistics that a circuit breaker records for admitted attempts. */
  readonly breakerStats: {
    readonly failureRatio: number;
    readonly attemptsPerCall: number;
    readonly meanResultMs: () => number;
  };
}

/** Hedges and timeouts with a lower probability than this are ignored. */
const MIN_PROBABILITY = 1e-10;
/**
 * If a timeout is less likely than this, latency isn't truncated at it. The relative error in p99.9 is at most 1e-4.
 */
export const MIN_TIMEOUT_PROBABILITY = 1e-7;

/**
 * Computes the outcome of a call with up to `retries` + 1 independent attempts, each with a network round trip and a
 * timeout. Backoff doubles after each attempt; with jitter, it's uniform between 0 and that value. Error responses also
 * take the network time. If an attempt fails with probability f, the latency is a mixture over k failed attempts with
 * weights fᵏ.
 *
 * `admitted` is the fraction of calls that a circuit breaker admits. All attempts of the other calls fail fast because
 * a breaker stays open longer than a call lasts.
 */
export function callOutcome(site: CallSite, target: Outcome, admitted = 1): CallOutcome {
  const whenAdmitted = admittedOutcome(site, target);
  if (admitted === 1) return whenAdmitted;
  const { outcome } = whenAdmitted;
  let backoffs: LatencyDistribution = zeroTime;
  for (let attempt = 0; attempt < site.retries; attempt++)
    backoffs = sequence([backoffs, backoffDistribution(site, attempt)]);
  return {
    ...whenAdmitted,
    outcome: {
      succeeded: admitted * outcome.succeeded,
      distribution: admitted > 0 ? outcome.distribution : null,
      succeededLate: admitted * outcome.succeededLate,
      failed: admitted * outcome.failed + 1 - admitted,
      failureDistribution: mixWeighted([
        { weight: admitted * outcome.failed, distribution: outcome.failureDistribution },
        { weight: 1 - admitted, distribution: backoffs },
      ]),
      failedLate: admitted * outcome.failedLate,
    },
    attempts: admitted * whenAdmitted.attempts,
  };
}

function admittedOutcome(site: CallSite, target: Outcome): CallOutcome {
  const withRoundTrip = withNetwork(target, site.networkMs);
  const hedged = withHedge(withRoundTrip, site.hedgeAfterMs);
  const attempt = withTimeout(hedged.outcome, site.timeoutMs);
  const failure = failureRatio(attempt);
  const finalErrors = site.proxy?.retryOn === "timeout" ? errorsBeforeTimeout(hedged.outcome, site.timeoutMs) : null;
  const attemptsPerCall = meanAttempts(Math.max(0, failure - (finalErrors?.weight ?? 0)), site.retries);
  const breakerStats = { failureRatio: failure, attemptsPerCall, meanResultMs: () => meanResultMs(attempt) };
  if (failure === 0 || site.retries === 0) {
    return { outcome: attempt, attempts: hedged.attempts, retryDelayDistribution: null, breakerStats };
  }
  const { outcome, retryDelayDistribution } =
    finalErrors === null ? withRetries(attempt, site) : withTimeoutRetries(attempt, finalErrors, site);
  return { outcome, attempts: hedged.attempts * attemptsPerCall, retryDelayDistribution, breakerStats };
}

/** Returns the mean time until a success or failure, excluding requests with unbounded latency. */
function meanResultMs({ succeeded, distribution, failed, failureDistribution }: Outcome): number {
  const total = succeeded + failed;
  return ratioOrZero(succeeded * (distribution?.meanMs ?? 0) + failed * (failureDistribution?.meanMs ?? 0), total);
}

function withNetwork(target: Outcome, networkMs: number): Outcome {
  if (networkMs === 0) return target;
  const network = constantDistribution(networkMs);
  const { succeeded, distribution, succeededLate, failed, failureDistribution, failedLate } = target;
  return {
    succeeded,
    distribution: sumDistributions(network, distribution),
    succeededLate,
    failed,
    failureDistribution: sumDistributions(network, failureDistribution),
    failedLate,
  };
}

/** Sends a second attempt if the first hasn't responded after `delayMs`, and takes the faster response. */
function withHedge(first: Outcome, delayMs: number | null): { readonly outcome: Outcome; readonly attempts: number } {
  if (delayMs === null) return { outcome: first, attempts: 1 };
  const hedgeProbability = first.distribution === null ? 0 : tailProbability(first.distribution, delayMs);
  const attempts =
    1 + first.succeeded * hedgeProbability + first.succeededLate + neverCompletesRatio(first) + first.failedLate;
  if (first.distribution === null || hedgeProbability < MIN_PROBABILITY) return { outcome: first, attempts };
  const second = sequence([constantDistribution(delayMs), first.distribution]);
  return { outcome: { ...first, distribution: kthFastest(1, [first.distribution, second]) }, attempts };
}

function withTimeout(attempt: Outcome, timeoutMs: number | null): Outcome {
  if (timeoutMs === null) return attempt;
  const success = attempt.distribution === null ? null : truncateAtTimeout(attempt.distribution, timeoutMs);
  const failure =
    attempt.failureDistribution === null ? null : truncateAtTimeout(attempt.failureDistribution, timeoutMs);
  const succeeded = success === null ? 0 : attempt.succeeded * success.probability;
  const failedInTime = failure === null ? 0 : attempt.failed * failure.probability;
  const timedOut = Math.max(0, 1 - succeeded - failedInTime);
  if (timedOut < MIN_PROBABILITY && totalSuccessRatio(attempt) === attempt.succeeded) return attempt;
  return {
    succeeded,
    distribution: succeeded > 0 && success !== null ? success.distribution : null,
    succeededLate: 0,
    failed: failedInTime + timedOut,
    failureDistribution: mixWeighted([
      { weight: failedInTime, distribution: failure === null ? null : failure.distribution },
      { weight: timedOut, distribution: constantDistribution(timeoutMs) },
    ]),
    failedLate: 0,
  };
}

/** Truncating a distribution is expensive, so this skips it if the tail beyond the timeout is negligible. */
function truncateAtTimeout(distribution: LatencyDistribution, timeoutMs: number): Completion {
  const timeoutProbability = tailProbability(distribution, timeoutMs);
  return timeoutProbability < MIN_TIMEOUT_PROBABILITY
    ? { probability: 1 - timeoutProbability, distribution }
    : completedWithin(distribution, timeoutMs);
}

function withRetries(
  attempt: Outcome,
  site: CallSite,
): { readonly outcome: Outcome; readonly retryDelayDistribution: LatencyDistribution | null } {
  const failure = failureRatio(attempt);
  const tries = meanAttempts(failure, site.retries);
  const onTime = meanAttempts(attempt.failed, site.retries);
  const retryDelays: WeightedDistribution[] = [];
  let elapsed: LatencyDistribution | null = null;
  let weight = 1;
  for (let attemptNumber = 0; attemptNumber <= site.retries; attemptNumber++) {
    retryDelays.push({ weight, distribution: elapsed ?? zeroTime });
    if (attemptNumber === site.retries || attempt.failureDistribution === null) break;
    const backoff = backoffDistribution(site, attemptNumber);
    elapsed = sequence(
      elapsed === null ? [attempt.failureDistribution, backoff] : [elapsed, attempt.failureDistribution, backoff],
    );
    weight *= attempt.failed;
  }
  const failed = attempt.failed ** (site.retries + 1);
  const succeeded = attempt.succeeded * onTime;
  const retryDelayDistribution = mixWeighted(retryDelays);
  const outcome = {
    succeeded,
    distribution: succeeded > 0 ? sumDistributions(retryDelayDistribution, attempt.distribution) : null,
    succeededLate: Math.max(0, totalSuccessRatio(attempt) * tries - succeeded),
    failed,
    failureDistribution: failed > 0 ? sumDistributions(elapsed, attempt.failureDistribution) : null,
    failedLate: Math.max(0, failure ** (site.retries + 1) - failed),
  };
  return { outcome, retryDelayDistribution };
}

/** Returns the error responses that arrive in time. Null if there are none. */
function errorsBeforeTimeout(
  { failed, failureDistribution }: Outcome,
  timeoutMs: number | null,
): WeightedDistribution | null {
  if (failureDistribution === null || timeoutMs === null) return null;
  const { probability, distribution } = truncateAtTimeout(failureDistribution, timeoutMs);
  return { weight: failed * probability, distribution };
}

/** Retries only the attempts that time out. An error response ends the call. */
function withTimeoutRetries(
  attempt: Outcome,
  errors: WeightedDistribution,
  site: CallSite,
): ReturnType<typeof withRetries> {
  const timedOut = Math.max(0, attempt.failed - errors.weight);
  const failureDistribution = timedOut > 0 ? constantDistribution(site.timeoutMs ?? 0) : null;
  const { outcome, retryDelayDistribution } = withRetries({ ...attempt, failed: timedOut, failureDistribution }, site);
  const weight = errors.weight * meanAttempts(timedOut, site.retries);
  return {
    retryDelayDistribution,
    outcome: {
      ...outcome,
      failed: outcome.failed + weight,
      failureDistribution: mixWeighted([
        { weight: outcome.failed, distribution: outcome.failureDistribution },
        { weight, distribution: sumDistributions(retryDelayDistribution, errors.distribution) },
      ]),
    },
  };
}

const zeroTime = constantDistribution(0);

function backoffDistribution(site: CallSite, attemptNumber: number): LatencyDistribution {
  const maxBackoffMs = site.backoffMs * 2 ** attemptNumber;
  return site.jitter ? uniformDistribution(maxBackoffMs) : constantDistribution(maxBackoffMs);
}
