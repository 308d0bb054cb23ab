import * as v from "valibot";
import { flag, idSchema, integerIn, listOf, type Parsed, recordOf } from "#src/core/design/schema-builders.ts";
import { keyBy } from "#src/core/util/collections.ts";
import type { InterviewEvent } from "../round/events.ts";

const maxAuthors = 100;

export const receiptSchema = v.object({
  latest: listOf(recordOf({ by: idSchema, seq: integerIn({ least: 1 }) }), maxAuthors),
  hasFullQuestion: flag,
});

/** The candidate's confirmation of each author's latest event. Events arrive in order, so it covers earlier ones. */
export type Receipt = Parsed<typeof receiptSchema>;

export function createReceipt(events: readonly InterviewEvent[], hasFullQuestion: boolean): Receipt {
  const latest = [...keyBy(events, ({ by }) => by).values()].map(({ by, seq }) => ({ by, seq }));
  return { latest, hasFullQuestion };
}

export function confirmsEvent({ latest }: Receipt, event: InterviewEvent): boolean {
  return latest.some(({ by, seq }) => by === event.by && seq >= event.seq);
}
