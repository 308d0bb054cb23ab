import { describe, expect, it } from "vitest";
import { client, type DesignText, type NodeText, reportOf, serves } from "./design-reports.ts";
import { expectNear, simulated } from "./simulation-helpers.ts";

// Fit and measurements: Baron Schwartz, "Practical Scalability Analysis with the Universal Scalability Law", as tabulated in
// ModelTest.java of codahale/usl4j.
const fit = { contention: 0.02671591, coherency: 0.0007690945 };
const serviceMs = 1000 / 995.6486;
const measured = [
  [1, 955.16],
  [4, 3548.68],
  [8, 6531.08],
  [16, 9897.24],
  [32, 12_074.39],
] as const;

function database(users: number, thinkTimeMs: number, settings: object): DesignText {
  return {
    nodes: [client, ["db", "service", { instances: 1, ...settings }]],
    edges: [["client", "db"]],
    journeys: [{ id: "j", source: "client", users, thinkTimeMs }],
  };
}

describe("contention with a fixed number of users", () => {
  it.each(measured)("is within 10 percent of the published throughput for %d clients", (users, perSecond) => {
    const { journey, node } = reportOf(database(users, 0, serves(serviceMs, 32, fit)));
    expectNear(journey().completedPerSecond, perSecond, 0.1);
    expect(node("db").offeredUtilization).toBeLessThanOrEqual(1);
    expectNear(node("db").utilization, users / 32);
  });

  // Throughput peaks at 36 busy servers and falls beyond that.
  it.each([2, 20, 36, 64, 128, 500])(
    "follows the Universal Scalability Law for %d users without think time",
    (users) => {
      const busy = Math.min(users, 128);
      const capacity = busy / (1 + fit.contention * (busy - 1) + fit.coherency * busy * (busy - 1));
      const { journey, node, report } = reportOf(database(users, 0, serves(10, 128, fit)));
      expectNear(journey().completedPerSecond, 100 * capacity);
      expect(node("db").offeredUtilization).toBeLessThanOrEqual(1);
      expect(report.verdict.overloaded).toBe(false);
    },
  );

  const contended = serves(10, 32, { instances: 1, ...fit });
  const behind = (api: NodeText, ...others: readonly object[]): DesignText => ({
    nodes: [client, api, ["db", "service", contended]],
    edges: [
      ["client", "api"],
      ["api", "db"],
    ],
    journeys: [{ id: "j", source: "client", users: 100, thinkTimeMs: 50 }, ...others],
  });
  const replicated = (settings: object): DesignText =>
    database(60, 10, serves(10, 8, { instances: 3, contention: 0.2, ...settings }));

  it.each<readonly [string, DesignText]>([
    ["light load", database(80, 100, contended)],
    ["load near the knee", database(160, 100, contended)],
    ["falling throughput", database(220, 100, serves(10, 128, fit))],
    ["a shared queue", replicated({ dispatch: "shared-queue" })],
    ["uneven instances", replicated({ dispatch: "random", instanceWeights: "4,1,1" })],
    ["two contended tiers", behind(["api", "service", contended])],
    ["blocking workers", behind(["api", "service", serves(1, 16, { instances: 1, holdsWorkerWhileWaiting: true })])],
    [
      "two user groups",
      behind(["api", "service", serves(1, 16)], { id: "other", source: "client", users: 50, thinkTimeMs: 200 }),
    ],
  ])("agrees with the simulator for %s", (_, design) => {
    const { journey, report } = reportOf(design);
    const run = simulated(design, 60, { warmUpSeconds: 10 });
    // The tolerance is the 10% typical error that the solver reports.
    expectNear(journey().latencyMs.mean, run.journey().latencyMs.mean.value, 0.1);
    expect(report.warnings.join()).not.toMatch(/Throughput didn't converge/);
  });
});
