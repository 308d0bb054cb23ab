import type { Program, RoutingPolicy } from "#src/core/engine/model/analysis-model.ts";

/** A component type's role, which the compiler uses to infer edge conditions, modes, and paths. */
export type Role =
  | "source" // Starts journeys (a client).
  | "server" // Processes requests and calls other nodes.
  | "router" // Sends each request to one of its targets.
  | "cache" // Answers each request with a hit or a miss.
  | "store" // Stores data, and receives cache misses and writes.
  | "replica" // Serves reads and applies replicated writes.
  | "broker" // Acknowledges now and delivers later (queue, stream, pub/sub).
  | "external" // Represents a third-party service.
  | "container"; // Groups other nodes.

export function isStoreRole(role: Role | undefined): role is "store" | "replica" {
  return role === "store" || role === "replica";
}

/**
 * Building blocks that a component type combines into its request handler. They already refer to the node's queues and
 * edges, so one type never depends on another.
 */
export interface VisitContext<KindSettings> {
  readonly settings: KindSettings;
  readonly operation: "read" | "write";
  /** Whether this request is a cache hit or miss, or null if the caller's next step doesn't depend on that. */
  readonly outcome: "hit" | "miss" | null;
  /** The cache's hit ratio within the design. Null for other nodes. */
  readonly hitRatio: number | null;
  /** Refresh-ahead fetches per cache hit. Null unless computed from the cache's settings. */
  readonly refreshRatio: number | null;
  /** Whether this journey can follow any edge. For example, a read skips write-only edges. */
  readonly hasOutgoingCalls: boolean;

  /**
   * Queues for a server, serves the request, adds the latency that uses no server, and then runs `after`. With
   * `holdsWorkerWhileWaiting`, the server is blocked until `after` completes.
   *
   * `fanOut` sends the request to that many instances in parallel. It waits for all of them, or for the first `needed`
   * while the rest continue. `work` multiplies only the service time.
   */
  serve(after?: Program, fanOut?: number, work?: number, needed?: number): Program;
  /**
   * Makes all downstream calls, sorted by `order`, including conditional cache calls and fallbacks. Calls with the same
   * order run in parallel and wait for their quorum.
   */
  callsInOrder(): Program;
  /** Sends the request to one target, selected by the policy and edge weights. */
  routeToOne(policy: RoutingPolicy): Program;
  /** Calls all of a router's targets in parallel and waits for the slowest. */
  callAll(): Program;
  /** Calls the cache's `miss` and `always` edges on a miss, and its `hit` edges on a hit. */
  callsForOutcome(hitRatio: number): Program;
  /** Delivers the message asynchronously, to one consumer or over every edge. */
  deliver(to: "one" | "each"): Program;
  /** With this probability, asynchronously refetches a cached object from the origin. */
  refresh(probability: number): Program;
  /** Sends the write over each `replication` edge, and waits for the replicas if `synchronous` is true. */
  replicate(synchronous: boolean): Program;
  /** Rejects the request with this probability. */
  rejectIntentionally(probability: number): Program;
  /**
   * Adds a delay that uses no server. `variability` is the standard deviation divided by the mean, so 0 is constant.
   */
  pause(meanMs: number, variability: number): Program;
  sequence(...steps: readonly Program[]): Program;
  nothing(): Program;
}
