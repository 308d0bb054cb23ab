import { describe, expect, it } from "vitest";
import { prepareModel } from "#src/core/engine/solve/prepare-model.ts";
import { solveModel } from "#src/core/engine/solve/solve-model.ts";
import { ModelBuilder, work } from "#tests/support/engine/build-model.ts";
import { client, type DesignText, present, reportOf, serves } from "../design-reports.ts";

function service(settings: object, ratePerSecond: number): DesignText {
  return { nodes: [client, ["a", "service", settings]], edges: [["client", "a"]], ratePerSecond };
}

describe("patienceMs", () => {
  it("matches Erlang-A for 48 calls/min, 50 agents, 1-minute calls, and 2 minutes of patience", () => {
    const { node, journey } = reportOf(service(serves(60_000, 50, { patienceMs: 120_000 }), 0.8));
    expect(node("a").exactness).toMatchObject({ kind: "exact", model: "M/M/c+M (Erlang-A)" });
    expect(present(node("a").waitMs.mean)).toBeCloseTo(3709, 0);
    expect(node("a").utilization).toBeCloseTo(0.9303, 4);
    expect(present(node("a").queueLength)).toBeCloseTo(2.968, 3);
    expect(journey().errorRate).toBeCloseTo(0.0309, 4);
    expect(node("a").rejectedPerSecond / 0.8).toBeCloseTo(0.0309, 4);
  });

  it("keeps a component stable at any load because excess requests are abandoned", () => {
    // A 100 req/s server gets 300 req/s with a 50 ms mean queue timeout, so about two-thirds of requests time out.
    const { node, journey } = reportOf(service(serves(10, 1, { patienceMs: 50 }), 300));
    expect(node("a").saturated).toBe(false);
    expect(node("a").backlogGrowthPerSecond).toBe(0);
    const busy = present(journey().completedPerSecond) / 100;
    expect(busy).toBeCloseTo(1, 2);
    expect(journey().errorRate).toBeCloseTo(1 - busy / 3, 9);
    // By Little's law, the rate of queue timeouts is the queue length divided by the mean timeout.
    expect(present(node("a").queueLength) / 0.05).toBeCloseTo(300 - present(journey().completedPerSecond), 6);
    expect(present(journey().latencyMs.p99)).toBeGreaterThan(present(journey().latencyMs.p50));
  });

  it("has no effect if queueLimit is 0, and combines with a larger queueLimit", () => {
    const none = reportOf(service(serves(1000, 3, { queueLimit: 0, patienceMs: 1000 }), 2.4));
    const noQueue = reportOf(service(serves(1000, 3, { queueLimit: 0 }), 2.4));
    expect(none.journey().errorRate).toBeCloseTo(present(noQueue.journey().errorRate), 9);
    const both = reportOf(service(serves(1000, 3, { queueLimit: 5, patienceMs: 5000 }), 2.4));
    const queueLimitOnly = reportOf(service(serves(1000, 3, { queueLimit: 5 }), 2.4));
    const patience = reportOf(service(serves(1000, 3, { patienceMs: 5000 }), 2.4));
    expect(both.journey().errorRate).toBeGreaterThan(
      Math.max(present(queueLimitOnly.journey().errorRate), present(patience.journey().errorRate)),
    );
    expect(present(both.node("a").waitMs.mean)).toBeLessThan(present(queueLimitOnly.node("a").waitMs.mean));
  });

  it("fails an abandoned request after its wait and then calls the fallback", () => {
    const { journey } = reportOf({
      nodes: [
        client,
        ["gate", "service", serves(1e-6, 1)],
        ["slow", "service", serves(10, 1, { patienceMs: 50 })],
        ["spare", "service", serves(1e-6, 1)],
      ],
      edges: [
        ["client", "gate"],
        ["gate", "slow"],
        ["gate", "spare", { condition: "fallback" }],
      ],
      ratePerSecond: 300,
    });
    expect(journey().errorRate).toBeLessThan(1e-9);
    // One-third of requests are served after queueing. The rest wait until they abandon and then use the fallback.
    const mean = present(journey().latencyMs.mean);
    expect(mean).toBeGreaterThan(20);
    expect(mean).toBeLessThan(60);
  });
});

describe("discipline", () => {
  it("processor sharing has the same mean as FIFO M/M/1, with a lower median and a longer tail", () => {
    const { node, journey } = reportOf(service(serves(10, 1, { discipline: "processor-sharing" }), 80));
    expect(node("a").exactness).toMatchObject({ kind: "exact", model: "M/M/c processor sharing" });
    expect(present(journey().latencyMs.mean)).toBeCloseTo(50, 6);
    const fifo = reportOf(service(serves(10, 1), 80));
    expect(present(journey().latencyMs.p50)).toBeLessThan(present(fifo.journey().latencyMs.p50));
    expect(present(journey().latencyMs.p99)).toBeGreaterThan(present(fifo.journey().latencyMs.p99));
  });

  it("processor sharing has the same mean for any variability", () => {
    for (const variability of [0, 0.5, 1, 3]) {
      const shared = serves(10, 4, { discipline: "processor-sharing", variability });
      const { node, journey } = reportOf(service(shared, 320));
      // Mean latency = service time + probability of queueing (Erlang C, 0.596432) / spare capacity (80 req/s).
      expect(present(journey().latencyMs.mean)).toBeCloseTo(10 + (0.59643247 / 80) * 1000, 4);
      expect(node("a").utilization).toBeCloseTo(0.8, 12);
    }
  });

  it("processor sharing slows every demand x to x / (1 − ρ)", () => {
    const builder = new ModelBuilder();
    const station = builder.station("shared", { serviceMs: 10, discipline: "processor-sharing" });
    const [short, long] = [work(station, 10, 1), work(station, 30, 0)];
    builder.journey(30, builder.routine("shared", short, 0));
    builder.journey(10, builder.routine("shared", long, 1));
    const prepared = prepareModel(builder.build());
    if (!prepared.ok) throw new Error("Model preparation failed");
    const { journeys, stations } = solveModel(prepared.value, 1);
    // Each journey adds 30% utilization, for 60% in total.
    expect(journeys[0]?.distribution?.meanMs).toBeCloseTo(25, 6);
    expect(journeys[1]?.distribution?.meanMs).toBeCloseTo(75, 6);
    expect(stations[0]?.sojournDistribution?.meanMs).toBeCloseTo((30 * 25 + 10 * 75) / 40, 6);
    expect(journeys[1]?.breakdown[0]?.waitMs).toBeCloseTo(45, 6);
  });
});

describe("contention and coherency", () => {
  const contended = { contention: 0.05, coherency: 0.002 };
  const relative = (n: number): number => n / (1 + 0.05 * (n - 1) + 0.002 * n * (n - 1));

  it("limit an instance's capacity according to the universal scalability law", () => {
    const { node, report } = reportOf(service(serves(10, 16, contended), 100));
    expect(node("a").capacityPerSecond).toBeCloseTo(relative(16) * 100, 6);
    expect(present(report.maxLoad)).toBeCloseTo(relative(16), 6);
  });

  it("increase the service time under load, with a breakdown that sums to the latency", () => {
    const { node, journey } = reportOf(service(serves(10, 16, contended), 500));
    const uncontended = reportOf(service(serves(10, 16), 500));
    expect(node("a").utilization).toBeGreaterThan(uncontended.node("a").utilization);
    const mean = present(journey().latencyMs.mean);
    const [entry] = journey().breakdown.filter(({ node: id }) => id === "a");
    expect(((entry?.serviceMs ?? 0) + (entry?.waitMs ?? 0)) / mean).toBeCloseTo(1, 6);
    // By Little's law, the service time is the number of busy servers divided by the throughput.
    expect(entry?.serviceMs ?? 0).toBeCloseTo((node("a").utilization * 16 * 1000) / 500, 6);
  });

  it("reduce capacity beyond the optimal concurrency", () => {
    // With this contention, throughput peaks at √(0.95 / 0.002) = 21.8 servers.
    const at = (servers: number) =>
      reportOf(service(serves(10, servers, contended), 100)).node("a").capacityPerSecond ?? 0;
    expect(at(22)).toBeGreaterThan(at(12));
    expect(at(22)).toBeGreaterThan(at(60));
    const rulesAt = (servers: number) =>
      reportOf(service(serves(10, servers, contended), 100)).report.risks.map(({ rule }) => rule);
    expect(rulesAt(20)).not.toContain("node.retrograde");
    expect(rulesAt(60)).toContain("node.retrograde");
    const overloaded = reportOf(service(serves(10, 60, contended), relative(22) * 100 * 0.99));
    expect(overloaded.node("a").saturated).toBe(true);
    expect(overloaded.node("a").completedPerSecond).toBeCloseTo(relative(60) * 100, 6);
  });

  it("apply per instance, even with a shared queue", () => {
    const shared = { ...contended, instances: 4, dispatch: "shared-queue" };
    expect(reportOf(service(serves(10, 8, shared), 100)).node("a").capacityPerSecond).toBeCloseTo(
      4 * relative(8) * 100,
      6,
    );
  });
});

describe("reported queueing metrics", () => {
  it("distinguish abandoned requests from rejected ones", () => {
    const { node, report } = reportOf(service(serves(1000, 1, { queueLimit: 3, patienceMs: 2000 }), 2));
    const { abandonedPerSecond, rejectedPerSecond, queueLength } = node("a");
    expect(abandonedPerSecond).toBeCloseTo(present(queueLength) / 2, 9);
    expect(rejectedPerSecond).toBeGreaterThan(abandonedPerSecond);
    expect(report.risks.map(({ rule }) => rule)).toContain("node.rejects");
  });

  it("compare a hash ring's busiest instance with the expected imbalance", () => {
    const { node } = reportOf({
      nodes: [
        client,
        ["ring", "consistent-hash-ring", { virtualNodes: 100 }],
        ["a", "service", serves(10, 1, { instances: 10 })],
      ],
      edges: [
        ["client", "ring"],
        ["ring", "a"],
      ],
      ratePerSecond: 100,
    });
    const { imbalance } = node("a");
    expect(imbalance?.busiestOverMean).toBeGreaterThan(1);
    expect(imbalance?.busiestOverMean).toBeLessThan(1.5);
    // The expected 1.16 comes from a simulation.
    expect(imbalance?.busiestOverMean).toBeCloseTo(1.16, 1);
    expect(reportOf(service(serves(10, 1, { instances: 3 }), 10)).node("a").imbalance).toBeNull();
  });
});

describe("instanceWeights", () => {
  it("solves each instance as M/M/1 with its weighted load under random dispatch", () => {
    const { node, report } = reportOf(service(serves(10, 1, { instances: 3, instanceWeights: "2, 1" }), 120));
    // The instances get 60, 30, and 30 req/s, and each can serve 100. At utilization ρ, the wait is ρ/(1 − ρ) · 10 ms.
    const expected = 0.5 * 15 + 0.5 * (0.3 / 0.7) * 10;
    expect(present(node("a").waitMs.mean)).toBeCloseTo(expected, 6);
    expect(present(report.maxLoad)).toBeCloseTo(200 / 120, 9);
  });

  it("solves an instance that gets every second request as E2/M/1 under round robin", () => {
    const weighted = serves(1000, 1, { instances: 3, instanceWeights: "2, 1, 1", dispatch: "round-robin" });
    const { node } = reportOf(service(weighted, 1.6));
    // Mean latency of a server that gets every Nth request (E_N/M/1) at utilization ρ: 1/(1 − σ), where σ = (Nρ/(Nρ + 1
    // − σ))^N.
    const sojourn = (phases: number, rho: number): number => {
      let sigma = 0;
      for (let k = 0; k < 500; k++) sigma = ((phases * rho) / (phases * rho + 1 - sigma)) ** phases;
      return 1 / (1 - sigma);
    };
    const expected = 0.5 * sojourn(2, 0.8) + 0.5 * sojourn(4, 0.4);
    expect(present(node("a").residenceMs.mean) / 1000).toBeCloseTo(expected, 9);
  });

  it("rejects an invalid weight list and reports its path", () => {
    for (const instanceWeights of ["1,,2", "a", "-1", "0, 0"]) {
      expect(() => reportOf(service(serves(1, 1, { instances: 2, instanceWeights }), 1))).toThrow("instanceWeights");
    }
  });
});
