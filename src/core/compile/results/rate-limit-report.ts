import { quantile } from "#src/core/engine/latency/quantile.ts";
import type { Solution, StationResult } from "#src/core/engine/model/solution.ts";
import { limitPerSecond, maxAdmittedPerWindow } from "#src/core/engine/rate-limiting/rate-limiter.ts";
import type { RateLimitReport } from "#src/core/results/analysis-report.ts";
import type { CompiledDesign } from "../compile-design.ts";

/** A node's rate limit report, plus queue metrics (`shaper`) if the limit delays requests. */
export interface RateLimitResult {
  readonly report: RateLimitReport;
  readonly shaper: StationResult | null;
}

export function rateLimitAt(compiled: CompiledDesign, solution: Solution, node: number): RateLimitResult | null {
  const ref = compiled.rateLimits.get(node);
  if (ref === undefined) return null;
  if (ref.type === "shaper") {
    const station = solution.stations[ref.station];
    if (station === undefined) throw new Error(`No station ${ref.station}`);
    const { policy, ratePerSecond, burst } = ref.limit;
    const p99 = station.waitDistribution === null ? null : quantile(station.waitDistribution, 0.99);
    return {
      shaper: station,
      report: {
        policy,
        ratePerSecond,
        askedPerSecond: station.arrivalsPerSecond,
        rejectedPerSecond: station.rejectedPerSecond,
        utilization: station.arrivalsPerSecond / ratePerSecond,
        waitMs: { mean: station.meanWaitMs, p99 },
        // A leaky bucket releases requests one at a time, so at most `burst` pass per window, plus the one in progress.
        mostAtOnce: { windowMs: (burst * 1000) / ratePerSecond, requests: burst + 1 },
        exactness: station.accuracy,
      },
    };
  }
  const limiter = compiled.model.limiters[ref.limiter];
  const result = solution.limiters[ref.limiter];
  if (limiter === undefined || result === undefined) throw new Error(`No limiter ${ref.limiter}`);
  // With separate read and write quotas, the limit is the total rate at which the first one runs out.
  const other = solution.limiters[Object.values(ref.byOperation ?? {}).find((index) => index !== ref.limiter) ?? -1];
  const askedPerSecond = result.offeredPerSecond + (other?.offeredPerSecond ?? 0);
  const ratePerSecond =
    limitPerSecond(limiter) * (result.offeredPerSecond > 0 ? askedPerSecond / result.offeredPerSecond : 1);
  return {
    shaper: null,
    report: {
      policy: limiter.policy,
      ratePerSecond,
      askedPerSecond,
      rejectedPerSecond: result.rejectedPerSecond + (other?.rejectedPerSecond ?? 0),
      utilization: askedPerSecond / ratePerSecond,
      waitMs: { mean: 0, p99: 0 },
      mostAtOnce: { windowMs: limiter.windowMs, requests: maxAdmittedPerWindow(limiter) },
      exactness: result.accuracy,
    },
  };
}
