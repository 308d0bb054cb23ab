import { describe, expect, it } from "vitest";
import { client, type DesignText, present, reportOf, serves } from "../design-reports.ts";
import { erlangC, erlangQuantile } from "../erlang-theory.ts";

function service(settings: object, ratePerSecond: number, edge: object = {}): DesignText {
  return {
    nodes: [client, ["a", "service", settings]],
    edges: [["client", "a", edge]],
    ratePerSecond,
  };
}

describe("settings shared by all serving component types", () => {
  it.each([1, 4, 100, 10_000])("solves a service with concurrency %i exactly as M/M/c", (servers) => {
    for (const utilization of servers === 10_000 ? [0.98, 0.995] : [0.5, 0.9]) {
      const ratePerSecond = (utilization * servers * 1000) / 10;
      const { journey, node } = reportOf(service(serves(10, servers), ratePerSecond));
      const waiting = erlangC(servers, utilization * servers);
      const meanWaitMs = (waiting * 10) / (servers * (1 - utilization));
      expect(present(node("a").waitMs.mean) / meanWaitMs).toBeCloseTo(1, 9);
      expect(present(journey().latencyMs.mean) / (10 + meanWaitMs)).toBeCloseTo(1, 9);
      expect(node("a").utilization).toBeCloseTo(utilization, 12);
      expect(present(node("a").queueLength) / ((ratePerSecond * meanWaitMs) / 1000)).toBeCloseTo(1, 9);
      for (const [level, actual] of [
        [0.5, journey().latencyMs.p50],
        [0.99, journey().latencyMs.p99],
        [0.999, journey().latencyMs.p999],
      ] as const) {
        expect(present(actual) / erlangQuantile(servers, utilization, 10, level)).toBeCloseTo(1, 6);
      }
    }
  });

  it("matches the Pollaczek–Khinchine mean for any variability, including M/D/1 at 0", () => {
    for (const variability of [0, 0.5, 1, 2]) {
      const { node } = reportOf(service(serves(10, 1, { variability }), 80));
      expect(present(node("a").waitMs.mean)).toBeCloseTo((0.8 * 10 * (1 + variability ** 2)) / (2 * 0.2), 6);
    }
  });

  it("approximates the M/D/5 wait of 0.776695 service times at ρ = 0.9", () => {
    // The expected value is an exact numerical solution (embedded Markov chain). The engine's formula is within 1.5%.
    const { node } = reportOf(service(serves(1000, 5, { variability: 0 }), 4.5));
    expect(present(node("a").waitMs.mean) / 776.695).toBeGreaterThan(0.985);
    expect(present(node("a").waitMs.mean) / 776.695).toBeLessThan(1.015);
  });

  it("treats latencyMs above concurrency / capacity as a fixed delay that occupies no server", () => {
    const { journey, node } = reportOf(service(serves(10, 1, { latencyMs: 25 }), 50));
    expect(node("a").utilization).toBeCloseTo(0.5, 12);
    // Latency is 10 ms of queueing, 10 ms of service, and a 15 ms delay.
    expect(present(journey().latencyMs.mean)).toBeCloseTo(35, 9);
    expect(present(node("a").residenceMs.mean)).toBeCloseTo(35, 9);
    expect(present(journey().latencyMs.p99)).toBeCloseTo(15 + 20 * Math.log(100), 4);
  });

  it("rejects a latencyMs below concurrency / capacity and reports its path", () => {
    expect(() => reportOf(service({ concurrency: 4, capacityPerSecond: 100, latencyMs: 39 }, 1))).toThrow(
      "$.nodes[1].settings.latencyMs",
    );
  });

  it("dispatches randomly to separate M/M/1 instances if there's no router", () => {
    const { node } = reportOf(service(serves(10, 1, { instances: 4 }), 320));
    expect(present(node("a").waitMs.mean)).toBeCloseTo(40, 9);
    expect(node("a").capacityPerSecond).toBeCloseTo(400, 9);
    const shared = reportOf(service(serves(10, 1, { instances: 4, dispatch: "shared-queue" }), 320));
    // Mean wait = probability of queueing (Erlang C, 0.596432) / spare capacity (80 req/s).
    expect(present(shared.node("a").waitMs.mean)).toBeCloseTo((erlangC(4, 3.2) / 80) * 1000, 9);
  });

  it("solves round robin as E_N/M/1: 3.2674 service times at N = 4, ρ = 0.8", () => {
    const { node } = reportOf(service(serves(1000, 1, { instances: 4, dispatch: "round-robin" }), 3.2));
    expect(present(node("a").residenceMs.mean) / 1000).toBeCloseTo(3.2674, 3);
  });

  it("solves least connections as join-the-shortest-queue: 1.9497 service times at N = 4, ρ = 0.8", () => {
    const { node } = reportOf(service(serves(1000, 1, { instances: 4, dispatch: "least-connections" }), 3.2));
    expect(Math.abs(present(node("a").residenceMs.mean) / 1949.7 - 1)).toBeLessThan(0.01);
  });

  it("samples two distinct instances for power of two: 2.9837 service times at N = 10, ρ = 0.9", () => {
    const { node } = reportOf(service(serves(1000, 1, { instances: 10, dispatch: "power-of-two" }), 9));
    expect(Math.abs(present(node("a").residenceMs.mean) / 2983.7 - 1)).toBeLessThan(0.02);
  });

  it("rejects a request if the queue is at queueLimit (M/M/c/K)", () => {
    // Three 1 req/s servers with five queue slots reject 5.108% of 2.4 req/s.
    const { node, journey } = reportOf(service(serves(1000, 3, { queueLimit: 5 }), 2.4));
    expect(node("a").rejectedPerSecond / 2.4).toBeCloseTo(0.0510804841, 8);
    expect(journey().completedPerSecond).toBeCloseTo(2.2774068382, 8);
    expect(journey().errorRate).toBeCloseTo(0.0510804841, 8);
    expect(node("a").arrivalsPerSecond).toBeCloseTo(2.4, 12);
    expect(present(journey().latencyMs.mean)).toBeCloseTo(1471.8023789, 5);
  });

  it("applies queueLimit to each instance's queue separately", () => {
    // Each instance is at 50% load with one queue slot, so it's full with probability (1/4) / (1 + 1/2 + 1/4) = 1/7.
    const { node } = reportOf(service(serves(1000, 1, { instances: 2, queueLimit: 1 }), 1));
    expect(node("a").rejectedPerSecond).toBeCloseTo(1 / 7, 9);
  });

  it("computes availability as MTBF / (MTBF + MTTR) and combines instances in parallel", () => {
    const one = reportOf(service(serves(1, 1, { mtbfHours: 99, mttrMinutes: 60 }), 1));
    expect(one.node("a").availability).toBeCloseTo(0.99, 12);
    expect(one.journey().availability).toBeCloseTo(0.99, 12);
    const two = reportOf(service(serves(1, 1, { instances: 2, mtbfHours: 99, mttrMinutes: 60 }), 1));
    expect(two.journey().availability).toBeCloseTo(0.9999, 12);
  });

  it("occupies a thread until its call returns if I/O is blocking", () => {
    const withBlocking = (holdsWorkerWhileWaiting: boolean): DesignText => ({
      nodes: [client, ["a", "service", serves(5, 1, { holdsWorkerWhileWaiting })], ["b", "service", serves(10)]],
      edges: [
        ["client", "a"],
        ["a", "b", { networkMs: 5 }],
      ],
      ratePerSecond: 20,
    });
    // Service a has one thread, so its calls never queue at b. Each request blocks it for 5 + 5 + 10 ms.
    expect(reportOf(withBlocking(true)).node("a").utilization).toBeCloseTo(0.02 * 20, 6);
    expect(reportOf(withBlocking(false)).node("a").utilization).toBeCloseTo(0.02 * 5, 12);
    expect(present(reportOf(withBlocking(true)).report.maxLoad) * 20).toBeCloseTo(1000 / 20, 6);
  });

  it("occupies a thread during the fixed delay if I/O is blocking, which capacityPerSecond doesn't include", () => {
    const { node, report } = reportOf(service(serves(10, 1, { latencyMs: 25, holdsWorkerWhileWaiting: true }), 20));
    expect(node("a").utilization).toBeCloseTo(0.5, 9);
    expect(present(report.maxLoad)).toBeCloseTo(2, 6);
  });
});
