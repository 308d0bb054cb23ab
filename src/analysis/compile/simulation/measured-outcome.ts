import { type JourneyOutcome, outcomeOf } from "#src/core/engine/model/journey-outcome.ts";

/** A journey's mean rates over a period of a simulation. */
export interface MeasuredRates {
  readonly offeredPerSecond: number;
  readonly completedPerSecond: number;
  /** The part of `completedPerSecond` that waited in a backlog. */
  readonly slowPerSecond: number;
  /** Errors and timeouts. */
  readonly failedPerSecond: number;
}

export interface TimeWindow {
  readonly startSeconds: number;
  readonly seconds: number;
  readonly replications: number;
}

/** A Poisson count n has a standard deviation of √n, so a backlog below this multiple of √n can be noise. */
const noiseDeviations = 3;

export function unfinishedRate({ offeredPerSecond, completedPerSecond, failedPerSecond }: MeasuredRates): number {
  return Math.max(0, offeredPerSecond - completedPerSecond - failedPerSecond);
}

/** Returns the rate at which requests pile up, or 0 if it's within sampling noise. */
export function backlogRate(rates: MeasuredRates, meanLatencyMs: number | null, period: TimeWindow): number {
  const { startSeconds, seconds, replications } = period;
  // A run starts empty, so don't count the first rate × latency in-flight requests as backlog (Little's law).
  const rampUp = rates.offeredPerSecond * Math.max(0, (meanLatencyMs ?? 0) / 1000 - startSeconds);
  const noise = noiseDeviations * Math.sqrt((rates.offeredPerSecond * seconds) / replications);
  return unfinishedRate(rates) * seconds > rampUp + noise ? unfinishedRate(rates) : 0;
}

/**
 * Requests that pile up aren't served in the period, so they count as failed. Others that are still in flight don't,
 * or a healthy run would read 99.98%. Returns null if no request ended or piled up.
 * @param filtered the fraction of requests that the design rejects on purpose
 */
export function measuredOutcome(rates: MeasuredRates, backlogPerSecond: number, filtered = 0): JourneyOutcome | null {
  const { offeredPerSecond, completedPerSecond, slowPerSecond, failedPerSecond } = rates;
  const known = completedPerSecond + failedPerSecond + backlogPerSecond;
  if (known === 0) return null;
  const ok = (completedPerSecond - slowPerSecond) / known;
  return outcomeOf(offeredPerSecond || known, { ok, slow: slowPerSecond / known, filtered });
}
