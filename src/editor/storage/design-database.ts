import type { ImageDataByRef } from "#src/core/design/file/image-refs.ts";
import type { DesignStorage, StorageResult } from "#src/editor/session/ports.ts";
import type { DesignRecord } from "./database.ts";

/** Design storage in IndexedDB, with the additional operations needed to restore lost data from local backups. */
export interface DesignDatabase extends DesignStorage {
  /** Returns the IDs of all design records. */
  ids(): Promise<StorageResult<ReadonlySet<string>>>;
  /**
   * Restores a lost record, unless the database has the same or a later revision. Returns true if the record was
   * written.
   */
  restoreRecord(record: DesignRecord, editing: string | null, images: ImageDataByRef): Promise<StorageResult<boolean>>;
  /** Returns the editing state saved with this revision, or null if it's missing or unreadable. */
  editingStateAt(id: string, revision: number): Promise<string | null>;
  /** Returns all of a design's images, including those that only its undo steps and versions use. */
  loadImages(id: string): Promise<ImageDataByRef>;
}
