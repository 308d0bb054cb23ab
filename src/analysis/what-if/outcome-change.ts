import {
  type JourneyOutcome,
  type OutcomeChange,
  sharesOf,
  throughputOf,
} from "#src/core/engine/model/journey-outcome.ts";
import { minErrorRate } from "#src/core/results/outage-report.ts";

const minOkShare = 0.01;

/** Whether nearly every request fails or waits in an unbounded backlog. Only `isDown` allows the word "down." */
export function isUnusable(outcome: JourneyOutcome): boolean {
  return sharesOf(outcome).ok < minOkShare;
}

/** Whether a noticeable part of the requests that were OK now fail or are slow. */
export function isWorse({ before, after }: OutcomeChange): boolean {
  return sharesOf(after).ok < (1 - minErrorRate) * sharesOf(before).ok;
}

/** Whether noticeably more requests fail. Slow ones don't count. */
export function failsMoreOften({ before, after }: OutcomeChange): boolean {
  return sharesOf(after).failed > sharesOf(before).failed + minErrorRate;
}

export function offeredRateOf(outcome: JourneyOutcome): number {
  return throughputOf(outcome) + outcome.failedPerSecond;
}

/** Converts one of an outcome's shares to requests per second. */
function rateOfShare(outcome: JourneyOutcome, share: number): number {
  return Math.max(0, share) * (offeredRateOf(outcome) - (outcome.filteredPerSecond ?? 0));
}

/** Returns the increase in requests that fail or are slow. It ranks outages, and views show `after` instead. */
export function addedHarmPerSecond({ before, after }: OutcomeChange): number {
  return rateOfShare(after, sharesOf(before).ok - sharesOf(after).ok);
}

/** Returns the increase in failed requests, to count those that an outage causes. */
export function addedFailuresPerSecond({ before, after }: OutcomeChange): number {
  return rateOfShare(after, sharesOf(after).failed - sharesOf(before).failed);
}
