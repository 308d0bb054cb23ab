import { Dexie, type EntityTable, type Table } from "dexie";
import { definedFields } from "#src/core/util/collections.ts";
import type { DesignSummary } from "#src/editor/session/ports.ts";
import { databaseName } from "./database-name.ts";
/**
 * Increment this on every schema change. Tabs with an older version then close their connection and prompt for a
 * reload.
 */
export const databaseVersion = 4;
/** The record format version. Records with a later version are listed but never overwritten. */
export const recordVersion = 1;

export interface DesignRecord extends DesignSummary {
  readonly recordVersion: number;
  /** The design file in export format, with image references instead of image data. */
  readonly text: string;
  readonly checksum: string;
}

export interface SnapshotRecord {
  readonly designId: string;
  readonly revision: number;
  readonly text: string;
  readonly length: number;
  readonly savedAtMs: number;
  /** Set if a backup import added this version to an existing design. */
  readonly isMerged?: true;
}

/** Version names are stored separately from snapshots, so that listing versions doesn't read any design text. */
interface VersionNameRecord {
  readonly designId: string;
  readonly revision: number;
  readonly name: string;
}

/** The undo history and uncommitted field text. They're valid only for the design revision in `revision`. */
export interface EditingRecord {
  readonly designId: string;
  readonly revision: number;
  readonly text: string;
}

/** An image in a design. Other records reference it by name, so it's stored once no matter how often they're saved. */
export interface ImageRecord {
  readonly designId: string;
  /** The checksum-based name that other records use to reference the image. */
  readonly name: string;
  /** The base64-encoded image data. */
  readonly text: string;
}

export interface InterviewRecord {
  readonly id: string;
  readonly name: string;
  /** The interview file, excluding its events. */
  readonly text: string;
  readonly me: string;
  readonly boardId: string | null;
  readonly elapsedMs: number;
  /** The version of the rubric that gave `result`. */
  readonly rubric?: number;
  readonly result?: {
    readonly scores: readonly {
      readonly id: "scope" | "estimates" | "diagram" | "failures" | "follow-ups";
      readonly met: number;
      readonly total: number;
      readonly isSkipped: boolean;
    }[];
    readonly weakness: {
      readonly dimension: string;
      readonly concept?: string;
      readonly questionId?: string;
      readonly reason: string;
    } | null;
  };
}

export interface InterviewEventRecord {
  readonly interviewId: string;
  readonly by: string;
  readonly seq: number;
  readonly text: string;
}

export class PlimsollDatabase extends Dexie {
  declare readonly designs: EntityTable<DesignRecord, "id">;
  declare readonly snapshots: Table<SnapshotRecord, [string, number]>;
  declare readonly versionNames: Table<VersionNameRecord, [string, number]>;
  declare readonly editing: EntityTable<EditingRecord, "designId">;
  declare readonly images: Table<ImageRecord, [string, string]>;
  declare readonly interviews: EntityTable<InterviewRecord, "id">;
  declare readonly interviewEvents: Table<InterviewEventRecord, [string, string, number]>;

  constructor(indexedDB?: IDBFactory, keyRange?: typeof IDBKeyRange) {
    // With strict durability, a commit completes only after the data is on disk. This adds about 5 ms per save.
    super(databaseName, {
      chromeTransactionDurability: "strict",
      ...definedFields({ indexedDB, IDBKeyRange: keyRange }),
    });
    // Never change a released schema version. Each version lists only its additions, so that any older database can
    // upgrade.
    this.version(1).stores({
      designs: "id",
      snapshots: "[designId+revision], [designId+revision+savedAtMs+length]",
    });
    this.version(2).stores({ versionNames: "[designId+revision]", editing: "designId" });
    this.version(3).stores({ images: "[designId+name]" });
    this.version(databaseVersion).stores({ interviews: "id, boardId", interviewEvents: "[interviewId+by+seq]" });
  }
}
