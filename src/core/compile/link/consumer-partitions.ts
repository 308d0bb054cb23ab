import type { Design } from "#src/core/design/document.ts";
import { appendTo } from "#src/core/util/collections.ts";
import type { ResolvedDesign, ResolvedNode } from "../resolve/resolved-design.ts";

/**
 * Returns, for each stream consumer by node index, the fraction of its traffic that comes from each partition. Covers
 * only nodes that receive all their requests from streams. Multiple streams are weighted equally.
 * @param changed Nodes whose settings replace the resolved ones, by ID.
 */
export function partitionsByConsumer(
  resolved: ResolvedDesign,
  changed?: Design["nodes"],
): ReadonlyMap<number, readonly number[]> {
  const streamsByConsumer = new Map<number, (readonly number[] | null)[]>();
  for (const { source, target } of resolved.edges) {
    const settings = changed?.get(source.node.id)?.settings ?? source.rawSettings;
    const shares = source.kind.messageLog(settings)?.partitionShares ?? null;
    appendTo(streamsByConsumer, target.index, shares);
  }
  const partitions = new Map<number, readonly number[]>();
  for (const [node, streams] of streamsByConsumer) {
    const partitioned = streams.filter((shares) => shares !== null);
    if (partitioned.length !== streams.length) continue;
    partitions.set(
      node,
      partitioned.flatMap((shares) => shares.map((share) => share / partitioned.length)),
    );
  }
  return partitions;
}

/**
 * Whether the node's instances share one queue, from which the next idle instance takes the oldest message. False for
 * data stores and gateways, where a key or connection selects the instance. Also false if a caller sends requests
 * directly, because it can't tell which instance is idle.
 */
export function hasCompetingConsumers({ incoming }: ResolvedDesign, { index, kind }: ResolvedNode): boolean {
  const edges = incoming[index] ?? [];
  return kind.category === "compute" && edges.length > 0 && edges.every(({ source }) => servesIdleConsumers(source));
}

function servesIdleConsumers({ kind, rawSettings, expectations }: ResolvedNode): boolean {
  return expectations.assignsToIdleInstance ?? kind.messageLog(rawSettings)?.partitionShares === null;
}
