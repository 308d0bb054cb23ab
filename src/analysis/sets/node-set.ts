/** Components of one type among which a caller divides its requests. A set is derived, and never stored. */
export interface NodeSet {
  /**
   * If a shard is down, its requests fail. A failed cache's keys move to the others, where they miss. The other
   * two sorts have failover.
   */
  readonly sort: "shards" | "caches" | "replicas" | "copies";
  /** In file order. */
  readonly members: readonly string[];
  /** The copies that get traffic only if the others are down. */
  readonly standbys: readonly string[];
  /** IDs of the connections over which callers divide their requests. Replicas that only their primary reads have none. */
  readonly edges: readonly string[];
}

/** The sets of a design, by the ID of each member. */
export type NodeSets = ReadonlyMap<string, NodeSet>;
