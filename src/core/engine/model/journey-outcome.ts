import { sumBy } from "#src/core/util/collections.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";

/** The result of a journey's requests, in every solver. The three rates add up to its traffic. */
export interface JourneyOutcome {
  /** Requests that succeed normally. */
  readonly okPerSecond: number;
  /** Requests that succeed after waiting in a backlog. */
  readonly slowPerSecond: number;
  /** Requests that are rejected, time out, or are never served. */
  readonly failedPerSecond: number;
  /** The part of `failedPerSecond` that the design rejects on purpose, such as at a firewall. Shares leave it out. */
  readonly filteredPerSecond?: number;
}

/** An outage, a spike, or a fix. Both sides are totals. */
export interface OutcomeChange {
  readonly before: JourneyOutcome;
  readonly after: JourneyOutcome;
}

/** Fractions of the requests that the design means to serve. They add up to 1. */
export interface OutcomeShares {
  readonly ok: number;
  readonly slow: number;
  readonly failed: number;
}

/** Fractions of all offered requests, as a solver finds them. */
interface SolvedFractions {
  readonly ok: number;
  readonly slow: number;
  readonly filtered?: number;
}

const rounding = 1e-11;
/** A journey is down if less than this share of its requests succeed. */
const minServedShare = 0.01;

const withoutNoise = (fraction: number): number => (fraction > rounding ? Math.min(1, fraction) : 0);

/** Builds an outcome. Whatever doesn't succeed has failed, so the rates always add up. */
export function outcomeOf(offeredPerSecond: number, fractions: SolvedFractions): JourneyOutcome {
  const slow = withoutNoise(fractions.slow);
  const failed = withoutNoise(1 - fractions.ok - slow);
  const filtered = Math.min(failed, fractions.filtered ?? 0);
  const rateOf = (fraction: number): number => roundToDigits(offeredPerSecond * fraction, 13);
  return {
    okPerSecond: rateOf(withoutNoise(1 - slow - failed)),
    slowPerSecond: rateOf(slow),
    failedPerSecond: rateOf(failed),
    ...(filtered > 0 && { filteredPerSecond: rateOf(filtered) }),
  };
}

export function sumOutcomes(outcomes: readonly JourneyOutcome[]): JourneyOutcome {
  const filteredPerSecond = sumBy(outcomes, (outcome) => outcome.filteredPerSecond ?? 0);
  return {
    okPerSecond: sumBy(outcomes, (outcome) => outcome.okPerSecond),
    slowPerSecond: sumBy(outcomes, (outcome) => outcome.slowPerSecond),
    failedPerSecond: sumBy(outcomes, (outcome) => outcome.failedPerSecond),
    ...(filteredPerSecond > 0 && { filteredPerSecond }),
  };
}

/** Returns the rate of requests that succeed, on time or not. */
export function throughputOf({ okPerSecond, slowPerSecond }: JourneyOutcome): number {
  return okPerSecond + slowPerSecond;
}

/** The only definition of "N% fail" and "N% are slow". Without traffic, nothing fails. */
export function sharesOf(outcome: JourneyOutcome): OutcomeShares {
  const failedPerSecond = outcome.failedPerSecond - (outcome.filteredPerSecond ?? 0);
  const total = throughputOf(outcome) + failedPerSecond;
  if (total <= rounding * outcome.failedPerSecond) return { ok: 1, slow: 0, failed: 0 };
  const slow = outcome.slowPerSecond / total;
  const failed = withoutNoise(failedPerSecond / total);
  return { ok: withoutNoise(1 - slow - failed), slow, failed };
}

/** Whether nearly all requests fail. A journey that's only slow isn't down. */
export function isDown(outcome: JourneyOutcome): boolean {
  return sharesOf(outcome).failed > 1 - minServedShare;
}

/** Whether some requests wait in a backlog. In a steady state, their latency is unbounded. */
export function isBacklogged(outcome: JourneyOutcome | null): boolean {
  return outcome !== null && outcome.slowPerSecond > 0;
}
