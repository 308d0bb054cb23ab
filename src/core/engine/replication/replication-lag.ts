import { clamp } from "#src/core/util/numbers.ts";
import { constantDistribution } from "../latency/basic-distributions.ts";
import { sequence } from "../latency/sequence.ts";
import { tailProbability } from "../latency/tail-sampler.ts";
import type { LatencyDistribution } from "../model/latency-distribution.ts";

/**
 * Lag of an asynchronous replica: half the network round trip, plus the independent time to queue and apply the write.
 * Lags add up along a replication chain.
 * @param applyLatency time to apply a write at the replica, or null if the replica is overloaded
 * @returns null if the lag grows without bound
 */
export function replicationLagDistribution(
  networkMs: number,
  applyLatency: LatencyDistribution | null,
  upstreamLag: LatencyDistribution | null,
): LatencyDistribution | null {
  if (applyLatency === null) return null;
  const hop = networkMs > 0 ? [constantDistribution(networkMs / 2), applyLatency] : [applyLatency];
  return sequence(upstreamLag === null ? hop : [upstreamLag, ...hop]);
}

/**
 * Probability that a replica read t after a write is stale: P(lag > t). This is also the probability of a
 * read-your-writes violation. Returns 1 if the lag grows without bound.
 */
export function staleProbability(lag: LatencyDistribution | null, afterMs: number): number {
  return lag === null ? 1 : clamp(tailProbability(lag, afterMs), 0, 1);
}
