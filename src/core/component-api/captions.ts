import { formatNumber, formatPercent, formatRate } from "#src/core/util/format.ts";

const formatExactly = (count: number): string => formatNumber(count, { digits: 7 });

/** Formats a count with its noun: "1 broker", "1,024 shards". */
export function formatUnits(count: number, noun: string, plural = `${noun}s`): string {
  return `${formatExactly(count)} ${count === 1 ? noun : plural}`;
}

/** Joins a caption's clauses, most important first. Skips empty and false ones. */
export function joinClauses(...clauses: readonly (string | false)[]): string {
  return clauses.filter((clause) => clause !== false && clause !== "").join(", ");
}

/** Returns "4 instances", or "2 to 20 instances" with autoscaling. */
export function formatInstanceRange(min: number, max: number | null): string {
  if (max === null || max <= min) return formatUnits(max ?? min, "instance");
  return `${formatExactly(min)} to ${formatUnits(max, "instance")}`;
}

/** Returns an empty string if there are no standbys. */
export function formatStandbys(standbys: number): string {
  return standbys === 0 ? "" : formatUnits(standbys, "standby");
}

export const hitRateLabel = "hit rate";

/** Returns an empty string for null, which means that the analysis computes the hit rate. */
export function formatHitRate(hitRatio: number | null): string {
  return hitRatio === null ? "" : `${formatPercent(hitRatio, { digits: 2 })} ${hitRateLabel}`;
}

/** Lifts a rate limit, even for a component type that requires a finite one. */
export const unlimitedRate = 1e12;

/** Returns an empty string if there's no limit. */
export function formatRateLimit(perSecond: number | null): string {
  return perSecond === null || perSecond >= unlimitedRate ? "" : `limit ${formatRate(perSecond)}`;
}

export const formatShards = (count: number): string => formatUnits(count, "shard");

/** Whether a caption starts with a count of several shards. */
export function startsWithShards(caption: string): boolean {
  const count = Number.parseInt(caption.replaceAll(",", ""), 10);
  return count > 1 && caption.startsWith(formatShards(count));
}

export const onePrimary = "1 primary";

interface Topology {
  /** Instances per shard that accept writes. */
  readonly instances: number;
  readonly shards: number;
  readonly replicasPerShard: number;
  readonly standbys: number;
}

/** Describes a database: "1 primary, 2 replicas" or "8 shards × 2 replicas". */
export function formatTopology({ instances, shards, replicasPerShard, standbys }: Topology): string {
  const nodes = instances > 1 && formatUnits(instances, "node");
  const replicas = replicasPerShard > 0 && formatUnits(replicasPerShard, "replica");
  if (shards === 1) return joinClauses(nodes || onePrimary, replicas, formatStandbys(standbys));
  const perShard = joinClauses(nodes, replicas, formatStandbys(standbys));
  return `${formatShards(shards)}${perShard === "" ? "" : ` × ${perShard}`}`;
}
