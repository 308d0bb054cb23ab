import { sumBy } from "#src/core/util/collections.ts";
import { clamp } from "#src/core/util/numbers.ts";
import type { Limiter } from "../model/analysis-model.ts";
import { limiterRejectionRate, windowLimit } from "./rate-limiter.ts";

/** A user population in which the k-th busiest user sends Poisson traffic proportional to 1 / k^skew. */
interface Users {
  readonly users: number;
  readonly skew: number;
  /** Total rate across all users. */
  readonly ratePerSecond: number;
}

/** Users whose ranks differ by less than this fraction are grouped at the rate of their middle rank. */
const GROUP_WIDTH = 0.02;
/** A user's rejections are negligible if their mean request count is this many standard deviations below the limit. */
const NEGLIGIBLE_SIGMAS = 8;

/**
 * Evaluates a per-user rate limit. Returns the overall rejection rate, Σ λₖ·r(λₖ) / Σ λₖ for per-user rejection rates
 * r, and the number of users whose mean rate exceeds the limit.
 */
export function evaluatePerUserLimit(
  limiter: Limiter,
  { users, skew, ratePerSecond }: Users,
): { readonly rejectedFraction: number; readonly usersOverLimit: number } {
  const groups: { readonly size: number; readonly weight: number }[] = [];
  for (let counted = 0; counted < users;) {
    const size = skew === 0 ? users : clamp(Math.floor(counted * GROUP_WIDTH), 1, users - counted);
    groups.push({ size, weight: (counted + (size + 1) / 2) ** -skew });
    counted += size;
  }
  const total = sumBy(groups, ({ size, weight }) => size * weight);
  let rejectedFraction = 0;
  let usersOverLimit = 0;
  for (const { size, weight } of groups) {
    const rate = (ratePerSecond * weight) / total;
    rejectedFraction += ((size * weight) / total) * userRejectionRate(limiter, rate);
    if (rate > limiter.ratePerSecond) usersOverLimit += size;
  }
  return { rejectedFraction: Math.min(1, rejectedFraction), usersOverLimit };
}

function userRejectionRate(limiter: Limiter, ratePerSecond: number): number {
  const limit = windowLimit(limiter);
  const meanArrivals = (ratePerSecond * limiter.windowMs) / 1000;
  if (meanArrivals === 0 || meanArrivals < limit - NEGLIGIBLE_SIGMAS * Math.sqrt(limit)) return 0;
  return meanArrivals > limit * 1e6 ? 1 - limit / meanArrivals : limiterRejectionRate(limiter, ratePerSecond);
}
