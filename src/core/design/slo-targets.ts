import type { Design, Journey, LatencyTarget } from "./document.ts";

/** A journey's own availability SLO overrides the one in the requirements. */
export function availabilityTargetOf(
  { requirements }: Pick<Design, "requirements">,
  journey: Pick<Journey, "availabilityTarget"> | undefined,
): number | undefined {
  return journey?.availabilityTarget ?? requirements.availabilityTarget;
}

/** Returns the budget in US dollars per month, or null if it's unset or 0. */
export function budgetOf({ requirements }: Pick<Design, "requirements">): number | null {
  return requirements.monthlyBudget || null;
}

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
