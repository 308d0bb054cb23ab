import { formatNameList, formatQuantity } from "#src/core/findings/rules/rule-helpers.ts";

/** Returns a file name such as "Plimsoll 2026-12-22.plimsoll-backup.zip". */
export function backupName(at: Date): string {
  const pad = (value: number) => String(value).padStart(2, "0");
  return `Plimsoll ${at.getFullYear()}-${pad(at.getMonth() + 1)}-${pad(at.getDate())}.plimsoll-backup.zip`;
}

export function describeOmittedItems(omitted: readonly string[]): string {
  return `The backup is too large to include ${formatQuotedNames(omitted)}. Download the missing items separately.`;
}

const andInterviews = (count: number): string => (count === 0 ? "" : ` and ${formatQuantity(count, "interview")}`);

interface BackupSummary {
  readonly designs: number;
  readonly interviews?: number;
  readonly skippedNames: readonly string[];
  readonly skippedVersions: number;
}

export function describeBackup({ designs, interviews = 0, skippedNames, skippedVersions }: BackupSummary): string {
  const versions = skippedVersions === 0 ? "" : `, without ${formatQuantity(skippedVersions, "earlier version")}`;
  const missing = skippedNames.length === 0 ? "" : ` ${describeOmittedItems(skippedNames)}`;
  return `Saved a backup of ${formatQuantity(designs, "design")}${andInterviews(interviews)}${versions}.${missing}`;
}

const dateTimeFormat = new Intl.DateTimeFormat(undefined, { dateStyle: "medium", timeStyle: "short" });

interface RestoreSummary {
  readonly added: number;
  readonly trashed: number;
  readonly existing: number;
  readonly interviews?: number;
  readonly rescued: readonly { readonly name: string; readonly savedAtMs: number | null }[];
  readonly unreadable: readonly string[];
}

/** Describes the result of a restore, such as "Added 7 designs, skipped 2 that already existed." */
export function describeRestore({
  added,
  trashed,
  existing,
  interviews = 0,
  rescued,
  unreadable,
}: RestoreSummary): string {
  const toTrash = trashed === 0 ? "" : ` (${trashed} in the trash)`;
  const addedPhrase =
    added + interviews === 0
      ? "Added nothing"
      : `Added ${formatQuantity(added, "design")}${toTrash}${andInterviews(interviews)}`;
  const skippedText = existing === 0 ? "" : `, skipped ${existing} that already existed`;
  const recoveredText = rescued.map(({ name, savedAtMs }) => {
    const when =
      savedAtMs === null ? "from an earlier version" : `from the version saved on ${dateTimeFormat.format(savedAtMs)}`;
    return ` "${name}" is corrupted and was restored ${when}.`;
  });
  const unreadableText = unreadable.length === 0 ? "" : ` Couldn't read ${formatQuotedNames(unreadable)}.`;
  return `${addedPhrase}${skippedText}.${recoveredText.join("")}${unreadableText}`;
}

function formatQuotedNames(names: readonly string[]): string {
  return formatNameList(names.map((name) => `"${name}"`));
}
