import { keyBy } from "#src/core/util/collections.ts";
import { candidate, eventKey } from "../recording/recording.ts";
import type { InterviewEvent } from "../round/events.ts";
import { isLevelItem } from "./given-level.ts";

/** An event replaces the earlier ones with the same subject. */
function subjectOf(event: InterviewEvent): string {
  if (event.type === "note") return `${event.by} note ${event.id}`;
  if (event.type !== "checked" || event.by === candidate) return eventKey(event);
  return `${event.by} rating ${isLevelItem(event.item) ? "level" : event.item}`;
}

/** Removes the notes, feedback, ratings, and levels that their author later changed or deleted. No result changes. */
export function withoutReplacedEvents(events: readonly InterviewEvent[]): readonly InterviewEvent[] {
  const latest = new Set(keyBy(events, subjectOf).values());
  return events.filter((event) => latest.has(event));
}
