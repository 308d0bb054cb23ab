/** The UI state of the user-selected file that receives automatic backups. */
export type BackupFileState =
  /** The browser doesn't support writing to a user-selected file. */
  | { readonly state: "impossible" }
  | { readonly state: "none" }
  | { readonly state: "kept"; readonly name: string }
  /** The user must grant write permission again. */
  | { readonly state: "forbidden"; readonly name: string }
  | { readonly state: "failed"; readonly name: string; readonly message: string }
  /** Backups are paused, because the browser lost designs that the file might still contain. */
  | { readonly state: "held"; readonly name: string };

export interface BackupFileControls {
  choose(): Promise<void>;
  /** Requests write permission again if needed, and writes a backup. */
  resume(): Promise<void>;
  /** Stops automatic backups without changing the file. */
  stop(): Promise<void>;
}
