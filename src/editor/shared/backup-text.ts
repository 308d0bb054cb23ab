import { formatNameList } from "#src/core/component-api/rules/rule-helpers.ts";
import { newerReleaseHint } from "#src/core/design/file/newer-release.ts";
import type { ReadableDesign } from "#src/core/design/file/stored-design.ts";
import { formatLocalDate } from "#src/core/util/format-local-date.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import type { MergeCounts } from "#src/editor/session/merge-counts.ts";

/** Returns a file name such as "Plimsoll 2026-12-22.plimsoll-backup.zip". */
export function backupName(at: Date): string {
  return `Plimsoll ${formatLocalDate(at.getTime())}.plimsoll-backup.zip`;
}

/** Returns null if the backup is complete. */
export function describeOmittedItems({ skippedNames, skippedVersions }: BackupSummary): string | null {
  const versions = skippedVersions === 0 ? [] : [formatQuantity(skippedVersions, "earlier version")];
  const omitted = [...skippedNames.map((name) => `"${name}"`), ...versions];
  if (omitted.length === 0) return null;
  const advice = skippedNames.length === 0 ? "" : " Download the missing items separately.";
  return `The backup is too large to include ${formatNameList(omitted)}.${advice}`;
}

/** Returns a phrase such as "3 designs, 1 interview, and 2 goals", without the counts that are 0. */
function listCounts(designs: string | null, countsByNoun: Readonly<Record<string, number>>): string {
  const others = Object.entries(countsByNoun).map(([noun, count]) =>
    count === 0 ? null : formatQuantity(count, noun),
  );
  const phrases = [designs, ...others].filter((phrase) => phrase !== null);
  return phrases.length === 0 ? "nothing" : formatNameList(phrases);
}

interface BackupSummary {
  readonly designs: number;
  readonly interviews: number;
  readonly goals: number;
  readonly skippedNames: readonly string[];
  readonly skippedVersions: number;
}

export function describeBackup(summary: BackupSummary): string {
  const { designs, interviews, goals } = summary;
  const contents = listCounts(formatQuantity(designs, "design"), { interview: interviews, goal: goals });
  const omitted = describeOmittedItems(summary);
  return `Saved a backup of ${contents}.${omitted === null ? "" : ` ${omitted}`}`;
}

const dateTimeFormat = new Intl.DateTimeFormat(undefined, { dateStyle: "medium", timeStyle: "short" });

/** Returns text such as "8 components, 9 connections, saved Dec 22, 2026, 2:31 PM". */
export function describeSavedDesign({
  nodeCount,
  edgeCount,
  savedAtMs,
}: Pick<ReadableDesign, "nodeCount" | "edgeCount" | "savedAtMs">): string {
  const time = savedAtMs === null ? "" : `, saved ${dateTimeFormat.format(savedAtMs)}`;
  return `${formatQuantity(nodeCount, "component")}, ${formatQuantity(edgeCount, "connection")}${time}`;
}

interface UnreadableItem {
  readonly name: string;
  readonly mayBeNewer: boolean;
}

export interface RestoreSummary {
  readonly added: number;
  readonly trashed: number;
  /** The number of designs that already existed and gained nothing. */
  readonly existing: number;
  /** The number of existing designs that are in the trash here, but not in the backup. */
  readonly existingInTrash: number;
  readonly interviews: number;
  readonly goals: number;
  /** The number of goals that weren't added, because of the limit on a design's goals. */
  readonly rejectedGoals: number;
  readonly merged: MergeCounts;
  /** The names of the designs in the trash that gained something. */
  readonly mergedInTrash: readonly string[];
  readonly rescued: readonly (UnreadableItem & { readonly savedAtMs: number | null })[];
  readonly unreadable: readonly UnreadableItem[];
  /** The titles of unfinished interviews that have no design to resume on. */
  readonly unresumable: readonly string[];
}

/** Describes the result of a restore, such as "Added 7 designs and 21 versions, skipped 2 designs that already existed." */
export function describeRestore(summary: RestoreSummary): string {
  const { rescued, unreadable, unresumable } = summary;
  const recoveredText = rescued.map(({ name, savedAtMs, mayBeNewer }) => {
    const when =
      savedAtMs === null ? "from an earlier version" : `from the version saved on ${dateTimeFormat.format(savedAtMs)}`;
    return ` "${name}" ${mayBeNewer ? "can't be read" : "is corrupted"} and was restored ${when}.`;
  });
  const unreadableNames = unreadable.map(({ name }) => name);
  const unreadableText = unreadable.length === 0 ? "" : ` Couldn't read ${formatQuotedNames(unreadableNames)}.`;
  const isNewer = [...rescued, ...unreadable].some(({ mayBeNewer }) => mayBeNewer);
  const hint = isNewer ? ` This release can't read all of the backup. ${newerReleaseHint}` : "";
  const unresumableText =
    unresumable.length === 0 ? "" : ` You can review ${formatQuotedNames(unresumable)}, but can't resume here.`;
  const problems = `${describeRejectedItems(summary)}${recoveredText.join("")}${unreadableText}${hint}`;
  return `${describeAddedItems(summary)}${problems}${unresumableText}`;
}

function describeAddedItems(summary: RestoreSummary): string {
  const { added, trashed, existing, existingInTrash, interviews, goals, merged, mergedInTrash } = summary;
  const inTrash = (count: number) => (count === 0 ? "" : ` (${count} in the trash)`);
  const designs = added === 0 ? null : formatQuantity(added, "design") + inTrash(trashed);
  const items = listCounts(designs, {
    version: merged.versions,
    "version name": merged.names,
    image: merged.images,
    interview: interviews,
    goal: goals,
  });
  const skipped = formatQuantity(existing, "design");
  const skippedText = existing === 0 ? "" : `, skipped ${skipped} that already existed${inTrash(existingInTrash)}`;
  const verb = mergedInTrash.length === 1 ? "is" : "are";
  const trashText = mergedInTrash.length === 0 ? "" : ` ${formatQuotedNames(mergedInTrash)} ${verb} in the trash.`;
  return `Added ${items}${skippedText}.${trashText}`;
}

function describeRejectedItems({ merged, rejectedGoals }: RestoreSummary): string {
  if (merged.rejectedNames + rejectedGoals === 0) return "";
  const items = listCounts(null, { "version name": merged.rejectedNames, goal: rejectedGoals });
  return ` Couldn't add ${items}, because a design has reached its limit. Remove some, and import the backup again.`;
}

function formatQuotedNames(names: readonly string[]): string {
  return formatNameList(names.map((name) => `"${name}"`));
}
