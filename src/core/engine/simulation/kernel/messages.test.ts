import { describe, expect, it } from "vitest";
import {
  delayOf,
  deliveryOf,
  type PartialPlan,
  recordAfter,
  replicationOf,
  requestsAt,
  resourcesInUse,
  sequenceOf,
  workOf,
} from "#tests/support/engine/simulation-plans.ts";
import type { DeliveryPolicy, Program, Station } from "../../model/analysis-model.ts";
import type { DeliveryBehavior, TimedEffect } from "../plan.ts";

const defaultDelivery: DeliveryBehavior = {
  retentionMs: null,
  maxMessages: null,
  rebalancePauseMs: 0,
};

/** Builds a plan in which a broker (2 ms) forwards each request to every consumer. Each consumer is a separate node. */
function broker(
  { visibilityTimeoutMs = null, maxAttempts = null, ...delivery }: Partial<DeliveryBehavior & DeliveryPolicy>,
  consumers: readonly { readonly program: Program; readonly station?: Partial<Station> }[],
  times: readonly number[],
  timeline: readonly TimedEffect[] = [],
): PartialPlan {
  const sends = consumers.map((_, index): Program => ({ op: "send", call: index }));
  return {
    nodes: [{ delivery: { ...defaultDelivery, ...delivery } }, ...consumers.map(() => ({}))],
    stations: consumers.map(({ station }, index) => ({ node: index + 1, ...station })),
    edges: consumers.map((_, index) => ({ source: 0, target: index + 1 })),
    routines: [
      { node: 0, program: sequenceOf(delayOf(2), ...sends) },
      ...consumers.map(({ program }, index) => ({ node: index + 1, program })),
    ],
    calls: consumers.map((_, index) => ({
      edge: index,
      routine: index + 1,
      delivery: deliveryOf(maxAttempts, visibilityTimeoutMs),
    })),
    journeys: [requestsAt(...times)],
    timeline,
  };
}

const work = (meanMs: number, station = 0): Program => workOf(station, meanMs, 0);
const reject: Program = { op: "reject", probability: 1 };
const down = (startMs: number, endMs: number | null, instances: number | null = null): TimedEffect => ({
  type: "down",
  node: 1,
  instances,
  startMs,
  endMs,
});

describe("messages", () => {
  it("are acknowledged by the broker and processed one at a time", () => {
    const record = recordAfter({ ...broker({}, [{ program: work(10) }], [0, 0, 0]), tracedRequests: 3 }, 100);
    expect(record.traces.map(({ endedMs }) => endedMs)).toEqual([2, 2, 2]);
    expect(record.nodes[1]).toMatchObject({ arrivals: 3, completed: 3 });
    expect(record.nodes[1]?.messageAgeMs).toMatchObject({ total: 3, sum: 60, maximum: 30 });
  });

  it("go to every consumer of a topic", () => {
    const record = recordAfter(broker({}, [{ program: work(10) }, { program: work(5, 1) }], [0, 20]), 100);
    expect(record.nodes.map(({ completed }) => completed)).toEqual([2, 2, 2]);
  });

  it("are redelivered after the visibility timeout unless they're complete", () => {
    const slow = recordAfter(broker({ visibilityTimeoutMs: 20 }, [{ program: work(30) }], [0]), 500);
    expect(slow.nodes[1]).toMatchObject({ redelivered: 1, completed: 1 });
    expect(slow.nodes[1]?.messageAgeMs).toMatchObject({ total: 1, sum: 30 });
    // A second server receives the same message at 22 ms and duplicates the work.
    const duplicated = recordAfter(
      broker({ visibilityTimeoutMs: 20 }, [{ program: work(30), station: { servers: 2 } }], [0]),
      500,
    );
    expect(duplicated.nodes[1]).toMatchObject({ redelivered: 1, completed: 2 });
    expect(duplicated.nodes[1]?.messageAgeMs.total).toBe(1);
    expect(duplicated.stations[0]?.busyIntegralMs).toBe(60);
  });

  it("are retried after the visibility timeout if they fail, and dead-lettered after the max receives", () => {
    const plan = broker({ visibilityTimeoutMs: 20, maxAttempts: 3 }, [{ program: sequenceOf(work(1), reject) }], [0]);
    const run = replicationOf(plan);
    run.advance(61.9);
    expect(run.record().nodes[1]).toMatchObject({ arrivals: 3, redelivered: 2, deadLettered: 0 });
    run.advance(500);
    expect(run.record().nodes[1]).toMatchObject({ arrivals: 3, completed: 0, redelivered: 2, deadLettered: 1 });
    expect(resourcesInUse(run)).toMatchObject({ frames: 0, records: 0, messages: 0 });
  });

  it("wait while the consumer is down, and expire after the retention period", () => {
    const consumer = [{ program: work(10) }];
    const retained = recordAfter(broker({}, consumer, [0, 1], [down(0, 100)]), 200);
    expect(retained.nodes[1]?.messageAgeMs).toMatchObject({ total: 2, maximum: 117 });
    const expired = recordAfter(broker({ retentionMs: 50 }, consumer, [0, 1, 60], [down(0, 100)]), 200);
    expect(expired.nodes[1]).toMatchObject({ expiredMessages: 2, completed: 1 });
  });

  it("are redelivered if the consumer crashes while processing them", () => {
    const plan = broker({ visibilityTimeoutMs: 50 }, [{ program: work(10) }], [0], [down(5, 20)]);
    const record = recordAfter(plan, 200);
    expect(record.nodes[1]).toMatchObject({ redelivered: 1, completed: 1 });
    // The message is received at 2 ms, redelivered at 52 ms, and completed at 62 ms.
    expect(record.nodes[1]?.messageAgeMs).toMatchObject({ total: 1, sum: 60 });
  });

  it("stay with the broker while a processor-sharing consumer is down", () => {
    const station = { discipline: "processor-sharing" } as const;
    const record = recordAfter(broker({}, [{ program: work(10), station }], [0, 1], [down(0, 100)]), 200);
    expect(record.nodes[1]?.messageAgeMs).toMatchObject({ total: 2, maximum: 118 });
    expect(record.stations[0]?.busyIntegralMs).toBe(20);
  });

  it("are rejected if the broker is at its message limit", () => {
    const plan = broker({ maxMessages: 2 }, [{ program: work(10) }], [0, 5, 10, 41], [down(0, 30)]);
    const record = recordAfter({ ...plan, tracedRequests: 4 }, 200);
    expect(record.traces.map(({ outcome }) => outcome)).toEqual(["completed", "completed", "queue-full", "completed"]);
  });

  it("pause during a partition rebalance, and move from a failed consumer to the others", () => {
    const station = { queues: 2, dispatch: "round-robin" } as const;
    const times = [0, 0, 0, 0, 0, 0];
    const healthy = recordAfter(broker({ rebalancePauseMs: 100 }, [{ program: work(10), station }], times), 500);
    expect(healthy.nodes[1]?.messageAgeMs).toMatchObject({ total: 6, maximum: 30 });
    const plan = broker({ rebalancePauseMs: 100 }, [{ program: work(10), station }], times, [down(5, null, 1)]);
    const record = recordAfter(plan, 2500);
    // At 5 ms, one consumer fails and drops its message, which is redelivered 1 s later. The other finishes its message
    // at 12 ms. The remaining four wait until the rebalance ends at 105 ms.
    expect(record.nodes[1]?.messageAgeMs.total).toBe(6);
    expect(record.eventLog.map(({ type, atMs }) => [type, atMs])).toContainEqual(["rebalanced", 105]);
    expect(record.stations[0]?.busyIntegralMs).toBe(3 + 10 + 40 + 10);
    const ages = record.nodes[1]?.messageAgeMs;
    // Message ages count from the send at 2 ms. The messages finish at 12, 115, 125, 135, 145, and 1,015 ms.
    expect(ages?.sum).toBeCloseTo(10 + 113 + 123 + 133 + 143 + 1013, 6);
  });
});
