import type { Frame } from "./frame.ts";
import { hashedUniform } from "./hashes.ts";
import { KeySlots } from "./key-slots.ts";
import type { Machine } from "./machine.ts";
import type { NodeState } from "./node-state.ts";

/** This hash salt is larger than those that routers use, so that whether a key moved is independent of its route. */
const SALT = 1009;

/**
 * Returns true if the request's key moved here from a failed cache shard and hasn't been refetched. At a surviving
 * shard, the fraction of moved keys equals the failed shards' fraction of all traffic.
 */
export function isColdRemappedKey(machine: Machine, frame: Frame, node: NodeState): boolean {
  if (node.cache === null) return false;
  const cache = node.cache!;
  let survivingFraction: number = 1;
  for (let shard = 0; shard < cache.shardEdges.length; shard++) {
    const edge = machine.edges[cache.shardEdges[shard]!]!;
    if (edge.target.isKnownDown || edge.isPartitionDetected) survivingFraction -= cache.shardFractions[shard]!;
  }
  const instances: number = node.instances;
  if (cache.isSharded) survivingFraction *= 1 - node.failedInstances / instances;
  if (survivingFraction === 1) {
    cache.remappedKeys = null;
    return false;
  }
  if (cache.remappedKeys === null) cache.remappedKeys = new KeySlots();
  return hashedUniform(frame.key, SALT) >= survivingFraction && cache.remappedKeys!.slotOf(cache.keyOf(frame)) < 0;
}
