import * as v from "valibot";
import { isPlainRecord } from "#src/core/design/json-value.ts";
import { choice, flag, idSchema, integerIn, label, listOf, recordOf } from "#src/core/design/schema-builders.ts";
import { isSafeFileId } from "#src/features/backup/model/backup-format.ts";
import { levels, phases } from "../questions/question.ts";
import { questionSchema } from "../questions/question-schema.ts";
import { eventsSchema, maxInterviewEvents } from "../round/event-schema.ts";
import { interviewLengths, type Step } from "../round/phases.ts";

const optional = v.exactOptional;

const promptCount = integerIn({ least: 0, most: 50 });

const isDate = (value: unknown) =>
  typeof value === "string" && /^\d{4}-\d\d-\d\dT/.test(value) && Number.isFinite(Date.parse(value));

function isInOrder(steps: Step[]): boolean {
  const indexes = steps.map(({ phase }) => phases.indexOf(phase));
  return steps.length > 0 && indexes.every((index, position) => index > (indexes[position - 1] ?? -1));
}

/** Validates structure only. The design file reader validates `start`, and replaying the events validates the edits. */
export const recordingSchema = recordOf({
  format: v.literal("plimsoll-interview", 'the string "plimsoll-interview"'),
  version: v.picklist([1, 2], "the number 1 or 2 (later versions require a newer Plimsoll release)"),
  id: v.custom<string>(
    (id) => typeof id === "string" && isSafeFileId(id),
    "up to 64 letters, digits, hyphens, and underscores",
  ),
  question: questionSchema,
  level: choice(levels),
  minutes: v.picklist(interviewLengths, "30, 45, or 60"),
  /** Missing in version 1 recordings, so read it with `stepsOf`. */
  steps: optional(
    v.pipe(
      listOf(recordOf({ phase: choice(phases), minutes: integerIn({ least: 1, most: 60 }) }), phases.length),
      v.check(isInOrder, "at least one step, in order and without repeats"),
    ),
  ),
  /** True if model answers and checklists wait for the review, instead of following each step. */
  defersAnswers: optional(flag),
  /** The curveball IDs of each earlier attempt at this question. */
  seenCurveballs: optional(listOf(idSchema, maxInterviewEvents)),
  /** The checksum of each question in those attempts. Older recordings lack it, and keep the authored order. */
  seenQuestions: optional(listOf(label, maxInterviewEvents)),
  /** How many topics and failures a solo interview asks, and the IDs of the topics to start with. */
  plan: optional(
    recordOf({ topics: promptCount, failures: promptCount, missedTopics: listOf(idSchema, maxInterviewEvents) }),
  ),
  /** For display. It's the only wall-clock time in a recording. */
  startedAt: v.custom<string>(isDate, 'a timestamp such as "2026-12-22T10:00:00Z"'),
  /** The participants who were present at the start. */
  people: listOf(recordOf({ id: idSchema, name: label, role: choice(["candidate", "interviewer"]) }), 100),
  start: v.custom<unknown>(isPlainRecord, "a design"),
  events: eventsSchema,
});
