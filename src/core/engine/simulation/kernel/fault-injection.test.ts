import { describe, expect, it } from "vitest";
import {
  delayOf,
  latenciesOf,
  type PartialPlan,
  recordAfter,
  replicationOf,
  requestsAt,
  workOf,
} from "#tests/support/engine/simulation-plans.ts";
import type { Program } from "../../model/analysis-model.ts";
import type { TimedEffect } from "../plan.ts";

function singleStation(
  times: readonly number[],
  timeline: readonly TimedEffect[],
  overrides: Partial<PartialPlan> = {},
): PartialPlan {
  return {
    nodes: [{}],
    stations: [{ node: 0 }],
    routines: [{ node: 0, program: workOf(0, 10, 0) }],
    journeys: [requestsAt(...times)],
    timeline,
    ...overrides,
  };
}

const down = (startMs: number, endMs: number | null, instances: number | null = null, node = 0): TimedEffect => ({
  type: "down",
  node,
  instances,
  startMs,
  endMs,
});

describe("an outage", () => {
  it("drops active and queued requests, and rejects new ones until it ends", () => {
    const plan = singleStation([0, 1, 6, 21], [down(5, 20)]);
    expect(latenciesOf(plan, 100)).toEqual(["connection-lost", "connection-lost", "down", 10]);
    expect(recordAfter(plan, 100).stations[0]).toMatchObject({ busyIntegralMs: 15, waitingIntegralMs: 4 });
  });

  it("lasts until the last overlapping outage ends", () => {
    const plan = singleStation([15, 25, 35], [down(0, 20), down(10, 30)]);
    expect(latenciesOf(plan, 100)).toEqual(["down", "down", 10]);
  });

  it("removes the given number of instances, in addition to those of other outages", () => {
    const station = { node: 0, queues: 3, dispatch: "round-robin" } as const;
    const plan = singleStation([10, 10, 10, 40, 40, 40], [down(0, 90, 1), down(25, 90, 1)], {
      nodes: [{ instances: 3 }],
      stations: [station],
    });
    // Two instances remain at first, and the third request is on the one that fails at 25 ms. After that, one remains.
    expect(latenciesOf(plan, 100)).toEqual([10, 10, "connection-lost", 10, 20, 30]);
  });

  it("removes the failed instances' servers from a shared queue", () => {
    const plan = singleStation([0, 0, 0, 50, 50, 50, 50], [down(20, 70, 1)], {
      nodes: [{ instances: 2 }],
      stations: [{ node: 0, servers: 4 }],
    });
    expect(latenciesOf(plan, 100)).toEqual([10, 10, 10, 10, 10, 20, 20]);
    expect(recordAfter(plan, 100).stations[0]?.serversIntegralMs).toBe(4 * 50 + 2 * 50);
  });

  it("slows down the remaining requests under processor sharing", () => {
    const plan = singleStation([0, 0], [down(5, 15, 1)], {
      nodes: [{ instances: 2 }],
      stations: [{ node: 0, servers: 2, discipline: "processor-sharing" }],
      seed: 3,
    });
    const latencies = latenciesOf(plan, 100);
    // Each request is equally likely to be on the failed instance. If only one survives, it runs at full speed.
    for (const latency of latencies) expect(["connection-lost", 10, 12.5]).toContain(latency);
  });

  it("releases blocked workers, including nested ones", () => {
    const inner: Program = { op: "hold", station: 1, body: delayOf(30) };
    const outer: Program = { op: "hold", station: 0, body: { op: "sequence", steps: [delayOf(1), inner] } };
    const plan = singleStation([0, 0, 50], [down(10, 40)], {
      stations: [{ node: 0 }, { node: 0 }],
      routines: [{ node: 0, program: outer }],
    });
    expect(latenciesOf(plan, 200)).toEqual(["connection-lost", "connection-lost", 31]);
    expect(recordAfter(plan, 200).stations.map(({ busyIntegralMs }) => busyIntegralMs)).toEqual([41, 39]);
  });

  it("triggers the caller's fallback, but not the failed node's own", () => {
    const fallback = (attempt: Program): Program => ({ op: "fallback", attempt, otherwise: delayOf(3) });
    const ownFallback = singleStation([0], [down(5, null)], {
      routines: [{ node: 0, program: fallback(workOf(0, 10, 0)) }],
    });
    expect(latenciesOf(ownFallback, 100)).toEqual(["connection-lost"]);
    const callerFallback: PartialPlan = {
      nodes: [{}, {}],
      stations: [{ node: 1 }],
      edges: [{ source: 0, target: 1 }],
      routines: [
        { node: 0, program: fallback({ op: "call", call: 0 }) },
        { node: 1, program: workOf(0, 10, 0) },
      ],
      calls: [{ edge: 0, routine: 1 }],
      journeys: [requestsAt(0)],
      timeline: [down(5, null, null, 1)],
    };
    expect(latenciesOf(callerFallback, 100)).toEqual([8]);
  });
});

describe("timed effects", () => {
  it("multiply overlapping slowdowns and restore the original speed afterward", () => {
    const slow = (factor: number, startMs: number, endMs: number): TimedEffect => ({
      type: "slow",
      node: 0,
      factor,
      startMs,
      endMs,
    });
    const plan = singleStation([0, 100, 200, 300], [slow(3, 50, 250), slow(0.7, 150, 350)]);
    expect(latenciesOf(plan, 500)).toEqual([10, 30, 21, 7]);
    expect(latenciesOf({ ...plan, journeys: [requestsAt(400)] }, 500)).toEqual([10]);
  });

  it("apply a slowdown to in-progress work only while it's active", () => {
    const slow: TimedEffect = { type: "slow", node: 0, factor: 3, startMs: 5, endMs: 11 };
    // The request does 5 of its 10 ms of work before the slowdown, and 2 ms during it.
    const slowedLatency = 11 + 3;
    expect(latenciesOf(singleStation([0], [slow]), 100)).toEqual([slowedLatency]);
    expect(latenciesOf(singleStation([0], [slow], { routines: [{ node: 0, program: delayOf(10) }] }), 100)).toEqual([
      slowedLatency,
    ]);
    const stations = (overrides: object) => ({ stations: [{ node: 0, ...overrides }] });
    expect(latenciesOf(singleStation([0], [slow], stations({ discipline: "processor-sharing" })), 100)).toEqual([
      slowedLatency,
    ]);
    const batch = { size: 2, lingerMs: 0, fixedMs: 4 };
    // One item in a batch of size 2 takes 4 ms of fixed time plus 8 ms for the item.
    expect(latenciesOf(singleStation([0], [slow], stations({ batch })), 100)).toEqual([slowedLatency + 2]);
    const held: Program = { op: "hold", station: 0, body: delayOf(10) };
    expect(latenciesOf(singleStation([0, 1], [slow], { routines: [{ node: 0, program: held }] }), 100)).toEqual([
      slowedLatency,
      slowedLatency + 10 - 1,
    ]);
  });

  it("combine overlapping error rates as independent probabilities", () => {
    const errors = (ratio: number, startMs: number, endMs: number): TimedEffect => ({
      type: "errors",
      node: 0,
      ratio,
      startMs,
      endMs,
    });
    const times = Array.from({ length: 6000 }, (_, index) => index);
    const plan = singleStation(times, [errors(0.5, 0, 4000), errors(0.5, 2000, 5000)], {
      routines: [{ node: 0, program: delayOf(0) }],
      intervalMs: 1000,
    });
    const failed = recordAfter(plan, 6000).series.journeys[0]?.failedByCause[3] ?? [];
    for (const [interval, errorRate] of [0.5, 0.5, 0.75, 0.75, 0.5, 0].entries()) {
      expect(Math.abs((failed[interval] ?? 0) / 1000 - errorRate)).toBeLessThan(0.06);
    }
  });

  it("block an edge until the last overlapping partition ends", () => {
    const partition = (startMs: number, endMs: number): TimedEffect => ({
      type: "partition",
      edges: [0],
      startMs,
      endMs,
    });
    const plan: PartialPlan = {
      nodes: [{}, {}],
      edges: [{ source: 0, target: 1 }],
      routines: [
        { node: 0, program: { op: "call", call: 0 } },
        { node: 1, program: delayOf(1) },
      ],
      calls: [{ edge: 0, routine: 1, networkMs: 4 }],
      journeys: [requestsAt(0, 10, 20, 30)],
      timeline: [partition(5, 15), partition(10, 25)],
    };
    // Calls that are in flight or sent during the partition resume at 25 ms.
    expect(latenciesOf(plan, 100)).toEqual([5, 18, 8, 5]);
  });

  it("can be started and stopped interactively", () => {
    const run = replicationOf(singleStation([0, 20, 40, 60, 80], []));
    const endless = { ...down(0, null), startMs: 0 };
    run.advance(15);
    run.disturb(endless);
    run.advance(35);
    run.recover(endless);
    run.advance(55);
    run.disturb({ ...endless, endMs: 70 });
    run.disturb({ ...endless, endMs: 60 });
    run.advance(200);
    expect(run.record().journeys[0]).toMatchObject({ offered: 5, completed: 3 });
    expect(run.record().eventLog.map(({ type, atMs }) => [type, atMs])).toEqual([
      ["down", 15],
      ["ejected", 15],
      ["up", 35],
      ["readmitted", 35],
      ["down", 55],
      ["ejected", 55],
      ["up", 70],
      ["readmitted", 70],
    ]);
  });
});
