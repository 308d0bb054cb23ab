import type { Design } from "#src/core/design/document.ts";
import { limits } from "#src/core/design/limits.ts";
import type { Recording } from "../recording/recording.ts";
import { eventsOf, type InterviewEventData } from "../round/events.ts";
import type { Round } from "../round/interview-round.ts";
import { describeEstimate, knownNumbers } from "./assess-estimates.ts";
import { assessNotes } from "./assess-scope.ts";
import { readEstimates } from "./read-estimates.ts";

/** Returns the feedback on the notes that hasn't been given yet, and records each estimate whose answer it shows. */
export function reviewNotes(recording: Recording, round: Round, design: Design): InterviewEventData[] {
  const messages = eventsOf(recording.events, "message");
  const isNew = (sentence: string): boolean => !messages.some(({ text }) => text.includes(sentence));
  const say = (...sentences: readonly string[]): InterviewEventData[] => {
    const text = sentences.filter(isNew).join("\n").slice(0, limits.textFieldLength);
    return text === "" ? [] : [{ type: "message", text, isAutomatic: true }];
  };
  const values = readEstimates(design, recording.question.numbers);
  const estimates = knownNumbers(recording.question).flatMap((expected): InterviewEventData[] => {
    const { id, asks } = expected;
    const value = values.get(id);
    if (value === undefined || round.numbers.has(id)) return [];
    if (value === null) return say(`I can't read “${asks}”. End the line with a result, such as = 35k.`);
    return [{ type: "number", number: id, value }, ...say(`${asks}: ${describeEstimate(value, expected)}`)];
  });
  const remarks = assessNotes(recording, design).filter(({ id, isMet }) => id !== "api writes" || !isMet);
  return [...estimates, ...say(...remarks.map(({ evidence }) => evidence))];
}
