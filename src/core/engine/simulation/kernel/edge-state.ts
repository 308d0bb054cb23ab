import { BreakerState } from "./breaker.ts";
import { HungCalls } from "./hung-calls.ts";
import { EdgeMeter } from "./meters.ts";
import type { NodeState } from "./node-state.ts";
import type { PendingRecord } from "./pending-records.ts";
import type { PlanReader } from "./plan-reader.ts";
import type { RandomStream } from "./random-stream.ts";
import { RetryBudget } from "./retry-budget.ts";
import { List } from "./typed-arrays.ts";
import type { TargetState } from "./upstream-state.ts";

export class EdgeState {
  readonly index: i32;
  readonly source: NodeState;
  readonly target: NodeState;
  readonly meter: EdgeMeter = new EdgeMeter();
  /** True if the edge carries writes from a primary to a replica. Its lag determines stale reads and data loss. */
  readonly isReplication: boolean;
  /** True if downstream work is canceled when the caller stops waiting. */
  readonly cancelsOnTimeout: boolean;
  readonly budget: RetryBudget | null;
  readonly jitterStream: RandomStream;
  /** One circuit breaker per caller instance, or one shared by all instances. */
  readonly breakers: List<BreakerState>;
  readonly breakerCount: i32;

  /** Set if the source is a proxy that tracks the health of the target's instances itself. */
  upstreamTarget: TargetState | null = null;
  isPartitioned: boolean = false;
  /** The time when `isPartitioned` last changed. `isPartitionDetected` follows it after the health check delay. */
  changedMs: number = Number.NEGATIVE_INFINITY;
  isPartitionDetected: boolean = false;
  readonly hungCalls: HungCalls = new HungCalls();
  /** The number of replicated writes in flight to the target replica. */
  pendingApplies: number = 0;
  /** While a consumer backs off, one failed message is retried as a probe, and the others wait in a FIFO list. */
  probe: PendingRecord | null = null;
  firstDeferred: PendingRecord | null = null;
  lastDeferred: PendingRecord | null = null;
  /** The deferred messages that may be delivered now. Negative after failures. */
  redeliveryCredit: number = 0;

  constructor(plan: PlanReader, index: i32, nodes: List<NodeState>) {
    this.index = index;
    this.source = nodes[plan.int32()]!;
    this.target = nodes[plan.int32()]!;
    this.isReplication = plan.flag();
    this.cancelsOnTimeout = plan.flag();
    const budgetRatio = plan.double();
    this.budget = budgetRatio >= 0 ? new RetryBudget(budgetRatio) : null;
    this.jitterStream = plan.stream();
    const breakerCount = plan.int32();
    this.breakerCount = breakerCount;
    const breakers = new List<BreakerState>(breakerCount);
    for (let breaker = 0; breaker < breakerCount; breaker++) breakers[breaker] = new BreakerState(plan);
    this.breakers = breakers;
  }
}
