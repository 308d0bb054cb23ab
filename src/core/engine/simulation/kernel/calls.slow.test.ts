import { describe, expect, it } from "vitest";
import {
  delayOf,
  latenciesOf,
  type PartialPlan,
  recordAfter,
  requestsAt,
  workOf,
} from "#tests/support/engine/simulation-plans.ts";
import type { CallSite, Program } from "../../model/analysis-model.ts";
import type { EdgeBehavior } from "../plan.ts";
import { deserializeSketch } from "../sketch-data.ts";

const reject: Program = { op: "reject", probability: 1 };

/**
 * Builds a plan with one caller and one callee. `site` sets the call policy, and `callee` is the program that can use
 * server pool 0.
 */
function callerAndCallee(
  site: Partial<CallSite>,
  callee: Program,
  journey: PartialPlan["journeys"][number],
  overrides: Partial<PartialPlan> & { readonly edge?: Partial<EdgeBehavior>; readonly servers?: number } = {},
): PartialPlan {
  const { edge = {}, servers = 1, ...plan } = overrides;
  return {
    nodes: [{}, {}],
    stations: [{ node: 1, servers }],
    edges: [{ source: 0, target: 1, ...edge }],
    routines: [
      { node: 0, program: { op: "call", call: 0 } },
      { node: 1, program: callee },
    ],
    calls: [{ edge: 0, routine: 1, ...site }],
    journeys: [journey],
    ...plan,
  };
}

const endTimesAndOutcomes = (plan: PartialPlan, timeMs: number) =>
  recordAfter({ ...plan, tracedRequests: 100 }, timeMs).traces.map(({ endedMs, outcome }) => [endedMs, outcome]);

describe("simulated call", () => {
  it("spends half of the network round trip in each direction", () => {
    const record = recordAfter(
      { ...callerAndCallee({ networkMs: 6 }, workOf(0, 10, 0), requestsAt(0)), tracedRequests: 1 },
      50,
    );
    expect(record.traces[0]?.endedMs).toBe(16);
    expect(record.traces[0]?.spans.find(({ type }) => type === "service")).toMatchObject({ startMs: 3, endMs: 13 });
  });

  it("keeps loading the callee after the caller times out", () => {
    const plan = callerAndCallee({ timeoutMs: 15 }, workOf(0, 10, 0), requestsAt(0, 1, 2));
    expect(endTimesAndOutcomes(plan, 100)).toEqual([
      [10, "completed"],
      [16, "timeout"],
      [17, "timeout"],
    ]);
    const record = recordAfter(plan, 100);
    expect(record.stations[0]).toMatchObject({ departures: 3, busyIntegralMs: 30 });
    expect(record.edges[0]).toMatchObject({ calls: 3, attempts: 3, timeouts: 2 });
  });

  it("leaves the callee's queue if canceled, but finishes service that has started", () => {
    const plan = callerAndCallee({ timeoutMs: 15 }, workOf(0, 10, 0), requestsAt(0, 1, 2), {
      edge: { cancelsOnTimeout: true },
    });
    const record = recordAfter(plan, 100);
    expect(record.stations[0]).toMatchObject({ departures: 2, busyIntegralMs: 20 });
    // The second call waits from 1 to 10 ms, and the third from 2 to 17 ms.
    expect(record.stations[0]?.waitingIntegralMs).toBe(24);
  });

  it("makes no further downstream calls after it's canceled", () => {
    const plan: PartialPlan = {
      nodes: [{}, {}, {}],
      edges: [
        { source: 0, target: 1, cancelsOnTimeout: true },
        { source: 1, target: 2 },
      ],
      routines: [
        { node: 0, program: { op: "call", call: 0 } },
        {
          node: 1,
          program: { op: "sequence", steps: [delayOf(20), { op: "call", call: 1 }, { op: "send", call: 1 }] },
        },
        { node: 2, program: delayOf(1) },
      ],
      calls: [
        { edge: 0, routine: 1, timeoutMs: 10 },
        { edge: 1, routine: 2, retries: 3 },
      ],
      journeys: [requestsAt(0)],
    };
    const record = recordAfter(plan, 1000);
    expect(record.nodes[2]?.arrivals).toBe(0);
    expect(record.nodes[1]).toMatchObject({ arrivals: 1, completed: 0 });
  });

  it("retries with exponential backoff", () => {
    const site = { retries: 2, backoffMs: 100, networkMs: 4 };
    // Attempts start at 0, 104, and 308 ms, and each takes 4 ms.
    expect(endTimesAndOutcomes(callerAndCallee(site, reject, requestsAt(0)), 1000)).toEqual([[312, "error"]]);
    const record = recordAfter({ ...callerAndCallee(site, reject, requestsAt(0)), tracedRequests: 1 }, 1000);
    expect(record.edges[0]).toMatchObject({ attempts: 3, retries: 2 });
    const pauses = record.traces[0]?.spans.filter(({ type }) => type === "pause");
    expect(pauses?.map(({ startMs, endMs }) => [startMs, endMs])).toEqual([
      [4, 104],
      [108, 308],
    ]);
  });

  it("waits a uniform time between 0 and the backoff if jitter is on", () => {
    const times = Array.from({ length: 2000 }, (_, index) => 1000 * index);
    const record = recordAfter(
      {
        ...callerAndCallee({ retries: 1, backoffMs: 100, jitter: true }, reject, requestsAt(...times)),
        tracedRequests: 2000,
      },
      2e6,
    );
    const pauses = record.traces.map(({ arrivedMs, endedMs }) => (endedMs ?? 0) - arrivedMs);
    expect(Math.max(...pauses)).toBeLessThan(100);
    expect(Math.abs(pauses.reduce((sum, pause) => sum + pause, 0) / pauses.length - 50)).toBeLessThan(3);
  });

  it("starts the retry backoff when the timeout fires", () => {
    const plan = callerAndCallee({ timeoutMs: 10, retries: 1, backoffMs: 7 }, delayOf(30), requestsAt(0));
    expect(endTimesAndOutcomes(plan, 100)).toEqual([[27, "timeout"]]);
    expect(recordAfter(plan, 100).nodes[1]).toMatchObject({ arrivals: 2, completed: 2 });
  });

  it("stays within its retry budget", () => {
    const times = Array.from({ length: 1000 }, (_, index) => index);
    const plan = callerAndCallee({ retries: 3 }, reject, requestsAt(...times), { edge: { retryBudgetRatio: 0.1 } });
    expect(recordAfter(plan, 5000).edges[0]).toMatchObject({ calls: 1000, retries: 100, retriesOverBudget: 1000 });
  });

  it("passes through a circuit breaker that opens, reopens after a failed probe, and then closes", () => {
    const circuitBreaker = {
      instances: 1,
      failureRatio: 0.5,
      minimumCalls: 4,
      windowMs: 1000,
      openMs: 500,
      halfOpenCalls: 2,
    };
    const times = Array.from({ length: 16 }, (_, index) => 50 + 100 * index);
    const plan = callerAndCallee({ circuitBreaker }, delayOf(0), requestsAt(...times), {
      timeline: [{ type: "errors", node: 1, ratio: 1, startMs: 0, endMs: 1000 }],
    });
    const rejected = Array.from({ length: 4 }, () => "breaker-open");
    const failed = Array.from({ length: 4 }, () => "error");
    expect(latenciesOf(plan, 2000)).toEqual([...failed, ...rejected, "error", ...rejected, 0, 0, 0]);
    const record = recordAfter(plan, 2000);
    expect(record.breakers[0]).toEqual({ edge: 0, opened: 2, openIntegralMs: 1000 });
    expect(record.eventLog.filter(({ edge }) => edge === 0).map(({ type, atMs }) => [type, atMs])).toEqual([
      ["breaker-opened", 350],
      ["breaker-half-open", 850],
      ["breaker-opened", 850],
      ["breaker-half-open", 1350],
      ["breaker-closed", 1450],
    ]);
  });

  it("sends a hedged request and uses the first response", () => {
    const plan = callerAndCallee({ hedgeAfterMs: 4 }, workOf(0, 10, 0), requestsAt(0), { servers: 2 });
    expect(latenciesOf(plan, 100)).toEqual([10]);
    expect(recordAfter(plan, 100).edges[0]).toMatchObject({ calls: 1, attempts: 2, hedges: 1 });
    expect(recordAfter(plan, 100).nodes[1]).toMatchObject({ arrivals: 2, completed: 2 });
  });

  it("cuts p99 latency for 1.62% extra load if hedged after 5 ms", () => {
    const occasionallySlow: Program = {
      op: "choice",
      options: [
        { probability: 0.99, step: delayOf(1, 1) },
        { probability: 0.01, step: delayOf(100, 1) },
      ],
    };
    const run = (hedgeAfterMs: number | null) =>
      recordAfter(
        { ...callerAndCallee({ hedgeAfterMs }, occasionallySlow, { ratePerSecond: 1000 }), tracedRequests: 1 },
        60_000,
      );
    const plain = run(null).journeys[0]?.latencyMs;
    const hedged = run(5);
    const p99 = (sketch: typeof plain): number =>
      sketch === undefined ? Number.NaN : deserializeSketch(sketch).quantile(0.99);
    expect(Math.abs(p99(plain) - 7.26)).toBeLessThan(1.6);
    expect(Math.abs(p99(hedged.journeys[0]?.latencyMs) - 5.35)).toBeLessThan(0.2);
    expect(Math.abs((hedged.edges[0]?.hedges ?? 0) / (hedged.edges[0]?.calls ?? 1) - 0.0162)).toBeLessThan(0.002);
  });

  it("uses the fallback after all attempts fail", () => {
    const fallback = (attempt: Program): PartialPlan => ({
      nodes: [{}, {}, {}],
      edges: [
        { source: 0, target: 1 },
        { source: 0, target: 2 },
      ],
      routines: [
        {
          node: 0,
          program: { op: "fallback", attempt: { op: "call", call: 0 }, otherwise: { op: "call", call: 1 } },
        },
        { node: 1, program: attempt },
        { node: 2, program: delayOf(7) },
      ],
      calls: [
        { edge: 0, routine: 1, timeoutMs: 5, retries: 1 },
        { edge: 1, routine: 2 },
      ],
      journeys: [requestsAt(0)],
    });
    expect(latenciesOf(fallback(reject), 100)).toEqual([7]);
    expect(latenciesOf(fallback(delayOf(50)), 100)).toEqual([17]);
    expect(latenciesOf(fallback(delayOf(3)), 100)).toEqual([3]);
  });
});

describe("a blocking call", () => {
  it("occupies a concurrency slot until the response arrives", () => {
    const blocking: PartialPlan = {
      nodes: [{}, {}],
      stations: [{ node: 0 }],
      edges: [{ source: 0, target: 1 }],
      routines: [
        {
          node: 0,
          program: { op: "hold", station: 0, body: { op: "sequence", steps: [delayOf(5), { op: "call", call: 0 }] } },
        },
        { node: 1, program: delayOf(20) },
      ],
      calls: [{ edge: 0, routine: 1 }],
      journeys: [requestsAt(0, 1)],
    };
    expect(latenciesOf(blocking, 100)).toEqual([25, 49]);
    expect(recordAfter(blocking, 100).stations[0]).toMatchObject({ busyIntegralMs: 50, waitingIntegralMs: 24 });
    const failing = { ...blocking, routines: [...blocking.routines.slice(0, 1), { node: 1, program: reject }] };
    expect(latenciesOf(failing, 100)).toEqual(["error", "error"]);
    expect(recordAfter(failing, 100).stations[0]).toMatchObject({ departures: 2, busyIntegralMs: 10 });
  });

  it("occupies a pooled connection, and time in the pool's queue counts toward the timeout", () => {
    const pooled = (timeoutMs: number | null): PartialPlan => ({
      nodes: [{}, {}],
      stations: [{ node: 0, edge: 0 }],
      edges: [{ source: 0, target: 1 }],
      routines: [
        { node: 0, program: { op: "call", call: 0 } },
        { node: 0, edge: 0, program: { op: "hold", station: 0, body: { op: "call", call: 1 } } },
        { node: 1, program: delayOf(20) },
      ],
      calls: [
        { edge: 0, routine: 1, timeoutMs },
        { edge: 0, routine: 2 },
      ],
      journeys: [requestsAt(0, 1)],
    });
    expect(latenciesOf(pooled(null), 100)).toEqual([20, 39]);
    expect(latenciesOf(pooled(30), 100)).toEqual([20, "timeout"]);
    expect(recordAfter(pooled(30), 100).edges[0]).toMatchObject({ calls: 2, attempts: 2, timeouts: 1 });
  });
});
