import * as v from "valibot";
import { choice, flag, idSchema, integerIn, label, listOf, recordOf } from "#src/core/design/schema-builders.ts";
import { isSafeFileId } from "#src/features/backup/model/backup-format.ts";
import { levels } from "../questions/question.ts";
import { questionSchema } from "../questions/question-schema.ts";
import { maxInterviewEvents } from "../round/event-schema.ts";
import { interviewLengths } from "../round/phases.ts";

const optional = v.exactOptional;

const promptCount = integerIn({ least: 0, most: 50 });

const isDate = (value: unknown) =>
  typeof value === "string" && /^\d{4}-\d\d-\d\dT/.test(value) && Number.isFinite(Date.parse(value));

/** The keys of a recording other than its format, its initial design, and its events. */
export const recordingSchema = recordOf({
  id: v.custom<string>(
    (id) => typeof id === "string" && isSafeFileId(id),
    "up to 64 letters, digits, hyphens, and underscores",
  ),
  question: questionSchema,
  level: choice(levels),
  minutes: v.picklist(interviewLengths, "30, 45, or 60"),
  /** The curveball IDs of each earlier attempt at this question. */
  seenCurveballs: optional(listOf(idSchema, maxInterviewEvents)),
  /** The checksum of each question in those attempts. */
  seenQuestions: optional(listOf(label, maxInterviewEvents)),
  /** How many topics and failures a solo interview asks, and the IDs of the topics to start with. */
  plan: recordOf({ topics: promptCount, failures: promptCount, missedTopics: listOf(idSchema, maxInterviewEvents) }),
  /** True if guessed routes count as confirmed. */
  assumesRoutes: optional(flag),
  /** True if an estimate counts even if its answer was already visible. */
  scoresVisibleEstimates: optional(flag),
  /** True if a missing estimate is a miss, rather than skipped. */
  requiresEstimates: optional(flag),
  /** True if the initial design has no scope notes, and a solo candidate gets them in Scope. */
  addsNotes: optional(flag),
  /** For display. It's the only wall-clock time in a recording. */
  startedAt: v.custom<string>(isDate, 'a timestamp such as "2026-12-22T10:00:00Z"'),
  /** The participants who were present at the start. */
  people: listOf(recordOf({ id: idSchema, name: label, role: choice(["candidate", "interviewer"]) }), 100),
});
