import { describe, expect, it } from "vitest";
import { client, type DesignText, reportOf, serves } from "./design-reports.ts";
import { expectNear, simulated } from "./simulation-helpers.ts";

function apiWithDatabase(edge: object, ratePerSecond = 100, api: object = serves(1e-6), db: object = {}): DesignText {
  return {
    nodes: [client, ["api", "service", api], ["db", "relational-database", serves(10, 2000, db)]],
    edges: [
      ["client", "api"],
      ["api", "db", edge],
    ],
    ratePerSecond,
  };
}

describe("opening a connection", () => {
  it.each([
    [{ connectMs: 15 }, 25],
    [{ connectMs: 15, connectionPool: 20 }, 10],
    [{ networkMs: 30, handshake: "tcp" }, 70],
    [{ networkMs: 30, handshake: "tls-1.2" }, 130],
    [{ networkMs: 30, handshake: "tls-1.3", newConnectionRatio: 0.1, timeoutMs: 1000 }, 46],
    [{ connectMs: 20, newConnectionRatio: 0.1, connectionPool: 20 }, 12],
  ])("%j makes a 10 ms query take %d ms", (edge, ms) => {
    const text = apiWithDatabase(edge, 100, undefined, { variability: 0 });
    const { journey, edge: solved } = reportOf(text);
    expectNear(journey().latencyMs.mean, ms);
    expectNear(
      journey().breakdown.reduce((sum, { networkMs }) => sum + networkMs, 10),
      ms,
    );
    expectNear(solved("api-db").callsPerSecond, 100);
    const run = simulated(text, 30);
    expectNear(run.journey().latencyMs.mean.value, ms, 0.04);
    expectNear(run.edge("api-db").callsPerSecond, run.journey().offeredPerSecond, 0.01);
  });

  it("blocks threads, so a connection pool raises max throughput", () => {
    const api = serves(5, 6, { holdsWorkerWhileWaiting: true });
    expectNear(reportOf(apiWithDatabase({ connectMs: 15 }, 100, api)).report.maxLoad, 2);
    expectNear(reportOf(apiWithDatabase({ connectMs: 15, connectionPool: 6 }, 100, api)).report.maxLoad, 4);
  });

  it("uses CPU on a load balancer that terminates TLS, matching the Pollaczek–Khinchine formula", () => {
    const balanced = (layer: string): DesignText => ({
      nodes: [client, ["lb", "load-balancer", serves(1, 1, { layer, newConnectionRatio: 0.5, handshakeMs: 4 })]],
      edges: [["client", "lb"]],
    });
    const waitMs = (0.1 * (1 + 25)) / (2 * 0.7);
    const { node } = reportOf(balanced("layer-7"));
    expectNear(node("lb").utilization, 0.3);
    expectNear(node("lb").waitMs.mean, waitMs);
    expectNear(simulated(balanced("layer-7"), 400).node("lb").waitMs.mean.value, waitMs, 0.1);
    expectNear(reportOf(balanced("layer-4")).node("lb").utilization, 0.1);
  });
});

it("a connection pool with a pending limit rejects calls like M/M/1/K", () => {
  const text = apiWithDatabase({ connectionPool: 1, pendingLimit: 2 }, 200);
  expectNear(reportOf(text).journey().errorRate, 8 / 15);
  expectNear(simulated(text, 100).journey().errorRate, 8 / 15, 0.04);
});

describe("the connection pools of an autoscaling caller", () => {
  const scaling = (more: object = {}) =>
    serves(10, 2, { instances: 2, maxInstances: 30, startUpMs: 0, metricWindowMs: 15_000, ...more });

  it("match those of the same fixed instance count", () => {
    const scaled = reportOf(apiWithDatabase({ connectionPool: 3 }, 3000, scaling()));
    const fixed = reportOf(apiWithDatabase({ connectionPool: 3 }, 3000, serves(10, 2, { instances: 22 })));
    expect(scaled.edge("api-db").connections?.size).toBe(66);
    expectNear(scaled.journey().latencyMs.p99, fixed.journey().latencyMs.p99);
    expectNear(scaled.report.maxLoad, 2);
  });

  it("saturate before the caller scales out if they're too small for one instance", () => {
    expectNear(reportOf(apiWithDatabase({ connectionPool: 1 }, 100, scaling())).report.maxLoad, 2);
  });

  it("can exhaust the database's connections", () => {
    const { report } = reportOf(
      apiWithDatabase({ connectionPool: 20 }, 100, scaling({ maxInstances: 22 }), { maxConnections: 200 }),
    );
    expect(report.risks.find(({ rule }) => rule === "database.pool-exhausted")?.evidence).toMatchObject({
      clientConnections: 440,
    });
  });

  it("trigger a scale-out if threads block on them", () => {
    // With n instances, each connection pool is at utilization 4.5/n, so 4.5 + 4.5/(1 − 4.5/n) threads are busy. The
    // smallest n that keeps this within 70% of the 4n threads is 7.
    const api = serves(10, 4, { maxInstances: 30, holdsWorkerWhileWaiting: true });
    const { node, edge } = reportOf(apiWithDatabase({ connectionPool: 1 }, 450, api));
    expect(node("api").instances).toBe(7);
    expectNear(edge("api-db").connections?.utilization, 4.5 / 7);
  });

  it.each(["random", "shared-queue"])("grow in a simulation, with %s dispatch", (dispatch) => {
    const text = apiWithDatabase({ connectionPool: 2 }, 380, scaling({ dispatch }));
    const run = simulated(text, 40, { warmUpSeconds: 35 });
    expectNear(run.edge("api-db").connections?.utilization, 3.8 / 6, 0.05);
    expectNear(reportOf(text).edge("api-db").connections?.utilization, 3.8 / 6);
  });
});
