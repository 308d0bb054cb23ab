import type { ImageDataByRef } from "./image-refs.ts";

/** A design as the browser stores it, including its version history and images. */
export interface StoredDesign {
  readonly id: string;
  readonly name: string;
  readonly revision: number;
  readonly savedAtMs: number | null;
  readonly createdAtMs: number | null;
  /** Null if the design isn't in the trash. */
  readonly trashedAtMs: number | null;
  /** The design file, with image names instead of image data. */
  readonly text: string;
  readonly versions: readonly StoredVersion[];
  readonly pictures: ImageDataByRef;
}

export interface StoredVersion {
  readonly revision: number;
  readonly savedAtMs: number | null;
  /** The name that the user gave the version. Null for an automatic snapshot. */
  readonly name: string | null;
  readonly text: string;
}

export interface ReadableDesign extends StoredDesign {
  readonly nodeCount: number;
  readonly edgeCount: number;
  /** True if the last save is corrupt and this design is the newest intact version. */
  readonly isRecovered?: true;
  /** True if the last save may be from a newer release instead of corrupt. */
  readonly mayBeNewer?: boolean;
}

/** Matches the raw records that the recovery page and the error screen download: an array whose first key is `store`. */
export const recoveredListStart = /^\s*\[\s*\{\s*"store"\s*:/;
