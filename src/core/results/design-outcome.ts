import { type JourneyOutcome, sumOutcomes } from "#src/core/engine/model/journey-outcome.ts";

/** Returns what happens to the requests of all journeys together, or null if any journey wasn't checked. */
export function designOutcome(journeys: readonly { readonly outcome: JourneyOutcome | null }[]): JourneyOutcome | null {
  const outcomes = journeys.flatMap(({ outcome }) => outcome ?? []);
  return outcomes.length === journeys.length ? sumOutcomes(outcomes) : null;
}
