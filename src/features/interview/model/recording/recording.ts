import type { Design } from "#src/core/design/document.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { withoutImages } from "#src/core/design/images.ts";
import { isPlainRecord } from "#src/core/design/json-value.ts";
import type { Parsed } from "#src/core/design/schema-builders.ts";
import { checksum } from "#src/core/util/checksum.ts";
import { keyBy } from "#src/core/util/collections.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import { buildRecordingText } from "#src/features/backup/model/recording-text.ts";
import { hasOwnJourneys, type Question } from "../questions/question.ts";
import { specToDesign } from "../questions/spec-to-design.ts";
import { type InterviewEvent, isPrivate } from "../round/events.ts";
import type { recordingSchema } from "./recording-schema.ts";
import { lastDesign } from "./replay.ts";

/** The candidate's participant ID. All other participants are interviewers. */
export const candidate = "candidate";

/** An interview, stored as an initial design and an append-only event log. */
export interface Recording extends Omit<Parsed<typeof recordingSchema>, "question"> {
  /** The full question is embedded so that the recording stays readable if the question bank changes. */
  readonly question: Question;
  readonly start: Design;
  readonly events: readonly InterviewEvent[];
}

/**
 * Returns a design with the question's actual rates and SLOs. For a repair question, that's the initial design. If the
 * candidate defines the journeys, it's their own design: `current`, or else the last recorded one.
 */
export function specOf(recording: Recording, current?: Design): Design {
  const { question, start } = recording;
  const { board, title } = question;
  if (hasOwnJourneys(question)) return withoutImages(current ?? lastDesign(recording));
  return "template" in board ? start : specToDesign(board, title);
}

export const eventKey = ({ by, seq }: InterviewEvent): string => `${by} ${seq}`;

/** Merges event logs. The result doesn't depend on the order or duplication of events. */
export function mergeEventLogs(...logs: readonly (readonly InterviewEvent[])[]): readonly InterviewEvent[] {
  const unique = keyBy(logs.flat(), eventKey);
  return [...unique.values()].sort(
    (a, b) => a.atMs - b.atMs || Number(a.by > b.by) - Number(a.by < b.by) || a.seq - b.seq,
  );
}

/** Returns true if both recordings are of the same interview and have no conflicting events. */
export function canMergeRecordings(a: Recording, b: Recording): boolean {
  const known = keyBy(a.events, eventKey);
  return (
    a.startedAt === b.startedAt &&
    sameJson(a.question, b.question) &&
    b.events.every((event) => sameJson(known.get(eventKey(event)) ?? event, event))
  );
}

/** Serializes with sorted keys so that equal values produce identical text. */
function stableStringify(value: unknown): string {
  return JSON.stringify(value, (_, item) =>
    isPlainRecord(item) ? Object.fromEntries(Object.entries(item).sort(([a], [b]) => (a < b ? -1 : 1))) : item,
  );
}

export const questionChecksum = (question: Question): string => checksum(stableStringify(question));

/** Serializes everything except the events as one JSON object. */
export function printRecordingHeader({ events: _, start, ...head }: Recording): string {
  const rest = stableStringify({ ...head, start: JSON.parse(printDesignFile(start)) });
  return `{"format":"plimsoll-interview","version":2,${rest.slice(1)}`;
}

export function printRecording(recording: Recording): string {
  return buildRecordingText(printRecordingHeader(recording), recording.events.map(stableStringify));
}

/** Removes the events that only interviewers may see, leaving no blank entries behind. */
export function removePrivateEvents(recording: Recording): Recording {
  return { ...recording, events: recording.events.filter((event) => !isPrivate(event)) };
}
