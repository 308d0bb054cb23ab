import type { Journey, LatencyTarget } from "./document.ts";

const isP99 = ({ percentile }: LatencyTarget): boolean => percentile === 99;

/** Returns a journey's p99 latency SLO in milliseconds, or null if it has none. */
export function p99SloOf({ latencyTargets = [] }: Journey): number | null {
  return latencyTargets.find(isP99)?.ms ?? null;
}

/** Sets a journey's p99 latency SLO, or removes it if `ms` is null. SLOs for other percentiles keep their order. */
export function withP99Slo({ latencyTargets = [], ...journey }: Journey, ms: number | null): Journey {
  const index = latencyTargets.findIndex(isP99);
  const targets = [...latencyTargets];
  targets.splice(index === -1 ? targets.length : index, 1, ...(ms === null ? [] : [{ percentile: 99, ms }]));
  return targets.length === 0 ? journey : { ...journey, latencyTargets: targets };
}
