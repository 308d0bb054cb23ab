import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { prepareAnalysis, reportAt } from "#src/analysis/compile/analyze.ts";
import type { InstancePlan, PlanOptions } from "#src/analysis/planning/instances/instance-plan.ts";
import { computeInstancePlan, planInstances } from "#src/analysis/planning/instances/plan-instances.ts";
import { updateNode } from "#src/analysis/remedies/graph-edits.ts";
import type { Design } from "#src/core/design/document.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import type { SolverReport } from "#src/core/results/solver-report.ts";
import { type DesignText, serves } from "../models/design-reports.ts";
import { randomDesign } from "../models/random-designs.ts";

function designOf(file: string): Design {
  const read = readDesignFile(file, kindDirectory);
  if (!read.ok) throw new Error(JSON.stringify(read.problem));
  return read.value;
}

function designFrom({ nodes, edges, journeys = [] }: DesignText): Design {
  return designOf(
    JSON.stringify({
      format: "plimsoll",
      version: 1,
      journeys,
      nodes: nodes.map(([id, kind, settings]) => ({ id, kind, ...(settings && { settings }) })),
      edges: edges.map(([source, target, settings]) => ({
        id: `${source}-${target}`,
        source,
        target,
        settings: { networkMs: 0, ...settings },
      })),
    }),
  );
}

function planOf(design: Design, options: PlanOptions = {}): InstancePlan {
  const outcome = computeInstancePlan(design, catalog, options);
  if (!outcome.ok) throw new Error(JSON.stringify(outcome.problem));
  return outcome.value;
}

function withInstances(design: Design, counts: Readonly<Record<string, number>>): Design {
  return Object.entries(counts).reduce((changed, [id, instances]) => updateNode(changed, id, { instances }), design);
}

function applyPlan(design: Design, plan: InstancePlan): Design {
  return withInstances(design, Object.fromEntries(plan.changes.map(({ node, to }) => [node, to])));
}

function reportOf(design: Design, load: number): SolverReport {
  const prepared = prepareAnalysis(design, catalog);
  if (!prepared.ok) throw new Error(JSON.stringify(prepared.problem));
  return reportAt(prepared.value, load);
}

function meetsGoals(report: SolverReport, headroom: number): boolean {
  return (
    report.nodes.every((node) => node.unclippedUtilization <= (1 - headroom) * (1 + 1e-9)) &&
    report.nodes.every(
      ({ instances: n, unclippedUtilization }) => n === null || n === 1 || unclippedUtilization * n < n - 1,
    ) &&
    report.journeys.every(({ targets }) => targets.every(({ met }) => met))
  );
}

const journey = (overrides: object = {}) => ({ id: "j", source: "client", ratePerSecond: 250, ...overrides });
const client = ["client", "client"] as const;
const from = (percentile: number, ms: number) => ({ latencyTargets: [{ percentile, ms }] });

describe("planning for capacity", () => {
  it("follows the utilization law: 250 req/s at 100 req/s per instance with 30% headroom needs 4 instances", () => {
    const design = designFrom({
      nodes: [client, ["api", "service", serves(10)]],
      edges: [["client", "api"]],
      journeys: [journey()],
    });
    const plan = planOf(design);
    expect(plan.changes).toEqual([
      {
        node: "api",
        from: 1,
        to: 4,
        settings: { instances: 4 },
        because: { of: "headroom", node: "api", utilization: expect.closeTo(2.5 / 3, 11) },
        utilizationBefore: 2.5,
        utilizationAfter: 0.625,
      },
    ]);
    // An instance with 4 vCPUs and 16 GB costs $0.192/hour.
    expect(plan.before).toMatchObject({ instances: 1, maxLoad: 0.4, monthlyCost: 140.16 });
    expect(plan.after).toMatchObject({ instances: 4, maxLoad: 1.6, monthlyCost: 560.64 });
    expect([plan.before.verdict.passed, plan.after.verdict.passed]).toEqual([false, true]);
    // Three instances would serve the load, but not with one of them down.
    expect(planOf(design, { headroom: 0 }).changes).toMatchObject([{ to: 4, because: { of: "limit" } }]);
    expect(planOf(design, { headroom: 0.5 }).changes[0]?.to).toBe(5);
    expect(planOf(design, { load: 4 }).changes[0]?.to).toBe(15);
  });

  it("finds large instance counts in few evaluations", () => {
    const design = designFrom({
      nodes: [client, ["api", "service", serves(10)], ["store", "key-value-store", serves(1)]],
      edges: [
        ["client", "api"],
        ["api", "store", { calls: 2 }],
      ],
      journeys: [journey({ ratePerSecond: 40_000 })],
    });
    const plan = planOf(design);
    expect(plan.changes.map(({ node, to }) => [node, to])).toEqual([
      ["api", 572],
      ["store", 115],
    ]);
    expect([...planInstances(design, catalog)].length).toBeLessThan(30);
  });

  it("sizes a blocking service by its total blocking time", () => {
    // Each request blocks a thread for its own 10 ms, plus the downstream 40 ms and queueing delay.
    const design = designFrom({
      nodes: [
        client,
        ["api", "service", serves(10, 10, { holdsWorkerWhileWaiting: true })],
        ["store", "key-value-store", serves(40, 4)],
      ],
      edges: [
        ["client", "api"],
        ["api", "store"],
      ],
      journeys: [journey()],
    });
    const plan = planOf(design);
    expect(meetsGoals(reportOf(applyPlan(design, plan), 1), 0.3)).toBe(true);
    for (const { node, to } of plan.changes) {
      expect(meetsGoals(reportOf(withInstances(applyPlan(design, plan), { [node]: to - 1 }), 1), 0.3)).toBe(false);
    }
    expect(plan.changes.map(({ node }) => node)).toEqual(["api", "store"]);
  });

  it("removes spare instances only if allowed, and keeps at least two if there were several", () => {
    const design = designFrom({
      nodes: [client, ["api", "service", serves(1, 1, { instances: 6 })], ["b", "service", serves(1)]],
      edges: [
        ["client", "api"],
        ["api", "b"],
      ],
      journeys: [journey()],
    });
    expect(planOf(design).changes).toEqual([]);
    expect(planOf(design, { mayReduce: true }).changes).toMatchObject([{ node: "api", from: 6, to: 2, because: null }]);
    const available = { ...journey(), availabilityTarget: 0.999 };
    const strict = designFrom({
      nodes: [client, ["api", "service", serves(1, 1, { instances: 6, mtbfHours: 9, mttrMinutes: 60 })]],
      edges: [["client", "api"]],
      journeys: [available],
    });
    // 0.1³ = 0.001, so three instances are required. Two give only 99%.
    expect(planOf(strict, { mayReduce: true }).changes).toMatchObject([
      { node: "api", from: 6, to: 3, because: { of: "availability", target: 0.999 } },
    ]);
  });
});

describe("a component that can't scale further", () => {
  it("gets only the instances that help, and is reported", () => {
    // With four partitions, a fifth consumer would be idle. Each consumer gets 500 msg/s and can process 300.
    const design = designFrom({
      nodes: [
        client,
        ["log", "stream", { partitions: 4 }],
        ["counter", "worker", { concurrency: 1, capacityPerSecond: 300, latencyMs: 4 }],
      ],
      edges: [
        ["client", "log"],
        ["log", "counter"],
      ],
      journeys: [{ id: "j", source: "client", operation: "write", ratePerSecond: 2000 }],
    });
    const plan = planOf(design);
    expect(plan.changes).toMatchObject([{ node: "counter", from: 1, to: 4 }]);
    expect(plan.stuck).toMatchObject([{ node: "counter", reason: expect.stringContaining("partitions") }]);
    expect(plan.stuck[0]?.utilization).toBeCloseTo(500 / 300, 9);
  });
});

describe("latency SLOs", () => {
  /**
   * Tries every instance count from 1 to `maxInstances` per component. Returns the smallest total that meets all goals.
   */
  function minTotalInstances(
    design: Design,
    nodeIds: readonly string[],
    maxInstances: number,
    headroom: number,
  ): number {
    let minTotal = Number.POSITIVE_INFINITY;
    const counts = nodeIds.map(() => 1);
    for (;;) {
      const total = counts.reduce((sum, count) => sum + count, 0);
      if (total < minTotal) {
        const tried = withInstances(design, Object.fromEntries(nodeIds.map((id, index) => [id, counts[index] ?? 1])));
        if (meetsGoals(reportOf(tried, 1), headroom)) minTotal = total;
      }
      let position = 0;
      while (position < nodeIds.length && counts[position] === maxInstances) counts[position++] = 1;
      if (position === nodeIds.length) return minTotal;
      counts[position] = (counts[position] ?? 0) + 1;
    }
  }

  const path = [
    ["client", "a"],
    ["a", "b"],
  ] as const;
  const cases: readonly (readonly [string, DesignText, readonly string[]])[] = [
    [
      "a slow and a fast component in sequence",
      {
        nodes: [client, ["a", "service", serves(10)], ["b", "service", serves(4)]],
        edges: path,
        journeys: [journey(from(99, 80))],
      },
      ["a", "b"],
    ],
    [
      "shared queues with p50 and p99 SLOs",
      {
        nodes: [
          client,
          ["a", "service", serves(10, 2, { dispatch: "shared-queue" })],
          ["b", "service", serves(6, 1, { dispatch: "shared-queue", variability: 2 })],
        ],
        edges: path,
        journeys: [
          journey({
            latencyTargets: [
              { percentile: 50, ms: 13 },
              { percentile: 99, ms: 100 },
            ],
          }),
        ],
      },
      ["a", "b"],
    ],
    [
      "two journeys through three components",
      {
        nodes: [
          client,
          ["a", "service", serves(4)],
          ["b", "service", serves(8)],
          ["c", "service", serves(6, 2, { dispatch: "round-robin" })],
        ],
        edges: [
          ["client", "a"],
          ["a", "b", { calls: { j: 1 } }],
          ["a", "c", { calls: { k: 1 } }],
        ],
        journeys: [
          { id: "j", source: "client", ratePerSecond: 120, ...from(95, 40) },
          { id: "k", source: "client", ratePerSecond: 80, ...from(99, 45) },
        ],
      },
      ["a", "b", "c"],
    ],
    [
      "blocking calls to a data store",
      {
        nodes: [
          client,
          ["a", "service", serves(5, 2, { holdsWorkerWhileWaiting: true })],
          ["b", "key-value-store", serves(10, 2)],
        ],
        edges: path,
        journeys: [journey({ ratePerSecond: 200, ...from(95, 45) })],
      },
      ["a", "b"],
    ],
  ];

  it.each(cases)("are met with the smallest possible instance total: %s", (_, text, nodeIds) => {
    const design = designFrom(text);
    const plan = planOf(design);
    expect(plan.targets.map(({ outcome }) => outcome)).toEqual(plan.targets.map(() => "met"));
    expect(meetsGoals(reportOf(applyPlan(design, plan), 1), 0.3)).toBe(true);
    expect(plan.after.instances).toBe(minTotalInstances(design, nodeIds, nodeIds.length === 2 ? 14 : 7, 0.3));
    expect(plan.changes.some(({ because }) => because?.of === "latency")).toBe(true);
  });

  it("are impossible if below the latency with no queueing, and the contributors are listed in order", () => {
    const design = designFrom({
      nodes: [client, ["a", "service", serves(10, 1, { latencyMs: 12 })], ["b", "service", serves(40, 4)]],
      edges: [
        ["client", "a", { networkMs: 3 }],
        ["a", "b"],
      ],
      journeys: [journey(from(50, 30))],
    });
    const plan = planOf(design);
    const [target] = plan.targets;
    expect(target).toMatchObject({ outcome: "impossible", beforeMs: null });
    // Finds the median of the sum of two exponential service times (10 ms and 40 ms) by bisection. Delay adds 2 ms, and
    // the network 3 ms.
    const cdf = (t: number) => 1 - (40 * Math.exp(-t / 40) - 10 * Math.exp(-t / 10)) / 30;
    let [low, high] = [0, 200];
    for (let step = 0; step < 60; step++)
      [low, high] = cdf((low + high) / 2) < 0.5 ? [(low + high) / 2, high] : [low, (low + high) / 2];
    expect(target?.floorMs).toBeCloseTo(low + 5, 4);
    expect(target?.contributors.map(({ node }) => node)).toEqual(["b", "a"]);
    expect(target?.contributors[0]?.serviceMs).toBeCloseTo(40, 9);
    expect(target?.contributors[1]).toMatchObject({ networkMs: 3 });
    expect(target?.contributors[1]?.serviceMs).toBeCloseTo(12, 9);
    // The planner still keeps every component below the utilization target.
    for (const node of reportOf(applyPlan(design, plan), 1).nodes)
      expect(node.unclippedUtilization).toBeLessThanOrEqual(0.7);
  });

  it("are blocked by queueing at a third-party service", () => {
    const design = designFrom({
      nodes: [client, ["a", "service", serves(2)], ["paid", "external-api", serves(10, 3)]],
      edges: [
        ["client", "a"],
        ["a", "paid"],
      ],
      journeys: [journey(from(99, 60))],
    });
    const plan = planOf(design);
    expect(plan.targets[0]).toMatchObject({ outcome: "stuck" });
    expect(plan.targets[0]?.contributors[0]?.node).toBe("paid");
    expect(plan.targets[0]?.contributors[0]?.waitMs).toBeGreaterThan(1);
    expect(plan.stuck).toMatchObject([{ node: "paid", reason: expect.stringContaining("third-party service") }]);
    expect(plan.stuck[0]?.utilization).toBeCloseTo(2.5 / 3, 9);
    expect(plan.changes).toMatchObject([{ node: "a", to: 1 }].filter(({ to }) => to > 1));
  });

  it("are blocked by queueing at a single-writer database", () => {
    const design = designFrom({
      nodes: [client, ["a", "service", serves(2)], ["primary", "relational-database", serves(10, 3)]],
      edges: [
        ["client", "a"],
        ["a", "primary"],
      ],
      journeys: [journey(from(99, 60))],
    });
    expect(planOf(design).stuck).toMatchObject([{ node: "primary", reason: expect.stringContaining("shards") }]);
  });

  it("have unbounded latency behind an overloaded third-party service, which the plan names", () => {
    const design = designFrom({
      nodes: [client, ["a", "service", serves(2)], ["paid", "external-api", serves(10)]],
      edges: [
        ["client", "a"],
        ["a", "paid"],
      ],
      journeys: [journey(from(99, 60))],
    });
    const plan = planOf(design);
    expect(plan.targets[0]).toMatchObject({ outcome: "stuck", afterMs: null });
    expect(plan.stuck).toMatchObject([{ node: "paid", utilization: 2.5 }]);
    expect(plan.targets[0]?.contributors[0]).toMatchObject({ node: "paid", waitMs: null });
  });
});

describe("a plan for a random design", () => {
  it("matches a new analysis of the changed design, and respects the minimum instance counts", async () => {
    let planned = 0;
    await fc.assert(
      fc.property(randomDesign, fc.constantFrom(0.5, 1, 3), fc.boolean(), ({ file }, load, mayReduce) => {
        const read = readDesignFile(file, kindDirectory);
        if (!read.ok || /"style":"holding"/.test(file)) return;
        const design = read.value;
        const outcome = computeInstancePlan(design, catalog, { load, mayReduce });
        if (!outcome.ok) return;
        const plan = outcome.value;
        const changed = applyPlan(design, plan);
        const report = reportOf(changed, load);
        const stuck = new Set(plan.stuck.map(({ node }) => node));
        for (const node of report.nodes) {
          if (!stuck.has(node.id)) expect(node.unclippedUtilization).toBeLessThanOrEqual(0.7 * (1 + 1e-8));
        }
        if (stuck.size === 0) expect(report.maxLoad ?? Number.POSITIVE_INFINITY).toBeGreaterThanOrEqual(load);
        for (const target of plan.targets) {
          const found = report.journeys
            .find(({ id }) => id === target.journey)
            ?.targets.find(({ percentile, ms }) => percentile === target.percentile && ms === target.ms);
          expect(found?.met).toBe(target.outcome === "met");
        }
        for (const change of plan.changes) {
          planned += 1;
          expect(change.to).not.toBe(change.from);
          if (!mayReduce) expect(change.to).toBeGreaterThan(change.from);
          else expect(change.to).toBeGreaterThanOrEqual(Math.min(2, change.from));
          if (change.because === null) expect(change.to).toBe(Math.min(2, change.from));
        }
      }),
      { seed: 20261122, numRuns: 45 },
    );
    expect(planned).toBeGreaterThan(12);
  }, 120_000);
});
