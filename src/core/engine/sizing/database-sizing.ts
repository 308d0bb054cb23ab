/** Keeps rounding error from adding a shard. */
const ROUNDING = 1e-9;

/** Shards needed for storage: ⌈total bytes / bytes per shard⌉, and at least 1. `shardBytes` must be above 0. */
export function shardsByVolume(totalBytes: number, shardBytes: number): number {
  return Math.max(1, Math.ceil(totalBytes / shardBytes - ROUNDING));
}

/** Shards needed for writes with evenly distributed keys: ⌈write rate / capacity per shard⌉, and at least 1. */
export function shardsByWrites(writesPerSecond: number, shardWritesPerSecond: number): number {
  return Math.max(1, Math.ceil(writesPerSecond / shardWritesPerSecond - ROUNDING));
}

/** Assumes evenly distributed keys. */
export function ratePerShard(ratePerSecond: number, shards: number): number {
  return ratePerSecond / shards;
}

/** Read capacity scales with the replica count. Write capacity doesn't, because every replica applies every write. */
export function readCapacityPerSecond(replicas: number, replicaCapacityPerSecond: number): number {
  return replicas * replicaCapacityPerSecond;
}

/**
 * Rule of thumb: each index adds this fraction of an unindexed write's latency. It can reach 1 if each is a separate
 * write.
 */
export const defaultIndexOverhead = 0.2;

/**
 * Write latency relative to an unindexed write: 1 + overhead × indexes. An overhead of 1 is the worst case, in which
 * each index costs as much as the record.
 * @param indexes 0 or more
 * @param overheadPerIndex 0 or more
 */
export function writeSlowdown(indexes: number, overheadPerIndex: number): number {
  return 1 + overheadPerIndex * indexes;
}
