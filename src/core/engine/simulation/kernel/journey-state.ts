import type { ArrivalProcess } from "./arrival-process.ts";
import { createArrivalProcess } from "./arrivals.ts";
import { JourneyMeter } from "./meters.ts";
import type { NodeState } from "./node-state.ts";
import type { PlanReader } from "./plan-reader.ts";
import type { RandomStream } from "./random-stream.ts";
import { JourneySeries } from "./series.ts";
import type { List } from "./typed-arrays.ts";

export class JourneyState {
  readonly index: i32;
  readonly meter: JourneyMeter = new JourneyMeter();
  readonly series: JourneySeries = new JourneySeries();
  /** The bytecode address and the node at which the journey's requests start. */
  readonly entry: i32;
  readonly node: NodeState;
  readonly isRead: boolean;
  /** The request arrival process. Null for a journey with a fixed number of users. */
  readonly arrivals: ArrivalProcess | null;
  /** The number of users at peak load (1×), and their mean think time. */
  readonly baseUsers: number;
  readonly thinkTimeMs: number;
  readonly thinkTimes: RandomStream;
  readonly keys: RandomStream;
  /** The ID of the next arrival event, or −1 if no arrival is scheduled. */
  nextArrival: i32 = -1;
  nextArrivalMs: number = Number.POSITIVE_INFINITY;
  /** The multiplier for the arrival rate or the number of users. */
  factor: number;
  /** The number of active users. While it's above `targetUsers`, users leave instead of sending another request. */
  users: number = 0;

  constructor(plan: PlanReader, index: i32, nodes: List<NodeState>, load: number) {
    this.index = index;
    this.factor = load;
    this.entry = plan.int32();
    this.node = nodes[plan.int32()]!;
    this.isRead = plan.flag();
    this.baseUsers = plan.double();
    this.thinkTimeMs = plan.double();
    this.thinkTimes = plan.stream();
    this.keys = plan.stream();
    let arrivals: ArrivalProcess | null = null;
    if (plan.flag()) {
      const stream = plan.stream();
      arrivals = createArrivalProcess(plan, stream);
    }
    this.arrivals = arrivals;
  }

  get targetUsers(): number {
    return Math.round(this.baseUsers * this.factor);
  }
}
