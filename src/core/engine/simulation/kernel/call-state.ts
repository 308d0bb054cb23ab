import type { EdgeState } from "./edge-state.ts";
import type { NodeState } from "./node-state.ts";
import type { PlanReader } from "./plan-reader.ts";
import type { Int32s, List } from "./typed-arrays.ts";
import type { ProxiedCall } from "./upstream-state.ts";

/** A call site, with its resilience policy and its target. */
export class CallState {
  readonly index: i32;
  readonly edge: EdgeState;
  readonly halfNetworkMs: number;
  /** True if the call has a timeout, retries, hedging, or a circuit breaker. */
  readonly hasResiliencePolicy: boolean;
  /** Infinity if the call has no timeout. */
  readonly timeoutMs: number;
  readonly retries: i32;
  readonly backoffMs: number;
  readonly hasJitter: boolean;
  /** Infinity if the call isn't hedged. */
  readonly hedgeAfterMs: number;
  /** Bytecode addresses: one attempt, an async send with its resilience policy, and the callee's request handler. */
  readonly attemptEntry: i32;
  readonly sendEntry: i32;
  readonly entry: i32;
  /** The target node. `isVisit` is false if the call first goes through a connection pool or network link. */
  readonly node: NodeState;
  readonly isVisit: boolean;
  /** The index of the call that sends failed messages to the dead-letter queue, or −1 if there is no such queue. */
  readonly deadLetterCall: i32;
  /** The `DeliveryPolicy`, with Infinity for no limit. `redeliveryMs` is finite only if a broker keeps the message. */
  readonly maxAttempts: number;
  readonly visibilityTimeoutMs: number;
  readonly redeliveryMs: number;
  /** For a delivery, the calls that write its consumer's batches. */
  readonly flushes: Int32s;
  /** For such a flush, the fraction of the messages that it covers, and the mean messages per call. Otherwise, 0. */
  readonly flushedFraction: number;
  readonly flushSize: number;
  /** Messages processed minus messages flushed, and messages of failed flushes that aren't back in the broker yet. */
  unflushed: number = 0;
  unreturned: number = 0;
  proxy: ProxiedCall | null = null;

  constructor(plan: PlanReader, index: i32, nodes: List<NodeState>, edges: List<EdgeState>) {
    this.index = index;
    this.edge = edges[plan.int32()]!;
    this.halfNetworkMs = plan.double();
    this.hasResiliencePolicy = plan.flag();
    this.timeoutMs = plan.double();
    this.retries = plan.int32();
    this.backoffMs = plan.double();
    this.hasJitter = plan.flag();
    this.hedgeAfterMs = plan.double();
    this.attemptEntry = plan.int32();
    this.sendEntry = plan.int32();
    this.entry = plan.int32();
    this.node = nodes[plan.int32()]!;
    this.isVisit = plan.flag();
    this.deadLetterCall = plan.int32();
    this.maxAttempts = plan.double();
    this.visibilityTimeoutMs = plan.double();
    this.redeliveryMs = plan.double();
    this.flushes = plan.int32Array();
    this.flushedFraction = plan.double();
    this.flushSize = plan.double();
  }
}
