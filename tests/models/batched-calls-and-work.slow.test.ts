import { describe, expect, it } from "vitest";
import { removeJourney } from "#src/core/design/commands/journey-commands.ts";
import { client, type DesignText, designOf, type NodeText, reportOf, serves } from "./design-reports.ts";
import { expectNear, simulated } from "./simulation-helpers.ts";

const api: NodeText = ["api", "service", serves(1, 100)];

describe("concurrent calls to one target", () => {
  const fanOut = (calls: number, concurrentCalls: number, variability: number): DesignText => ({
    nodes: [client, ["api", "service", { ...serves(10, 1000), variability }]],
    edges: [["client", "api", { networkMs: 0, calls, concurrentCalls }]],
  });

  it.each([
    [10, 3, 40],
    [3, 10, 10],
    [2.5, 2, 15],
    [0.5, 4, 5],
  ])("make %f calls of 10 ms, %i at a time, in %f ms with the same load", (calls, concurrentCalls, meanMs) => {
    const { journey, node } = reportOf(fanOut(calls, concurrentCalls, 0));
    expectNear(journey().latencyMs.mean, meanMs, 0.01);
    expectNear(node("api").arrivalsPerSecond, 100 * calls);
  });

  it("wait for the slowest response", () => {
    // The maximum of n exponential times has a mean of 1 + 1/2 + … + 1/n times the mean of one.
    const meanMs = 10 * (1 + 1 / 2 + 1 / 3 + 1 / 4);
    expectNear(reportOf(fanOut(4, 4, 1)).journey().latencyMs.mean, meanMs, 0.01);
    expectNear(simulated(fanOut(4, 4, 1), 100).journey().latencyMs.mean?.value, meanMs, 0.04);
  });
});

describe("calls batched in one round trip", () => {
  const batchedDesign = (settings: object): DesignText => ({
    nodes: [client, ["db", "relational-database", serves(0.5)]],
    edges: [["client", "db", { networkMs: 2, payloadBytes: 100, ...settings }]],
  });

  it("solve 10 calls as one M/E10/1 visit with their combined work and payload", () => {
    const text = batchedDesign({ calls: 10, callsPerTrip: 10 });
    const { journey, node, edge } = reportOf(text);
    // With utilization ρ and service time S, the mean wait is ρS(1 + 1/10) / 2(1 − ρ) (Pollaczek–Khinchine).
    const meanMs = 2 + 5 + 2.75;
    expectNear(journey().latencyMs.mean, meanMs);
    expectNear(node("db").utilization, 0.5);
    expectNear(edge("client-db").callsPerSecond, 100);
    expectNear(edge("client-db").bytesPerSecond, 100_000);
    expectNear(simulated(text, 200).journey().latencyMs.mean?.value, meanMs, 0.04);
  });

  it.each([
    [10, 4, 3],
    [4.5, 4, 1.5],
    [0.5, 4, 0.5],
  ])("send %f calls in batches of %i as %f round trips", (calls, callsPerTrip, trips) => {
    const { node } = reportOf(batchedDesign({ calls, callsPerTrip }));
    expectNear(node("db").arrivalsPerSecond, 100 * trips);
    expectNear(node("db").utilization, 0.05 * calls);
  });

  it("stay batched through a router, and each makes its own downstream calls", () => {
    const { node } = reportOf({
      nodes: [client, ["lb", "load-balancer", serves(1)], api, ["db", "relational-database", serves(1, 8)]],
      edges: [
        ["client", "lb", { calls: 5, callsPerTrip: 5 }],
        ["lb", "api"],
        ["api", "db", { calls: 2 }],
      ],
    });
    expectNear(node("lb").utilization, 0.1);
    expectNear(node("api").arrivalsPerSecond, 100);
    expectNear(node("api").utilization, 0.005);
    expectNear(node("db").arrivalsPerSecond, 1000);
  });

  it("become separate messages in a queue", () => {
    const { node } = reportOf({
      nodes: [client, ["queue", "queue"], ["worker", "worker", serves(1, 8)]],
      edges: [
        ["client", "queue", { calls: 10, callsPerTrip: 10 }],
        ["queue", "worker"],
      ],
    });
    expectNear(node("queue").arrivalsPerSecond, 100);
    expectNear(node("worker").arrivalsPerSecond, 1000);
  });

  const cached = (caller: string, toStore: object, toCache: object = {}): DesignText => ({
    nodes: [
      client,
      api,
      ["cache", "cache", { hitRatio: 0.9, ...(caller === "cache" && { strategy: "read-through" }) }],
      ["db", "relational-database", serves(1, 4)],
    ],
    edges: [
      ["client", "api"],
      ["api", "cache", { calls: 20, callsPerTrip: 20, ...toCache }],
      [caller, "db", toStore],
    ],
    scenarios: [{ id: "lost", effects: [{ type: "down", target: "cache" }] }],
  });

  it.each([
    ["api", 1, false, 200],
    ["api", 20, false, 100 * (1 - 0.9 ** 20)],
    ["api", 20, true, 100 * (1 - 0.9 ** 20)],
    ["cache", 1, false, 200],
    ["cache", 20, false, 100 * (1 - 0.9 ** 20)],
  ])(
    "miss independently per key if %s fetches %i keys per trip (optional: %s)",
    (caller, callsPerTrip, optional, trips) => {
      const text = cached(caller, { callsPerTrip }, { optional });
      const { node, journey } = reportOf(text);
      expectNear(node("cache").arrivalsPerSecond, 100);
      expectNear(node("cache").cache?.missPerSecond, 200);
      expectNear(node("db").arrivalsPerSecond, trips);
      expectNear(node("db").utilization, 0.05);
      const run = simulated(text, 60);
      expectNear(run.node("db").arrivalsPerSecond, trips, 0.06);
      expectNear(run.node("db").utilization, 0.05, 0.08);
      expectNear(run.journey().latencyMs.mean?.value, journey().latencyMs.mean, 0.04);
    },
  );

  it("send all keys to the database in one trip if the cache is down", () => {
    const text = cached("api", { callsPerTrip: 20 });
    const db = reportOf(text, { scenario: "lost" }).node("db");
    expectNear(db.arrivalsPerSecond, 100);
    expectNear(db.utilization, 0.5);
    expectNear(simulated(text, 60, { scenario: "lost" }).node("db").utilization, 0.5, 0.06);
  });
});

describe("per-journey work factors", () => {
  const shop = (work: unknown, holdsWorkerWhileWaiting = false): DesignText => ({
    nodes: [
      client,
      ["lb", "load-balancer", serves(0.001, 100)],
      ["api", "service", serves(2, 1, { holdsWorkerWhileWaiting })],
    ],
    edges: [
      ["client", "lb", { work }],
      ["lb", "api"],
    ],
    journeys: [
      { id: "browse", source: "client", ratePerSecond: 150 },
      { id: "pay", source: "client", ratePerSecond: 20 },
    ],
  });

  it.each([false, true])("form a two-class M/G/1 queue (blocking I/O: %s)", (isBlocking) => {
    const text = shop({ pay: 5 }, isBlocking);
    // Mean wait = Σ λS² / (1 − ρ), for each journey's rate λ and exponential service time S at utilization ρ
    // (Pollaczek–Khinchine).
    const waitMs = (0.15 * 4 + 0.02 * 100) / 0.5;
    const { node, journey, report } = reportOf(text);
    expectNear(node("api").utilization, 0.5);
    expectNear(report.maxLoad, 2, 1e-4);

    expectNear(node("api").residenceMs.mean, waitMs + 500 / 170, 1e-4);
    expectNear(journey("browse").latencyMs.mean, waitMs + 2.001, 1e-4);
    expectNear(journey("pay").latencyMs.mean, waitMs + 10.001, 1e-4);
    expectNear(simulated(text, 300).journey("pay").latencyMs.mean?.value, waitMs + 10, 0.1);
  });

  it("apply to all journeys if the setting is a single number", () => {
    expectNear(reportOf(shop(0.5)).node("api").utilization, 0.17);
  });

  it("must name existing journeys, and are deleted with their journey", () => {
    expect(() => designOf(shop({ buy: 5 }))).toThrow("settings.work.buy");
    const removed = removeJourney(designOf(shop({ pay: 5, browse: 2 })), { id: "pay" });
    expect(removed.ok && removed.value.edges.get("client-lb")?.settings?.["work"]).toEqual({ browse: 2 });
  });

  it("can't be zero", () => {
    expect(() => reportOf(shop({ pay: 0 }))).toThrow("has a work factor of 0");
  });
});
