import { validateEventLog } from "../reading/read-recording.ts";
import { candidate, eventKey, mergeEventLogs, type Recording } from "../recording/recording.ts";
import { designAfter } from "../recording/replay.ts";
import { maxInterviewEvents } from "../round/event-schema.ts";
import type { InterviewEvent } from "../round/events.ts";

/**
 * Returns the received events that the recording lacks, or null if they would make it invalid. Candidate events must be
 * contiguous because each edit builds on the previous one. Dropped events are resent later.
 */
export function newEvents(recording: Recording, received: readonly InterviewEvent[]): readonly InterviewEvent[] | null {
  const known = new Set(recording.events.map(eventKey));
  let lastCandidateSeq = recording.events.findLast(({ by }) => by === candidate)?.seq ?? 0;
  const fresh = mergeEventLogs(received).filter((event) => {
    if (event.by !== candidate) return !known.has(eventKey(event));
    if (event.seq !== lastCandidateSeq + 1) return false;
    lastCandidateSeq = event.seq;
    return true;
  });
  if (fresh.length === 0) return fresh;
  const all = mergeEventLogs(recording.events, fresh);
  const isValid =
    all.length <= maxInterviewEvents &&
    hasIncreasingSeq(all) &&
    validateEventLog(designAfter(recording.start, recording.events), fresh).length === 0;
  return isValid ? fresh : null;
}

function hasIncreasingSeq(events: readonly InterviewEvent[]): boolean {
  const last = new Map<string, number>();
  return events.every(({ by, seq }) => seq > (last.get(by) ?? 0) && last.set(by, seq));
}
