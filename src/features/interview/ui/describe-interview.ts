import { joinNonEmpty } from "#src/core/util/collections.ts";
import type { Recording } from "#src/features/interview/model/recording/recording.ts";
import { minuteOf } from "#src/features/interview/model/round/phases.ts";
import { formatRelativeDay, formatTimeOfDay } from "#src/features/versions/state/format-timestamp.ts";

export const candidateName = ({ people }: Pick<Recording, "people">): string =>
  people.find(({ role }) => role === "candidate")?.name ?? "";

/** Returns a summary such as "Noor · Today, 14:31 · 38 min". */
export function describeInterview(recording: Recording, elapsedMs: number): string {
  const atMs = Date.parse(recording.startedAt);
  const when = `${formatRelativeDay(atMs, Date.now())}, ${formatTimeOfDay(atMs)}`;
  // An imported recording has no stored duration.
  const duration = elapsedMs > 0 && `${minuteOf(elapsedMs) || "<1"} min`;
  return joinNonEmpty([candidateName(recording), when, duration], " · ");
}
