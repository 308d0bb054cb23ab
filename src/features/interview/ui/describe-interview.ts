import { joinNonEmpty } from "#src/core/util/collections.ts";
import type { Recording } from "#src/features/interview/model/recording/recording.ts";
import { formatRelativeDay, formatTimeOfDay } from "#src/features/versions/state/format-timestamp.ts";

export const candidateName = ({ people }: Pick<Recording, "people">): string =>
  people.find(({ role }) => role === "candidate")?.name ?? "";

/** Returns a summary such as "Noor · Today, 14:31 · 45 min". */
export function describeInterview(recording: Recording): string {
  const atMs = Date.parse(recording.startedAt);
  const when = `${formatRelativeDay(atMs, Date.now())}, ${formatTimeOfDay(atMs)}`;
  return joinNonEmpty([candidateName(recording), when, `${recording.minutes} min`], " · ");
}
