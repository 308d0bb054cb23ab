import { idsOf } from "#src/core/util/collections.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import type { ComparedVersion } from "./compared-version.ts";

/**
 * Returns the IDs of the consumers that each got every message of a changed broker, and now compete for them. The work
 * that they skip would look like a gain in max throughput.
 */
export function findSplitConsumers(before: ComparedVersion, after: ComparedVersion): readonly string[] {
  const nodes = before.report?.nodes ?? [];
  return nodes.flatMap(({ id: broker }) => {
    const [old, next] = [before, after].map(({ design }) => design.nodes.get(broker));
    if (old?.kind === next?.kind && sameJson(old?.settings ?? {}, next?.settings ?? {})) return [];
    const split = nodes.filter(({ id }) => shareOf(after, broker, id) < 0.75 * shareOf(before, broker, id));
    return split.length > 1 ? idsOf(split) : [];
  });
}

/** Returns a consumer's demand relative to its broker's, or NaN if it doesn't consume from that broker. */
function shareOf({ report }: ComparedVersion, brokerId: string, consumerId: string): number {
  const [broker, consumer] = [brokerId, consumerId].map((id) => itemById(report?.nodes ?? [], id));
  return broker && consumer?.backlog?.brokers.includes(brokerId)
    ? consumer.demandPerSecond / broker.demandPerSecond
    : Number.NaN;
}
