import { isPrivate } from "../round/events.ts";
import type { Recording } from "./recording.ts";

/** Removes the events that only interviewers may see, leaving no blank entries behind. */
export function removePrivateEvents(recording: Recording): Recording {
  return { ...recording, events: recording.events.filter((event) => !isPrivate(event)) };
}
