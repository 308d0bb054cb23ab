import type { Problem } from "#src/core/design/document.ts";
import type { ReadableDesign } from "#src/core/design/file/stored-design.ts";

/** Messages from the backup writer worker. Any request starts the worker. */
export type BackupWriterMessage =
  | { readonly type: "progress"; readonly done: number; readonly total: number }
  | { readonly type: "written"; readonly backup: WrittenBackup }
  | { readonly type: "failed"; readonly message: string };

export interface WrittenBackup {
  readonly file: Blob;
  readonly designs: number;
  readonly interviews: number;
  /** Names of the designs that didn't fit in the backup. */
  readonly skippedNames: readonly string[];
  readonly skippedVersions: number;
}

/**
 * Requests to the backup reader worker: `open`, then one `next` per design, so only one design is in transit at a time.
 */
export type BackupReaderRequest = { readonly type: "open"; readonly file: Blob } | { readonly type: "next" };

/** `Recording` is a type parameter to avoid a circular import: the interview feature imports the backup feature. */
export type BackupReaderMessage<Recording> =
  | { readonly type: "opened"; readonly count: number }
  | { readonly type: "refused"; readonly problems: readonly Problem[] }
  | { readonly type: "design"; readonly design: ReadableDesign }
  | { readonly type: "interview"; readonly recording: Recording; readonly me: string }
  | { readonly type: "broken"; readonly name: string };
