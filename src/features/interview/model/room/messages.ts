import * as v from "valibot";
import { kindDirectory } from "#library/catalog.ts";
import { checkValueLimits } from "#src/core/design/file/check-shape.ts";
import { currentVersion } from "#src/core/design/file/format-version.ts";
import type { Parsed } from "#src/core/design/schema-builders.ts";
import { idSchema, label, listOf } from "#src/core/design/schema-builders.ts";
import { validateQuestionSpec } from "../reading/read-question.ts";
import { storedEventsSchema, storedQuestionSchema } from "../reading/stored-schemas.ts";
import { upgradeEvent } from "../reading/upgrade-event.ts";
import { upgradeQuestion } from "../reading/upgrade-question.ts";
import { elapsedMsSchema, maxInterviewEvents } from "../round/event-schema.ts";
import type { InterviewEvent } from "../round/events.ts";
import { interviewLengths } from "../round/phases.ts";
import { receiptSchema } from "./receipt.ts";

/** A message doesn't state its design format, and has no question to label an event with. */
const eventContext = { version: currentVersion, kinds: kindDirectory, numbers: [] };

const eventsSchema = v.pipe(
  storedEventsSchema,
  v.transform((events): readonly InterviewEvent[] => events.map((event) => upgradeEvent(event, eventContext))),
);
const questionSchema = v.pipe(
  storedQuestionSchema,
  v.transform((question) => upgradeQuestion(question, kindDirectory)),
);

/** All participants communicate only with the host, the interviewer who opened the room. */
const messageSchema = v.variant("type", [
  // A guest requests the invitation details and then joins. `token` identifies the candidate's browser.
  v.object({ type: v.literal("knock") }),
  v.object({ type: v.literal("invitation"), name: label, minutes: v.picklist(interviewLengths) }),
  v.object({ type: v.literal("enter"), token: idSchema, name: label }),
  v.object({ type: v.literal("welcome"), file: v.string() }),
  v.object({ type: v.literal("taken") }),
  // On every connection, both peers list the events that they have and receive the missing ones.
  v.object({ type: v.literal("has"), token: idSchema, keys: listOf(v.string(), maxInterviewEvents) }),
  v.object({
    type: v.literal("news"),
    nowMs: elapsedMsSchema,
    events: eventsSchema,
    told: v.exactOptional(v.object({ question: questionSchema, isWhole: v.boolean() })),
  }),
  // The candidate confirms each update once it's saved. The host forwards that to the other interviewers.
  v.object({ type: v.literal("receipt"), receipt: receiptSchema }),
]);

export type InterviewMessage = Parsed<typeof messageSchema> | { readonly type: "unreadable" };

const maxValues = 2_000_000;

/** Validates a message with the same schemas as a recording file. */
export function readMessage(data: unknown): InterviewMessage {
  const parsed =
    checkValueLimits(data, maxValues) === null ? v.safeParse(messageSchema, data, { abortEarly: true }) : null;
  if (parsed?.success !== true) return { type: "unreadable" };
  const question = parsed.output.type === "news" ? parsed.output.told?.question : undefined;
  return question !== undefined && validateQuestionSpec(question).length > 0 ? { type: "unreadable" } : parsed.output;
}
