import { describe, expect, it } from "vitest";
import {
  delayOf,
  latenciesOf,
  type PartialPlan,
  recordAfter,
  requestsAt,
  sequenceOf,
  workOf,
} from "#tests/support/engine/simulation-plans.ts";
import type { Program } from "../../model/analysis-model.ts";

const reject: Program = { op: "reject", probability: 1 };

function singleNode(
  program: Program,
  journey: PartialPlan["journeys"][number],
  overrides: Partial<PartialPlan> = {},
): PartialPlan {
  return { nodes: [{}], routines: [{ node: 0, program }], journeys: [journey], ...overrides };
}

const parallel = (branches: readonly Program[], needed: number | null): Program => ({
  op: "parallel",
  branches,
  needed,
});

function meanLatency(program: Program): number {
  const { sum = 0, total = 1 } =
    recordAfter(singleNode(program, { ratePerSecond: 1000 }), 40_000).journeys[0]?.latencyMs ?? {};
  return sum / total;
}

describe("simulated join", () => {
  it("waits for all branches, or for the required number", () => {
    expect(latenciesOf(singleNode(parallel([delayOf(5), delayOf(9)], null), requestsAt(0)), 50)).toEqual([9]);
    expect(latenciesOf(singleNode(parallel([delayOf(5), delayOf(9)], 1), requestsAt(0)), 50)).toEqual([5]);
    expect(latenciesOf(singleNode(parallel([delayOf(5), delayOf(9), delayOf(7)], 2), requestsAt(0)), 50)).toEqual([7]);
  });

  it("matches the order statistics of exponential branches", () => {
    const branches = (count: number): Program[] => Array.from({ length: count }, () => delayOf(1, 1));
    expect(Math.abs(meanLatency(parallel(branches(2), null)) - 1.5)).toBeLessThan(0.03);
    expect(Math.abs(meanLatency(parallel(branches(3), 2)) - 5 / 6)).toBeLessThan(0.02);
    expect(Math.abs(meanLatency(parallel(branches(5), 3)) - (1 / 5 + 1 / 4 + 1 / 3))).toBeLessThan(0.02);
  });

  it("fails as soon as the required number of branches can no longer succeed", () => {
    const failing = (timeMs: number): Program => sequenceOf(delayOf(timeMs), reject);
    const twoOfThree = singleNode(parallel([failing(2), failing(6), delayOf(9)], 2), requestsAt(0));
    const record = recordAfter({ ...twoOfThree, tracedRequests: 1 }, 50);
    expect(record.traces[0]).toMatchObject({ endedMs: 6, outcome: "error" });
    expect(latenciesOf(singleNode(parallel([failing(2), delayOf(6), delayOf(9)], 2), requestsAt(0)), 50)).toEqual([9]);
    expect(latenciesOf(singleNode(parallel([failing(2), delayOf(6)], null), requestsAt(0)), 50)).toEqual(["error"]);
  });

  it("ignores optional branches that are skipped", () => {
    const optional: Program = { op: "repeat", meanCalls: 0.5, step: delayOf(10) };
    expect(Math.abs(meanLatency(parallel([optional, optional], null)) - 7.5)).toBeLessThan(0.1);
    // The request requires 2 responses, but it waits only for the one parallel branch that runs.
    expect(meanLatency(parallel([{ ...optional, meanCalls: 0 }, delayOf(3)], 2))).toBeCloseTo(3, 9);
    const repeated: Program = { op: "repeat", meanCalls: 3, step: delayOf(2) };
    expect(latenciesOf(singleNode(parallel([repeated, delayOf(5)], null), requestsAt(0)), 50)).toEqual([6]);
  });
});

describe("parallel branches on the same node", () => {
  it.each(["hash", "random"] as const)("run on separate instances under %s dispatch", (dispatch) => {
    const plan = singleNode(
      parallel([workOf(0, 10, 0), workOf(0, 10, 0), workOf(0, 10, 0)], null),
      requestsAt(0, 50, 100),
      {
        stations: [{ node: 0, queues: 3, dispatch }],
      },
    );
    expect(latenciesOf(plan, 200)).toEqual([10, 10, 10]);
  });
});

describe("simulated program", () => {
  it("repeats a step for the integer part of the count, and once more with the fraction as probability", () => {
    const plan = singleNode({ op: "repeat", meanCalls: 2.25, step: delayOf(10) }, { ratePerSecond: 1000 });
    const { sum = 0, total = 1, minimum, maximum } = recordAfter(plan, 20_000).journeys[0]?.latencyMs ?? {};
    expect([minimum, maximum].map((value) => Math.round(value ?? 0))).toEqual([20, 30]);
    expect(Math.abs(sum / total - 22.5)).toBeLessThan(0.2);
  });

  it("runs nested repeats", () => {
    const inner: Program = { op: "repeat", meanCalls: 3, step: delayOf(1) };
    const nestedRepeat: Program = { op: "repeat", meanCalls: 2, step: sequenceOf(inner, delayOf(10)) };
    expect(latenciesOf(singleNode(nestedRepeat, requestsAt(0)), 100)).toEqual([26]);
  });

  it("acquires a second server while holding the first, and releases both", () => {
    const stations = [{ node: 0 }, { node: 0 }];
    const inner: Program = { op: "hold", station: 1, body: delayOf(4) };
    const outer: Program = { op: "hold", station: 0, body: sequenceOf(delayOf(3), inner, delayOf(2)) };
    const plan = singleNode(outer, requestsAt(0, 1), { stations });
    expect(latenciesOf(plan, 100)).toEqual([9, 17]);
    expect(recordAfter(plan, 100).stations.map(({ busyIntegralMs }) => busyIntegralMs)).toEqual([18, 8]);
  });

  it("blocks its worker during a fallback", () => {
    const attempt = sequenceOf(delayOf(3), reject);
    const body: Program = { op: "fallback", attempt, otherwise: delayOf(4) };
    const plan = singleNode({ op: "hold", station: 0, body }, requestsAt(0, 0), { stations: [{ node: 0 }] });
    expect(latenciesOf(plan, 100)).toEqual([7, 14]);
  });

  it("picks choices by probability and routes by weight", () => {
    const options = [
      { probability: 0.3, step: delayOf(10) },
      { probability: 0.7, step: delayOf(20) },
    ];
    expect(Math.abs(meanLatency({ op: "choice", options }) - 17)).toBeLessThan(0.15);
    const weighted = options.map(({ probability, step }) => ({ fraction: probability, step }));
    expect(Math.abs(meanLatency({ op: "route", policy: "random", options: weighted }) - 17)).toBeLessThan(0.15);
    // Unlike random routing, round robin splits traffic exactly by weight, so the tolerance is tighter.
    expect(meanLatency({ op: "route", policy: "round-robin", options: weighted })).toBeCloseTo(17, 2);
  });

  it("sends an async message without blocking", () => {
    const plan: PartialPlan = {
      nodes: [{}, {}],
      stations: [{ node: 1 }],
      edges: [{ source: 0, target: 1 }],
      routines: [
        { node: 0, program: sequenceOf({ op: "send", call: 0 }, delayOf(3)) },
        { node: 1, program: workOf(0, 50, 0) },
      ],
      calls: [{ edge: 0, routine: 1, networkMs: 10 }],
      journeys: [requestsAt(0)],
    };
    const record = recordAfter({ ...plan, tracedRequests: 1 }, 100);
    expect(record.traces[0]?.endedMs).toBe(3);
    expect(record.nodes[1]).toMatchObject({ arrivals: 1, completed: 1 });
    expect(record.traces[0]?.spans.find(({ type }) => type === "service")).toMatchObject({ startMs: 5, endMs: 55 });
  });

  it("is admitted up to a rate limiter's rate and rejected above it", () => {
    const limiter = { node: 0, policy: "token-bucket", ratePerSecond: 100, burst: 2, windowMs: 1000 } as const;
    const plan = singleNode({ op: "limit", limiter: 0 }, requestsAt(0, 1, 2, 11, 12, 22), { limiters: [limiter] });
    expect(latenciesOf(plan, 50)).toEqual([0, 0, "limited", 0, "limited", 0]);
    expect(recordAfter(plan, 50).limiters[0]).toEqual({ asked: 6, passed: 4 });
  });
});
