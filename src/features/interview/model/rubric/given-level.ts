import { findById, keyBy } from "#src/core/util/collections.ts";
import { capitalize } from "#src/core/util/format.ts";
import { type Level, levels } from "../questions/question.ts";
import { candidate, type Recording } from "../recording/recording.ts";
import { eventsOf, type InterviewEventData } from "../round/events.ts";

/** The level that an interviewer chose for the candidate. */
export interface GivenLevel {
  readonly by: string;
  readonly name: string;
  readonly level: Level;
}

const itemPrefix = "level ";

export const isLevelItem = (item: string): boolean => item.startsWith(itemPrefix);

/** A level is stored as a rating, so it reaches the candidate only when the other ratings do. Null withdraws it. */
export function levelEvent(level: Level | null): InterviewEventData {
  return { type: "checked", item: itemPrefix + (level ?? "none"), isMet: true };
}

/** Returns each interviewer's latest choice. */
export function listGivenLevels({ events, people }: Recording): readonly GivenLevel[] {
  const choices = eventsOf(events, "checked").filter(({ by, item }) => by !== candidate && isLevelItem(item));
  return [...keyBy(choices, ({ by }) => by).values()].flatMap(({ by, item }) => {
    const level = levels.find((one) => item === itemPrefix + one);
    return level ? { by, name: findById(people, by)?.name || "Interviewer", level } : [];
  });
}

export const formatGivenLevel = ({ name, level }: GivenLevel): string => `Level given by ${name}: ${capitalize(level)}`;
