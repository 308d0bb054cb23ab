import { createStore, type StoreApi } from "zustand/vanilla";
import type { BackupFileState } from "./backup-file.ts";
import type { BackupTimestamps } from "./backup-reminder.ts";

/** Unsaved edits that were found only after a newer save of their design, so they're recovered as a separate design. */
export interface RecoveredEdits {
  /** ID and name of the original design. */
  readonly id: string;
  readonly name: string;
  /** Name of the new design that has the edits, or null if storage rejected it. */
  readonly savedAs: string | null;
}

/** A design whose first save failed, so it has only a temporary ID. */
export interface UnsavedDesign {
  readonly id: string;
  readonly name: string;
}

export interface StorageHealth {
  readonly connection: "open" | "blocked" | "newer-version" | "unavailable";
  readonly message: string | null;
  /** Designs that were saved in this browser but are now missing. */
  readonly missingDesigns: readonly { readonly id: string; readonly name: string; readonly savedAtMs: number }[];
  /** Designs that were restored from a local backup after the browser lost them or their latest edits. */
  readonly restored: readonly { readonly id: string; readonly name: string }[];
  readonly recovered: readonly RecoveredEdits[];
  readonly unsavedDesigns: readonly UnsavedDesign[];
  /** Whether the browser granted persistent storage, which prevents eviction when disk space is low. */
  readonly persistence: "unknown" | "promised" | "not-promised";
  /** Opens the browser's prompt for persistent storage. Null if the browser decides without a prompt, or has an answer. */
  readonly promptForPersistence: (() => void) | null;
  /** True if the browser deletes a site's data after seven days of browser use without a visit to the site. */
  readonly evictsInactiveSites: boolean;
  readonly backup: BackupTimestamps;
  readonly backupFile: BackupFileState;
}

export function createStorageHealth(): StoreApi<StorageHealth> {
  return createStore<StorageHealth>(() => ({
    connection: "open",
    message: null,
    missingDesigns: [],
    restored: [],
    recovered: [],
    unsavedDesigns: [],
    persistence: "unknown",
    promptForPersistence: null,
    evictsInactiveSites: false,
    backup: { savedAtMs: null, putOffUntilMs: null },
    backupFile: { state: "impossible" },
  }));
}
