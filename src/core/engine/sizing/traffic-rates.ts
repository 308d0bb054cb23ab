import { secondsPerDay } from "#src/core/util/time-units.ts";

/**
 * Mean request rate: daily users × requests per user / 86,400 s (J. Dean's back-of-the-envelope rule).
 * @param dailyUsers 0 or more
 * @param requestsPerUserPerDay 0 or more
 */
export function averageRatePerSecond(dailyUsers: number, requestsPerUserPerDay: number): number {
  return ratePerSecond(dailyUsers * requestsPerUserPerDay);
}

/** @param peakFactor ratio of the peak rate to the mean, 1 or more */
export function peakRatePerSecond(averagePerSecond: number, peakFactor: number): number {
  return averagePerSecond * peakFactor;
}

export interface ReadsAndWrites {
  readonly readsPerSecond: number;
  readonly writesPerSecond: number;
}

/**
 * Splits a rate into reads and writes at a ratio of r:1.
 * @param readsPerWrite r, 0 or more
 */
export function splitByOperation(totalPerSecond: number, readsPerWrite: number): ReadsAndWrites {
  const writesPerSecond = totalPerSecond / (readsPerWrite + 1);
  return { readsPerSecond: totalPerSecond - writesPerSecond, writesPerSecond };
}

/**
 * Compound growth: amount × (1 + growth)^years.
 * @param growthPerYear annual growth rate, above −1 (0.5 means 50%)
 * @param years 0 or more
 */
export function compoundGrowth(amount: number, growthPerYear: number, years: number): number {
  return amount * (1 + growthPerYear) ** years;
}

/** New bytes per day before replication: records × size. */
export function bytesPerDay(recordsPerDay: number, recordBytes: number): number {
  return recordsPerDay * recordBytes;
}

/** Steady-state storage: bytes per day × retention days × replicas. */
export function retainedBytes(perDay: number, retentionDays: number, replicas: number): number {
  return perDay * retentionDays * replicas;
}

export function ratePerSecond(perDay: number): number {
  return perDay / secondsPerDay;
}

export function bandwidthBitsPerSecond(messagesPerSecond: number, bytes: number): number {
  return messagesPerSecond * bytes * 8;
}

/**
 * A sliding-window counter's estimate of the request count: current + previous × overlap.
 * @param overlap fraction of the previous window that the sliding window still covers, 0 to 1
 */
export function slidingWindowCount(current: number, previous: number, overlap: number): number {
  return current + previous * overlap;
}

/** Maximum requests that a fixed window admits in one window length: 2 × limit, across a boundary. */
export function maxFixedWindowBurst(limit: number): number {
  return 2 * limit;
}

/** Maximum requests that a token bucket admits in a period: capacity + refill × time (Turner 1986). */
export function maxTokenBucketRequests(capacity: number, refillPerSecond: number, seconds: number): number {
  return capacity + refillPerSecond * seconds;
}
