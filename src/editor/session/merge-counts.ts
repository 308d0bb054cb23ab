/** The items that a backup import added to existing designs. */
export interface MergeCounts {
  readonly versions: number;
  readonly names: number;
  readonly images: number;
  /** Version names that weren't added, because of the limit on named versions. */
  readonly rejectedNames: number;
}

export const noMergeCounts: MergeCounts = { versions: 0, names: 0, images: 0, rejectedNames: 0 };

export function addMergeCounts(left: MergeCounts, right: MergeCounts): MergeCounts {
  return {
    versions: left.versions + right.versions,
    names: left.names + right.names,
    images: left.images + right.images,
    rejectedNames: left.rejectedNames + right.rejectedNames,
  };
}
