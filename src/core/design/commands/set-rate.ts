import { succeed } from "#src/core/util/result.ts";
import type { Command, Journey } from "../document.ts";
import { confirmGuesses, isGuessed, singleRateRule } from "../guesses.ts";
import { nextId } from "../ids.ts";
import { defaultJourneyName } from "../names.ts";
import { addJourney } from "./add-journey.ts";
import { put } from "./command-result.ts";
import { updateJourney } from "./update-journey.ts";

interface Rate {
  readonly source: string;
  readonly ratePerSecond: number;
  /** If `operation` is absent, the rate is a total, and inference splits it into reads and writes. */
  readonly operation?: NonNullable<Journey["operation"]>;
}

/** Sets the rate of a client's read or write journey. Adds the journey if it doesn't exist. */
export const setRate: Command<Rate> = (design, { source, ratePerSecond, operation }) => {
  const sourceJourneys = [...design.journeys.values()].filter((journey) => journey.source === source);
  const total = operation === undefined ? withTotalRate(sourceJourneys, ratePerSecond) : null;
  if (total !== null) {
    const checked = updateJourney(design, { journey: total[0] });
    return checked.ok ? succeed({ ...design, journeys: total.reduce(put, design.journeys) }) : checked;
  }
  const journey = sourceJourneys.find((candidate) => (candidate.operation ?? "read") === (operation ?? "read"));
  if (journey === undefined) {
    const guessed = operation === undefined ? { operation: singleRateRule } : {};
    const name = defaultJourneyName(design, source, operation ?? "read");
    const added = { id: nextId(design, "journey"), name, source, ratePerSecond, guessed };
    return addJourney(design, { journey: operation === "write" ? { ...added, operation } : added });
  }
  const { users: _users, thinkTimeMs: _thinkTimeMs, ...openLoopJourney } = confirmGuesses(journey, ["operation"]);
  return updateJourney(design, { journey: { ...openLoopJourney, ratePerSecond } });
};

/**
 * Sets a client's total request rate, which inference then splits into reads and writes. Returns null if the rate
 * wasn't entered as a total.
 */
export function withTotalRate(journeys: readonly Journey[], total: number): readonly [Journey, ...Journey[]] | null {
  const main = journeys.find(({ guessed }) => guessed?.["operation"] === singleRateRule);
  if (main?.ratePerSecond === undefined || main.ranges !== undefined) return null;
  const splitJourneys = journeys.filter((journey) => journey !== main && isGuessed(journey, "ratePerSecond"));
  return [
    { ...main, ratePerSecond: total },
    ...splitJourneys.map((splitJourney) => ({ ...splitJourney, ratePerSecond: 0 })),
  ];
}
