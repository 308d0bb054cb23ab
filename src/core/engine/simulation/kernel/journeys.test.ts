import { describe, expect, it } from "vitest";
import {
  delayOf,
  type PartialPlan,
  recordAfter,
  replicationOf,
  requestsAt,
  resourcesInUse,
  workOf,
} from "#tests/support/engine/simulation-plans.ts";
import type { TimedEffect } from "../plan.ts";

function closedLoop(
  users: number,
  thinkTimeMs: number,
  serviceMs: number,
  timeline: readonly TimedEffect[] = [],
): PartialPlan {
  return {
    nodes: [{}],
    stations: [{ node: 0 }],
    routines: [{ node: 0, program: workOf(0, serviceMs) }],
    journeys: [{ closed: { users, thinkTimeMs } }],
    timeline,
  };
}

/**
 * Returns the exact throughput of one server with a fixed number of users: busy fraction / service time (machine-repair
 * model).
 */
function throughput(users: number, thinkTimeMs: number, serviceMs: number): number {
  let weight = 1;
  let total = 1;
  for (let present = 1; present <= users; present++) {
    weight *= ((users - present + 1) * serviceMs) / thinkTimeMs;
    total += weight;
  }
  return (1 - 1 / total) / serviceMs;
}

describe("closed-loop users", () => {
  it("match the machine-repair model's throughput and the latency from Little's law", () => {
    const exact = throughput(5, 10, 4);
    const record = recordAfter(closedLoop(5, 10, 4), 200_000, 500);
    const completed = record.journeys[0]?.completed ?? 0;
    expect(Math.abs(completed / 200_000 / exact - 1)).toBeLessThan(0.02);
    const { sum = 0, total = 1 } = record.journeys[0]?.latencyMs ?? {};
    expect(Math.abs(sum / total / (5 / exact - 10) - 1)).toBeLessThan(0.03);
  });

  it("keep a server fully busy if the think time is 0", () => {
    const record = recordAfter(closedLoop(3, 0, 4), 10_000);
    expect(record.stations[0]?.busyIntegralMs).toBe(10_000);
  });

  it("pause briefly before the next request if rejected immediately", () => {
    const down: TimedEffect = { type: "down", node: 0, instances: null, startMs: 0, endMs: 50 };
    const run = replicationOf(closedLoop(3, 0, 4, [down]));
    run.advance(49.5);
    expect(run.record().journeys[0]).toMatchObject({ offered: 150, failed: 150 });
    run.advance(1000);
    expect(run.record().journeys[0]?.inFlightAtEnd).toBe(3);
  });

  it("stop and resume with the traffic factor", () => {
    const run = replicationOf(
      closedLoop(4, 5, 1, [{ type: "traffic", journey: null, factor: 0, startMs: 100, endMs: 5000 }]),
    );
    run.advance(4000);
    const offered = run.record().journeys[0]?.offered ?? 0;
    expect(resourcesInUse(run)).toMatchObject({ frames: 0, busy: 0 });
    run.advance(4999);
    expect(run.record().journeys[0]?.offered).toBe(offered);
    run.advance(9000);
    expect(run.record().journeys[0]?.offered).toBeGreaterThan(offered + 1500);
  });
});

describe("open-loop requests", () => {
  const openLoop = (timeline: readonly TimedEffect[]): PartialPlan => ({
    nodes: [{}],
    routines: [{ node: 0, program: delayOf(1) }],
    journeys: [{ ratePerSecond: 100, arrivals: { type: "deterministic" } }],
    timeline,
  });

  it("arrive at their rate times the current traffic factor", () => {
    const twice: TimedEffect = { type: "traffic", journey: null, factor: 2, startMs: 1000, endMs: 2000 };
    const half: TimedEffect = { type: "traffic", journey: 0, factor: 0.5, startMs: 1500, endMs: 3000 };
    const none: TimedEffect = { type: "traffic", journey: null, factor: 0, startMs: 3000, endMs: 4000 };
    const other: TimedEffect = { type: "traffic", journey: 1, factor: 9, startMs: 0, endMs: null };
    const run = replicationOf({ ...openLoop([twice, half, none, other]), intervalMs: 500 });
    run.advance(5000);
    const offered = [...(run.record().series.journeys[0]?.offered ?? [])];
    const expected = [50, 50, 100, 50, 25, 25, 0, 0, 50, 50];
    for (const [interval, count] of expected.entries()) {
      expect(Math.abs((offered[interval] ?? 0) - count)).toBeLessThanOrEqual(1);
    }
  });

  it("from a trace still arrive if the traffic factor changes at the same instant", () => {
    const doubleTraffic = (startMs: number, endMs: number): TimedEffect => ({
      type: "traffic",
      journey: null,
      factor: 2,
      startMs,
      endMs,
    });
    const plan = {
      ...openLoop([doubleTraffic(0, 50), doubleTraffic(100, 200)]),
      journeys: [requestsAt(0, 100, 150, 200, 300)],
    };
    // The arrivals at 0, 150, and 200 ms are doubled. The one at 100 ms was already due when the factor changed.
    expect(recordAfter(plan, 1000).journeys[0]?.offered).toBe(2 + 1 + 2 + 2 + 1);
  });

  it("are counted from the start of measurement, including requests in flight", () => {
    const plan: PartialPlan = {
      nodes: [{}],
      stations: [{ node: 0 }],
      routines: [{ node: 0, program: workOf(0, 10, 0) }],
      journeys: [requestsAt(0, 1, 30)],
    };
    const record = recordAfter(plan, 100, 5);
    expect(record.journeys[0]).toMatchObject({ inFlightAtStart: 2, offered: 1, completed: 3, inFlightAtEnd: 0 });
    expect(record.journeys[0]?.latencyMs.sum).toBe(10 + 19 + 10);
    // From 5 ms on, the server is busy until 20 ms and from 30 to 40 ms. The queue is empty after 10 ms.
    expect(record.stations[0]).toMatchObject({ busyIntegralMs: 25, waitingIntegralMs: 5, waitedMs: 5, occupiedMs: 25 });
  });
});
