import type { ComponentKind } from "#src/core/component-api/kind.ts";
import type { DesignNode } from "#src/core/design/document.ts";

export interface Topology {
  readonly shards: number;
  readonly replicasPerShard: number;
}

/** Returns null unless the node is a database that can have shards and replicas. */
export function topologyOf(node: DesignNode | undefined, kind: ComponentKind | undefined): Topology | null {
  if (node === undefined || kind === undefined || !isShardable(kind)) return null;
  const shards = Number(node.settings?.["shards"] ?? 1);
  const replicasPerShard = Number(node.settings?.["replicasPerShard"] ?? 0);
  return { shards, replicasPerShard };
}

function isShardable(kind: ComponentKind): boolean {
  return ["shards", "replicasPerShard"].every((setting) => kind.form.some(({ name }) => name === setting));
}

/** With more shards, the last column stands for all of the remaining ones. */
export const maxShardColumns = 8;

/** Sizes in canvas units. */
export const shardDiagramSizes = {
  header: 52,
  /** The shard key and its arrows. */
  router: 76,
  /** The space below the header if there's no router. */
  topPadding: 14,
  /** A column's title and traffic share. */
  columnHeader: 54,
  /** The top padding of a column without a header. */
  columnPadding: 6,
  primary: 108,
  replicas: 100,
  columnFooter: 12,
  footer: 58,
  labels: 111,
  rightPadding: 9,
  columnGap: 4,
  replicaSlot: 44,
} as const;

const minColumnsWidth = 480;
const maxColumnsWidth = 800;

export interface ShardDiagramLayout {
  readonly width: number;
  readonly height: number;
  readonly columnWidth: number;
  /** The number of replicas that fit side by side in a column. */
  readonly replicaSlots: number;
}

/** The size depends only on the topology, so that the canvas doesn't shift when the metrics change. */
export function layoutShardDiagram({ shards, replicasPerShard }: Topology): ShardDiagramLayout {
  const sizes = shardDiagramSizes;
  const columns = Math.min(shards, maxShardColumns);
  const padding = 3 * sizes.columnGap;
  const replicaSlots = Math.min(
    replicasPerShard,
    Math.floor((maxColumnsWidth / columns - padding) / sizes.replicaSlot),
  );
  const pitch = Math.max(Math.max(2, replicaSlots) * sizes.replicaSlot + padding, minColumnsWidth / columns);
  const top = shards > 1 ? sizes.router + sizes.columnHeader : sizes.topPadding + sizes.columnPadding;
  const body = sizes.primary + (replicasPerShard > 0 ? sizes.replicas : 0) + sizes.columnFooter;
  return {
    width: sizes.labels + columns * pitch + sizes.rightPadding,
    height: sizes.header + top + body + sizes.footer,
    columnWidth: pitch - sizes.columnGap,
    replicaSlots,
  };
}
