import { keyBy } from "#src/core/util/collections.ts";
import { type EventOf, eventsOf, type InterviewEvent } from "./events.ts";

/** The `item` of a message that names a feature, and of one whose text is the ID of a feature's journey. */
export const featureItem = "features";
export const featureJourneyItem = "feature journeys";

export const estimateItem = (id: string): string => `number ${id}`;

/** A labeled message is an answer that can be revised, so only its last revision counts. */
export function withoutRevisedMessages(events: readonly InterviewEvent[]): readonly InterviewEvent[] {
  const labeled = eventsOf(events, "message").filter(({ label }) => label !== undefined);
  const latest = new Set(keyBy(labeled, ({ item, label }) => `${item}/${label}`).values());
  return events.filter((event) => event.type !== "message" || event.label === undefined || latest.has(event));
}

export function messagesAbout(events: readonly InterviewEvent[], item: string): readonly EventOf<"message">[] {
  return eventsOf(withoutRevisedMessages(events), "message").filter((message) => message.item === item);
}

/** Returns what the candidate said about an item. */
export function answersTo(events: readonly InterviewEvent[], item: string): readonly string[] {
  return messagesAbout(events, item).flatMap(({ text, isAutomatic }) => (isAutomatic ? [] : text.trim()));
}
