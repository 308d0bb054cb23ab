import { describe, expect, it } from "vitest";
import { client, type DesignText, reportOf, serves } from "./design-reports.ts";
import { expectNear, simulated } from "./simulation-helpers.ts";

const byPriority = { discipline: "priority" };
const journeys = (high: number, low: number) => [
  { id: "low", source: "client", ratePerSecond: low, priority: "low", operation: "write" },
  { id: "high", source: "client", ratePerSecond: high, priority: "critical" },
];

function priorityDesign(high: number, low: number, settings: object = {}): DesignText {
  return {
    nodes: [client, ["db", "relational-database", serves(10, 1, { ...byPriority, ...settings })]],
    edges: [["client", "db"]],
    journeys: journeys(high, low),
  };
}

describe("request priorities", () => {
  it("match Cobham's formula for M/G/1", () => {
    const { journey, node } = reportOf(priorityDesign(20, 20, { variability: 0, writeWork: 3 }));
    const residualMs = (0.02 * 100 + 0.02 * 900) / 2;
    expectNear(journey("high").latencyMs.mean, 10 + residualMs / 0.8);
    expectNear(journey("low").latencyMs.mean, 30 + residualMs / (0.8 * 0.2));
    expectNear(node("db").waitMs.mean, (12.5 + 62.5) / 2);
  });

  it("keep high-priority requests stable under overload and give the remaining capacity to low priority", () => {
    const text = priorityDesign(40, 50, { writeWork: 3 });
    const { journey, node } = reportOf(text);
    const meanMs = 10 + (0.4 * 10 + 0.6 * 30) / 0.6;
    expectNear(journey("high").latencyMs.mean, meanMs);
    expect(journey("low").latencyMs.mean).toBeNull();
    expectNear(journey("low").completedPerSecond, 20);
    expectNear(node("db").backlogGrowthPerSecond, 30);
    expectNear(simulated(text, 500).journey("high").latencyMs.mean.value, meanMs, 0.08);
  });

  it("drop the lowest priority first", () => {
    // At twice its capacity, a server with two queue slots is busy 14/15 of the time and rejects 8/15 of requests.
    // High-priority requests fill both slots for (1/4) / (1 + 1/2 + 1/4) of the busy time.
    const text = priorityDesign(50, 150, { queueLimit: 2 });
    for (const [{ journey }, tolerance] of [
      [reportOf(text), 1e-6],
      [simulated(text, 400), 0.1],
    ] as const) {
      expectNear(journey("high").errorRate, 2 / 15, tolerance);
      expectNear(journey("low").errorRate, 2 / 3, tolerance);
    }
  });

  // If the model is exact, the tolerance covers only simulation noise. Approximate models had errors of up to 7%, or
  // 16% for the lowest priority in a short, overloaded queue.
  it.each([
    ["M/M/4", priorityDesign(140, 140, serves(10, 4)), 0.08],
    ["M/D/1", priorityDesign(35, 35, { variability: 0 }), 0.08],
    ["M/H/4", priorityDesign(120, 120, serves(10, 4, { variability: 2 })), 0.15],
    ["round robin", priorityDesign(140, 140, { instances: 4, dispatch: "round-robin" }), 0.15],
    ["least connections", priorityDesign(160, 160, { instances: 4, dispatch: "least-connections" }), 0.15],
    ["a short queue", priorityDesign(40, 70, { queueLimit: 10 }), 0.2],
    ["patience", priorityDesign(40, 50, { patienceMs: 200 }), 0.15],
    ["blocking I/O", priorityDesign(35, 35, { holdsWorkerWhileWaiting: true }), 0.1],
  ])("match simulated latencies: %s", (_, text, tolerance) => {
    const solved = reportOf(text);
    const run = simulated(text, 200_000 / solved.node("db").arrivalsPerSecond);
    for (const id of ["high", "low"]) {
      for (const metric of ["mean", "p95"] as const) {
        expectNear(solved.journey(id).latencyMs[metric], run.journey(id).latencyMs[metric].value, tolerance);
      }
    }
  });

  it("warn if they have no effect or the analysis ignores them", () => {
    expect(reportOf(priorityDesign(1, 1, { discipline: "first-come" })).report.warnings.join()).toContain(
      "Journey priorities have no effect",
    );
    const users = { id: "users", source: "client", users: 3, thinkTimeMs: 100 };
    const { report } = reportOf({ ...priorityDesign(1, 1), journeys: [...journeys(1, 1), users] });
    expect(report.warnings.join()).toContain("The analysis ignores priorities at db");
  });
});

describe.each([false, true])("message priorities, with blocking I/O %s", (holdsWorkerWhileWaiting) => {
  const queued = (low: number): DesignText => ({
    nodes: [
      client,
      ["queue", "queue", serves(1e-3, 1, byPriority)],
      ["worker", "worker", serves(10, 1, { holdsWorkerWhileWaiting })],
      ["mail", "service", serves(1e-6)],
    ],
    edges: [
      ["client", "queue"],
      ["queue", "worker"],
      ["worker", "mail", { calls: { high: 1 } }],
    ],
    journeys: journeys(10, low),
  });

  it("match the queueing delays in the queue's documentation", () => {
    const [critical, low] = reportOf(queued(80)).node("worker").priorities ?? [];
    expectNear(critical?.waitMs.mean, 10, 1e-4);
    expectNear(low?.waitMs.mean, 100, 1e-4);
  });

  it("let critical messages bypass a low-priority backlog", () => {
    const { node } = reportOf(queued(300));
    expectNear(node("worker").priorities?.[0]?.waitMs.mean, 10 / 0.9, 1e-4);
    expectNear(node("mail").arrivalsPerSecond, 10);
    const run = simulated(queued(300), 20);
    expectNear(run.node("mail").arrivalsPerSecond, run.journey("high").offeredPerSecond, 0.02);
  });
});
