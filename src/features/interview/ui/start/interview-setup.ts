import { minBy } from "#src/core/util/collections.ts";
import { readStoredText, writeStoredText } from "#src/editor/widgets/stored-text.ts";
import { type Level, levels, type Question } from "#src/features/interview/model/questions/question.ts";
import { type InterviewLength, interviewLengths } from "#src/features/interview/model/round/phases.ts";

export interface InterviewSetup {
  readonly question: Question;
  readonly level: Level;
  readonly minutes: InterviewLength;
  readonly showsMetrics: boolean;
}

export type SetupPreferences = Pick<InterviewSetup, "level" | "minutes">;

const key = "plimsoll.interview";

/** Returns the settings that the user last chose. */
export function loadPreferences(): SetupPreferences {
  const [level, minutes] = (readStoredText(key) ?? "").split(" ");
  return {
    level: levels.find((option) => option === level) ?? "mid",
    minutes: interviewLengths.find((option) => String(option) === minutes) ?? 45,
  };
}

export function persistPreferences({ level, minutes }: SetupPreferences): void {
  writeStoredText(key, `${level} ${minutes}`);
}

/** Returns the question's supported level that's closest to the requested level. */
export function nearestLevel(requested: Level, supported: readonly Level[]): Level {
  const distance = (level: Level) => Math.abs(levels.indexOf(level) - levels.indexOf(requested));
  return minBy(supported, distance) ?? requested;
}
