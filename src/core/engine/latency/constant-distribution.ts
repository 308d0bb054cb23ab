import type { LatencyDistribution } from "../model/latency-distribution.ts";
import { cachedDistribution, lazyDistribution } from "./distribution-cache.ts";
import { atomPiece } from "./distribution-pieces.ts";

/** A constant latency of `ms` (0 or more). It stays exact when combined with other distributions. */
export function constantDistribution(ms: number): LatencyDistribution {
  if (!(ms >= 0 && ms < Number.POSITIVE_INFINITY))
    throw new RangeError(`constantDistribution: ${ms} ms is not a finite time`);
  return ms === 0 ? zeroLatency : cachedDistribution("=", [ms], () => pointMass(ms));
}

const zeroLatency = lazyDistribution(() => pointMass(0));

function pointMass(ms: number): LatencyDistribution {
  return { meanMs: ms, varianceMs2: 0, pieces: [atomPiece(ms, 1)] };
}
