import type { Problem } from "#src/core/design/document.ts";
import type { ReadableDesign } from "#src/core/design/file/stored-design.ts";
import type { InterviewRow } from "#src/features/backup/model/backup-format.ts";

export interface BackupWriterRequest {
  /** The goals by design ID. The page passes them because a worker can't read `localStorage`. */
  readonly goals: ReadonlyMap<string, readonly unknown[]>;
}

export type BackupWriterMessage =
  | { readonly type: "progress"; readonly done: number; readonly total: number }
  | { readonly type: "written"; readonly backup: WrittenBackup }
  | { readonly type: "failed"; readonly message: string };

export interface WrittenBackup {
  readonly file: Blob;
  readonly designs: number;
  readonly interviews: number;
  readonly goals: number;
  /** Names of the designs that didn't fit in the backup. */
  readonly skippedNames: readonly string[];
  readonly skippedVersions: number;
}

/**
 * Requests to the backup reader worker: `open`, then one `next` per design, so only one design is in transit at a time.
 */
export type BackupReaderRequest = { readonly type: "open"; readonly file: Blob } | { readonly type: "next" };

/** `Recording` is a type parameter to avoid a circular import: the interview feature imports the backup feature. */
export type BackupItem<Recording> =
  | { readonly type: "design"; readonly design: ReadableDesign; readonly goalsJson: string }
  | ({ readonly type: "interview"; readonly recording: Recording } & Pick<InterviewRow, "me" | "running">)
  | { readonly type: "broken"; readonly name: string; readonly mayBeNewer: boolean };

export type BackupReaderMessage<Recording> =
  | { readonly type: "opened"; readonly count: number }
  | { readonly type: "refused"; readonly problems: readonly Problem[] }
  | BackupItem<Recording>;
