import { describe, expect, it } from "vitest";
import {
  delayOf,
  latenciesOf,
  type PartialPlan,
  recordAfter,
  replicationOf,
  requestsAt,
  sequenceOf,
  workOf,
} from "#tests/support/engine/simulation-plans.ts";
import type { Autoscaling } from "../../model/analysis-model.ts";
import type { NodeBehavior, TimedEffect } from "../plan.ts";
import { assertConserved } from "../results/run-result.ts";

const every = (stepMs: number, untilMs: number): number[] =>
  Array.from({ length: Math.floor(untilMs / stepMs) }, (_, index) => stepMs * (index + 1));

const down = (node: number, startMs: number, endMs: number | null, instances: number | null = null): TimedEffect => ({
  type: "down",
  node,
  instances,
  startMs,
  endMs,
});

describe("health checks", () => {
  /** Builds a round-robin router with two targets. */
  const routerPlan = (timeline: readonly TimedEffect[], times: readonly number[]): PartialPlan => ({
    nodes: [{}, { detectionMs: 50 }, { detectionMs: 50 }],
    edges: [
      { source: 0, target: 1 },
      { source: 0, target: 2 },
    ],
    routines: [
      {
        node: 0,
        program: {
          op: "route",
          policy: "round-robin",
          options: [
            { fraction: 0.5, step: { op: "call", call: 0 } },
            { fraction: 0.5, step: { op: "call", call: 1 } },
          ],
        },
      },
      { node: 1, program: delayOf(1) },
      { node: 2, program: delayOf(1) },
    ],
    calls: [
      { edge: 0, routine: 1 },
      { edge: 1, routine: 2 },
    ],
    journeys: [requestsAt(...times)],
    timeline,
  });

  it("eject a failed target after the detection time, and readmit it after the same delay", () => {
    const plan = { ...routerPlan([down(1, 100.5, 300.5)], every(1, 500)), intervalMs: 50 };
    const record = recordAfter({ ...plan, intervalMs: 50 }, 500);
    // Every other request from 101 to 150 ms fails.
    expect(record.journeys[0]?.failed).toBe(25);
    expect(record.eventLog.map(({ type, atMs }) => [type, atMs])).toEqual([
      ["down", 100.5],
      ["ejected", 150.5],
      ["up", 300.5],
      ["readmitted", 350.5],
    ]);
    // The second target gets all requests from 151 to 350 ms.
    expect(record.nodes[2]?.arrivals).toBe(50 + 25 + 200 + 75);
  });

  it("readmit a target more slowly than they eject it if recovery requires more checks", () => {
    const plan = routerPlan([down(1, 100.5, 300.5)], every(1, 600));
    const slowRecoveryNodes = plan.nodes?.map((node) =>
      node.detectionMs === undefined ? node : { ...node, recoveryDetectionMs: 150 },
    );
    const record = recordAfter({ ...plan, ...(slowRecoveryNodes !== undefined && { nodes: slowRecoveryNodes }) }, 600);
    expect(record.eventLog.map(({ type, atMs }) => [type, atMs])).toEqual([
      ["down", 100.5],
      ["ejected", 150.5],
      ["up", 300.5],
      ["readmitted", 450.5],
    ]);
    expect(record.nodes[2]?.arrivals).toBe(50 + 25 + 300 + 75);
  });

  it("miss an outage shorter than the detection time, and time each outage separately", () => {
    const flapping = routerPlan([down(1, 100.5, 120.5), down(1, 140.5, 400.5)], every(1, 300));
    const record = recordAfter(flapping, 300);
    expect(record.eventLog.find(({ type }) => type === "ejected")?.atMs).toBe(190.5);
    expect(record.journeys[0]?.failed).toBe(10 + 25);
  });

  it("detect a network partition", () => {
    const partition: TimedEffect = { type: "partition", edges: [0], startMs: 100.5, endMs: 200.5 };
    // Every other request from 101 to 150 ms goes to the partitioned target and completes after the partition heals.
    const record = recordAfter(routerPlan([partition], every(1, 300)), 301);
    expect(record.journeys[0]).toMatchObject({ failed: 0, completed: 300 });
    expect(record.journeys[0]?.latencyMs.maximum).toBeGreaterThan(99);
    expect(recordAfter(routerPlan([partition], every(1, 190)), 195).journeys[0]).toMatchObject({ completed: 190 - 25 });
  });

  it("eject a target that is down from the start, and fail all requests if no target is up", () => {
    expect(recordAfter(routerPlan([down(1, 0, null)], every(1, 100)), 101).journeys[0]?.failed).toBe(0);
    const both = recordAfter(routerPlan([down(1, 0, null), down(2, 0, null)], every(1, 100)), 101);
    expect(both.journeys[0]?.failed).toBe(100);
  });

  it("eject failed instances that have their own queues", () => {
    const plan: PartialPlan = {
      nodes: [{ detectionMs: 50, instances: 2 }],
      stations: [{ node: 0, queues: 2, dispatch: "round-robin" }],
      routines: [{ node: 0, program: workOf(0, 0.1, 0) }],
      journeys: [requestsAt(...every(1, 500))],
      timeline: [down(0, 100.5, 300.5, 1)],
    };
    expect(recordAfter(plan, 501).journeys[0]).toMatchObject({ failed: 25, completed: 475 });
  });

  it("share a router's round-robin position across journeys", () => {
    const { routines, ...plan } = routerPlan([], []);
    const [first, ...others] = routines;
    if (first === undefined) throw new Error("Expected a router routine");
    const times = [0, 2, 4, 6].map((time) => 10 * time);
    const both: PartialPlan = {
      ...plan,
      routines: [first, ...others, { ...first, journey: 1 }],
      journeys: [requestsAt(...times), { ...requestsAt(...times.map((time) => time + 10)), routine: 3 }],
    };
    // Both journeys share one round robin and take turns, so the first journey always reaches the same target.
    const arrivals = recordAfter({ ...both, tracedRequests: 10 }, 200)
      .traces.filter(({ journey }) => journey === 0)
      .map(({ spans }) => spans.findLast(({ type }) => type === "visit")?.node);
    expect(arrivals).toEqual([1, 1, 1, 1]);
  });
});

/** Builds a primary with a standby. Each write is replicated asynchronously, and the replica records its `lagMs`. */
function replicated(
  times: readonly number[],
  timeline: readonly TimedEffect[],
  failover: NodeBehavior["failover"],
  readsAt: readonly number[] = [],
): PartialPlan {
  return {
    nodes: [{ failover }, {}],
    stations: [{ node: 1 }],
    edges: [{ source: 0, target: 1, isReplication: true }],
    routines: [
      { node: 0, program: sequenceOf(delayOf(1), { op: "send", call: 0 }) },
      { node: 1, program: workOf(0, 5, 0) },
      { node: 1, journey: 1, program: delayOf(0) },
    ],
    calls: [{ edge: 0, routine: 1, networkMs: 40 }],
    journeys: [
      { ...requestsAt(...times), operation: "write" },
      { ...requestsAt(...readsAt), routine: 2 },
    ],
    timeline,
  };
}

describe("replicas", () => {
  it("lag by the network delay plus the apply time, and serve stale reads meanwhile", () => {
    const record = recordAfter(replicated([0, 100], [], null, [10, 25.5, 27, 110, 130]), 300);
    expect(record.nodes[1]?.lagMs).toMatchObject({ total: 2, sum: 50 });
    // The writes are applied at 26 and 126 ms.
    expect(record.nodes[1]).toMatchObject({ reads: 5, staleReads: 3 });
    const later = recordAfter(replicated([0], [], null, [50, 60]), 300);
    expect(later.nodes[1]).toMatchObject({ reads: 2, staleReads: 0 });
  });

  it("catch up on writes that they missed during an outage or a partition", () => {
    const writes = every(10, 100);
    const afterOutage = recordAfter(replicated(writes, [down(1, 15, 300)], null, [290, 500]), 1000);
    expect(afterOutage.nodes[1]?.lagMs).toMatchObject({ total: 10 });
    expect(afterOutage.nodes[1]).toMatchObject({ reads: 1, staleReads: 0 });
    // All ten writes are sent at 300 ms. They spend 20 ms in transit and take 5 ms each to apply.
    expect(afterOutage.nodes[1]?.lagMs.maximum).toBeLessThanOrEqual(300 + 20 + 50 - 11);
    const partition: TimedEffect = { type: "partition", edges: [0], startMs: 15, endMs: 300 };
    const afterPartition = recordAfter(replicated(writes, [partition], null, [290, 500]), 1000);
    expect(afterPartition.nodes[1]).toMatchObject({ reads: 2, staleReads: 1, completed: 12 });
  });

  it("take over after detection and promotion, and lose unreplicated writes", () => {
    const failover = { detectionMs: 20, promotionMs: 30 };
    const plan = replicated(every(10, 300), [down(0, 105, null)], failover);
    const record = recordAfter(plan, 400);
    // The writes from 110 to 150 ms fail. The standby serves from 155 ms.
    expect(record.journeys[0]).toMatchObject({ offered: 30, failed: 5 });
    // The writes sent at 81, 91, and 101 ms aren't applied by 105 ms.
    expect(record.nodes[0]?.lostWrites).toBe(3);
    expect(record.eventLog.map(({ type, atMs }) => [type, atMs])).toEqual([
      ["down", 105],
      ["ejected", 105],
      ["took-over", 155],
      ["up", 155],
      ["readmitted", 155],
    ]);
  });

  it("don't fail over for a short outage, but do for a later, longer one", () => {
    const failover = { detectionMs: 20, promotionMs: 30 };
    const plan = replicated(every(10, 300), [down(0, 105, 125), down(0, 145, 1000)], failover);
    // Writes fail at 110 and 120 ms, and from 150 to 190 ms.
    expect(recordAfter(plan, 400).journeys[0]?.failed).toBe(2 + 5);
  });
});

describe("autoscaling", () => {
  const scaling: Autoscaling = {
    minInstances: 1,
    maxInstances: 8,
    instanceServers: 1,
    targetUtilization: 0.5,
    partitionFractions: null,
  };
  const autoscaledPlan = (pooled: boolean, overrides: Partial<PartialPlan> = {}): PartialPlan => ({
    nodes: [{ autoscaling: { metricWindowMs: 30_000, startUpMs: 20_000 } }],
    stations: [
      pooled
        ? { node: 0, servers: 8, autoscaling: scaling }
        : { node: 0, queues: 8, dispatch: "round-robin", autoscaling: scaling },
    ],
    routines: [{ node: 0, program: workOf(0, 100, 0) }],
    journeys: [{ ratePerSecond: 18, arrivals: { type: "deterministic" } }],
    ...overrides,
  });

  it("scales out after the metric window and the startup time", () => {
    for (const pooled of [true, false]) {
      const record = recordAfter(autoscaledPlan(pooled), 600_000);
      const scalings = record.eventLog.filter(({ type }) => type === "scaled");
      // One saturated instance at a 50% target needs 2 instances, which are requested at 15 s and ready at 35 s. The
      // measured load of 1.8 busy instances then needs 4.
      expect(scalings[0]).toMatchObject({ atMs: 35_000, amount: 2 });
      expect(scalings.at(-1)?.amount).toBe(4);
    }
  });

  it("scales in after the load drops, and drains the instances that it removes", () => {
    for (const pooled of [true, false]) {
      const traffic: TimedEffect = { type: "traffic", journey: null, factor: 0.1, startMs: 300_000, endMs: null };
      const run = replicationOf(autoscaledPlan(pooled, { timeline: [traffic] }));
      run.advance(1_200_000);
      const record = run.record();
      assertConserved(record);
      expect(record.eventLog.filter(({ type }) => type === "scaled").at(-1)?.amount).toBe(1);
      expect(record.journeys[0]?.inFlightAtEnd).toBeLessThanOrEqual(1);
    }
  });

  it("scales the server count of a processor-sharing station", () => {
    const sharing = { node: 0, servers: 8, discipline: "processor-sharing", autoscaling: scaling } as const;
    const plan = autoscaledPlan(true, { stations: [sharing], routines: [{ node: 0, program: workOf(0, 100, 0) }] });
    expect(latenciesOf({ ...plan, journeys: [requestsAt(0, 0)] }, 1000)).toEqual([200, 200]);
    expect(
      recordAfter(plan, 600_000)
        .eventLog.filter(({ type }) => type === "scaled")
        .at(-1)?.amount,
    ).toBe(4);
  });
});
