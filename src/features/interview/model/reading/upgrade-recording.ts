import type { Design } from "#src/core/design/document.ts";
import { currentVersion } from "#src/core/design/file/format-version.ts";
import { readVersion } from "#src/core/design/file/read-version.ts";
import type { KindDirectory } from "#src/core/design/kind-directory.ts";
import type { Recording } from "../recording/recording.ts";
import { mainPhases } from "../round/phases.ts";
import type { StoredRecording } from "./stored-schemas.ts";
import { upgradeEvent } from "./upgrade-event.ts";
import { upgradeQuestion } from "./upgrade-question.ts";

type StoredHeader = Omit<StoredRecording, "events">;

/** Converts a recording of any release. `start` is what the design file reader made of its initial design. */
export function upgradeRecording(stored: StoredRecording, start: Design, kinds: KindDirectory): Recording {
  const { format: _format, version: _version, steps: _steps, defersAnswers: _defers, ...header } = stored;
  const question = upgradeQuestion(stored.question, kinds);
  const context = { version: designVersionOf(stored), kinds, numbers: question.numbers };
  return {
    ...header,
    ...rulesOf(stored),
    // The script of the release that made the recording decides its totals.
    plan: stored.plan ?? { topics: stored.seenQuestions === undefined ? 3 : 2, failures: 3, missedTopics: [] },
    question,
    start,
    events: stored.events.map((event) => upgradeEvent(event, context)),
  };
}

/** Returns true if new edits can't be added to the stored ones, because those are in an earlier design format. */
export const hasOutdatedEdits = (header: StoredHeader): boolean => designVersionOf(header) < currentVersion;

/** The edits are in the same format as the initial design. */
function designVersionOf({ start }: StoredHeader): number {
  const read = readVersion(start);
  return read.ok ? read.value.version : currentVersion;
}

/** Returns the rules in which the interview differed from a new one. */
function rulesOf({ version, steps = [] }: StoredHeader): Partial<Recording> {
  if (version === 1) return { assumesRoutes: true, scoresVisibleEstimates: true, requiresEstimates: true };
  const hadForms = steps.length > 0 && steps.length !== mainPhases.length;
  return hadForms ? { requiresEstimates: true, addsNotes: true } : {};
}
