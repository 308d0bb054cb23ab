import type { eventFields, promptEventFields, Variant } from "./event-schema.ts";

export type PromptEventData = Variant<typeof promptEventFields>;
export type InterviewEventData = Variant<typeof eventFields>;

/** A guiding question (1), the concept (2), or the solution (3). */
export type HintLevel = EventOf<"hint">["level"];
/** `atMs` is the time since the start, excluding pauses. `seq` is a per-participant sequence number. */
export type InterviewEvent = { readonly atMs: number; readonly by: string; readonly seq: number } & InterviewEventData;

export type EventOf<Type extends InterviewEventData["type"]> = Extract<InterviewEvent, { readonly type: Type }>;

export function eventsOf<Type extends InterviewEventData["type"]>(
  events: readonly InterviewEvent[],
  type: Type,
): readonly EventOf<Type>[] {
  return events.filter((event): event is EventOf<Type> => event.type === type);
}

/** Returns true if the event stays in its author's browser, unless they export it. */
export const isPrivate = (event: InterviewEvent): boolean => "isPrivate" in event && event.isPrivate;
