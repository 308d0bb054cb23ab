import type { ComponentKind } from "#src/core/component-api/kind.ts";
import type { DesignNode } from "#src/core/design/document.ts";
import { isGuessed } from "#src/core/design/guesses.ts";
import type { ResolvedDesign, ResolvedNode } from "../resolve/resolved-design.ts";

/**
 * Returns the fraction of a stream consumer's traffic that comes from each partition. Null unless the node receives all
 * its requests from streams. Multiple streams are weighted equally.
 */
export function partitionSharesOf({ incoming }: ResolvedDesign, consumer: ResolvedNode): readonly number[] | null {
  const streams = (incoming[consumer.index] ?? []).map(({ source }) => sharesFrom(source, consumer));
  if (streams.length === 0 || !streams.every((shares) => shares !== null)) return null;
  return streams.flatMap((shares) => shares.map((share) => share / streams.length));
}

/**
 * Auto partitions divide evenly among a consumer's instances. Otherwise, an uneven split of the default count
 * could double the busiest instance's load.
 */
function sharesFrom({ node, kind, rawSettings }: ResolvedNode, { serving }: ResolvedNode): readonly number[] | null {
  const shares = kind.messageLog(rawSettings)?.partitionShares ?? null;
  if (shares === null || serving === null || serving.autoscaling !== undefined || !hasAutoPartitions(node))
    return shares;
  const instances = Math.max(1, serving.instances);
  const partitions = Math.min(instances * Math.ceil(shares.length / instances), maxPartitionsOf(kind));
  if (partitions === shares.length) return shares;
  return kind.messageLog({ ...node.settings, partitions })?.partitionShares ?? null;
}

export function maxPartitionsOf({ form }: ComponentKind): number {
  return form.find(({ name }) => name === "partitions")?.maximum ?? Number.POSITIVE_INFINITY;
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

/** Whether the analysis adds partitions to a stream when its consumers need them. */
export function hasAutoPartitions(node: DesignNode): boolean {
  const { kind, guessed, settings, ranges } = node;
  if (kind !== "stream" || guessed === undefined || ranges?.["partitions"] !== undefined) return false;
  // Kinesis shards are billed, so only the user adds them.
  if (settings?.["managedService"] === "kinesis") return false;
  return settings?.["partitions"] === undefined || isGuessed(node, "partitions");
}
