import { isStalled, maxErrorRate, successRateWithoutOutages } from "#src/core/compile/results/slo-verdict.ts";
import type { JourneyHeadline } from "#src/core/results/headline-report.ts";
import type { Verdict } from "#src/core/results/verdict-report.ts";
import { sumBy } from "#src/core/util/collections.ts";

function failedPerSecond(journey: JourneyHeadline): number {
  const { offeredPerSecond, completedPerSecond, saturated } = journey;
  if (saturated) return offeredPerSecond - (completedPerSecond ?? 0);
  return offeredPerSecond * (1 - successRateWithoutOutages(journey));
}

/** Returns the fraction of requests that fail or exceed a capacity, with all components up. */
export function failedFractionOf(journeys: readonly JourneyHeadline[]): number {
  const failed = sumBy(journeys, failedPerSecond);
  return failed > 0 ? failed / sumBy(journeys, ({ offeredPerSecond }) => offeredPerSecond) : 0;
}

/** Whether too many of a journey's requests fail, with all components up. */
export function isFailing({ overloaded, failing }: Verdict, journey: JourneyHeadline): boolean {
  if (isStalled(journey) || journey.id === failing?.journey) return true;
  // During an overload, the verdict names no failing journey.
  return overloaded && failedFractionOf([journey]) > maxErrorRate;
}
