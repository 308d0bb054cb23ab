interface ChosenFile {
  readonly name: string;
  /** The name of an earlier backup in the same folder that the user can import. */
  readonly earlierName?: string | undefined;
}

/** The UI state of the file that receives automatic backups. */
export type BackupFileState =
  /** The browser doesn't support writing to a user-selected folder. */
  | { readonly state: "impossible" }
  | { readonly state: "none" }
  /** `warning` describes the content that didn't fit. */
  | (ChosenFile & { readonly state: "kept"; readonly warning: string | null })
  /** The user must grant write permission again. */
  | { readonly state: "forbidden"; readonly name: string }
  | (ChosenFile & { readonly state: "failed"; readonly message: string })
  /** Backups are paused, because replacing the file could lose data and there is no folder for a new one. */
  | { readonly state: "held"; readonly name: string };

export interface BackupFileControls {
  /** Asks the user for a folder, and starts a new backup file in it. */
  choose(): Promise<void>;
  /** Requests write permission again if needed, and updates the backup. */
  resume(): Promise<void>;
  /** Stops offering the earlier backup, without changing that file. */
  dismissEarlier(): Promise<void>;
  /** Stops automatic backups without changing the file. */
  stop(): Promise<void>;
}
