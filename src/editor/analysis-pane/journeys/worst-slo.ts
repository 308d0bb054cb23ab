import type { JourneyReport } from "#src/core/results/analysis-report.ts";

type Target = JourneyReport["targets"][number];

/** Returns the latency SLO with the highest ratio of actual to target latency, or null if the journey has none. */
export function findWorstSlo(journey: JourneyReport): Target | null {
  let worst: Target | null = null;
  for (const target of journey.targets) {
    if (worst === null || latencyRatio(target) > latencyRatio(worst)) worst = target;
  }
  return worst;
}

function latencyRatio({ actualMs, ms }: Target): number {
  return actualMs === null ? Number.POSITIVE_INFINITY : actualMs / ms;
}

/** Returns the journeys with the highest ratio of actual to target latency, in their original order. */
export function findJourneysNearestSlo(journeys: readonly JourneyReport[], count: number): readonly JourneyReport[] {
  const worstRatio = (journey: JourneyReport): number => {
    const target = findWorstSlo(journey);
    return target === null ? 0 : latencyRatio(target);
  };
  const nearest = [...journeys].sort((one, other) =>
    worstRatio(one) === worstRatio(other) ? 0 : worstRatio(one) < worstRatio(other) ? 1 : -1,
  );
  const selected = new Set(nearest.slice(0, count));
  return journeys.filter((journey) => selected.has(journey));
}
