import type { TimeDistribution } from "../../model/analysis-model.ts";

/** The options of a branching instruction, with the jump target of each. */
export interface ChoiceTable {
  /**
   * Cumulative branch probabilities, ending in 1. For `choiceByMisses`, the maximum cache misses that each branch
   * handles.
   */
  readonly cumulative: readonly number[];
  readonly targets: readonly number[];
}

export interface Route {
  /**
   * True if the router's targets are shards. `readers` has the node that serves each target's reads, and `spare` is the
   * target to use if all others are down. Both use −1 for none.
   */
  readonly isByKey: boolean;
  readonly isPool: boolean;
  readonly readers: readonly number[];
  readonly spare: number;
  readonly policy: import("../../model/analysis-model.ts").RoutingPolicy;
  readonly shares: readonly number[];
  readonly targets: readonly number[];
  /** The edge that each of the router's targets calls first, or −1 if it makes no call. */
  readonly edges: readonly number[];
  readonly node: number;
}

export interface Branches {
  readonly targets: readonly number[];
  /** The mean repeat count of each branch, or −1 if the branch runs once. */
  readonly means: readonly number[];
}

export interface Lookup {
  /** The cache node and the edge used to call it. The edge is −1 for a read-through cache. */
  readonly cache: number;
  readonly edge: number;
  /** The number of keys per lookup, and the hit ratio per key. */
  readonly keys: number;
  readonly hitRatio: number;
  readonly hit: number;
  /** The instruction address to jump to on a miss: the call to the cache, or the miss handler if it's read-through. */
  readonly miss: number;
  /** The instruction address of the miss handler, which skips the call to the cache. */
  readonly missWithoutLookup: number;
}

/** The bytecode and lookup tables for all request handlers of a model. */
export interface Code {
  readonly operation: Int32Array<ArrayBuffer>;
  readonly a: Int32Array<ArrayBuffer>;
  readonly b: Int32Array<ArrayBuffer>;
  readonly onFail: Int32Array<ArrayBuffer>;
  /** The address of the first instruction of each request handler. */
  readonly entries: readonly number[];
  /**
   * For each call, the address of the code for one attempt, without timeouts, retries, hedging, or a circuit breaker.
   */
  readonly attempts: readonly number[];
  /** For each async call, the address of the code that sends it with its resilience policy. */
  readonly sends: readonly number[];
  readonly distributions: readonly TimeDistribution[];
  readonly means: readonly number[];
  readonly options: readonly ChoiceTable[];
  readonly routes: readonly Route[];
  readonly branches: readonly Branches[];
  readonly lookups: readonly Lookup[];
}
