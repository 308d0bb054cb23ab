// The questions, events, and recordings that any release wrote. The other files in this folder convert them.

import * as v from "valibot";
import { isPlainRecord } from "#src/core/design/json-value.ts";
import {
  canvasIds,
  choice,
  flag,
  idSchema,
  integerIn,
  label,
  listOf,
  longText,
  type Parsed,
  recordOf,
} from "#src/core/design/schema-builders.ts";
import { dimensions, phases } from "../questions/question.ts";
import { questionSchema } from "../questions/question-schema.ts";
import { maxItems, optional, parts } from "../questions/test-schema.ts";
import { recordingSchema } from "../recording/recording-schema.ts";
import { eventFields, eventSchemaOf, followUpSchema, maxInterviewEvents } from "../round/event-schema.ts";

/** A kind of data, such as "links", that must get from the journeys that produce it to those that need it. */
const dataFlow = recordOf({
  id: idSchema,
  name: label,
  /** Empty if the data comes from outside the question's journeys. */
  producedBy: listOf(idSchema, maxItems),
  neededBy: listOf(idSchema, maxItems),
  role: optional(idSchema),
  via: optional(parts),
  /** True if the data needs no durable copy. */
  isTransient: optional(flag),
});

export const storedQuestionSchema = recordOf({
  ...questionSchema.pipe[1].entries,
  /** Used only if `entities` is absent. */
  data: optional(listOf(dataFlow, maxItems)),
});

/** Null means "not observed." */
const score = v.nullable(v.picklist([1, 2, 3, 4], "1, 2, 3, 4, or null"));

const storedEventSchema = eventSchemaOf({
  ...eventFields,
  phase: { phase: choice(phases) },
  asked: {
    ...eventFields.asked,
    asked: recordOf({ ...followUpSchema.pipe[1].entries, explained: optional(listOf(longText, maxItems)) }),
  },
  /** The answer to a question was shown. */
  revealed: { asked: longText },
  /** A remote candidate's clarifying question. */
  inquiry: { text: longText },
  /** Replaces the text of a form field. `step` is a phase, or the result of `deepDiveStep`. */
  entry: { step: label, id: label, text: longText },
  /** The step's form is final. */
  locked: { step: label },
  "deep-dive-started": { id: idSchema, title: label, prompt: longText, curveball: optional(idSchema) },
  /** The computed bottleneck of the final design. */
  bottleneck: { nodes: canvasIds, isCertain: flag, text: longText },
  /** A person's score, which replaces their earlier one. `proposed` is the computed suggestion. */
  mark: { dimension: choice(dimensions), step: score, proposed: score, words: longText, isPrivate: flag },
  /** An interviewer submitted their final scores. */
  "hand-in": { name: label, recommendation: longText, isPrivate: flag },
});

export const storedEventsSchema = listOf(storedEventSchema, maxInterviewEvents);

const currentFields = recordingSchema.pipe[1].entries;
const step = recordOf({ phase: choice(phases), minutes: integerIn({ least: 1, most: 60 }) });

export const storedRecordingSchema = recordOf({
  format: v.literal("plimsoll-interview", 'the string "plimsoll-interview"'),
  version: v.picklist([1, 2], "the number 1 or 2 (later versions require a newer Plimsoll release)"),
  ...currentFields,
  question: storedQuestionSchema,
  plan: optional(currentFields.plan),
  /** The planned minutes. There are more or fewer than three if each step had a form. */
  steps: optional(listOf(step, phases.length)),
  defersAnswers: optional(flag),
  /** The design file reader validates it. */
  start: v.custom<object>(isPlainRecord, "a design"),
  events: storedEventsSchema,
});

export type DataFlow = Parsed<typeof dataFlow>;
export type StoredQuestion = Parsed<typeof storedQuestionSchema>;
export type StoredEvent = Parsed<typeof storedEventSchema>;
export type StoredRecording = Parsed<typeof storedRecordingSchema>;
