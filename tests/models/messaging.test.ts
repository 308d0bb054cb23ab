import { describe, expect, it } from "vitest";
import { quantiles } from "#src/core/engine/latency/quantile.ts";
import { batchFill } from "#src/core/engine/messaging/batch-fill.ts";
import { solveBatchStation } from "#src/core/engine/messaging/batch-station.ts";
import { consumerFractions, partitionFractions } from "#src/core/engine/messaging/partition-load.ts";
import { meanWaitMG1 } from "#src/core/engine/queueing/mg1.ts";
import { client, type DesignText, type EdgeText, present, reportOf, serves } from "./design-reports.ts";

const noTime = serves(1e-6);

function brokerDesign(
  broker: readonly [kind: string, settings: object],
  consumers: readonly object[],
  ratePerSecond: number,
  edge: object = {},
): DesignText {
  const names = consumers.map((_, index) => `w${index}`);
  return {
    nodes: [
      client,
      ["b", broker[0], { ...noTime, ...broker[1] }],
      ...consumers.map((settings, index) => [`w${index}`, "worker", settings] as const),
    ],
    edges: [["client", "b"], ...names.map((name): EdgeText => ["b", name, edge])],
    ratePerSecond,
    operation: "write",
  };
}

describe("partitions", () => {
  it("distributes messages by Zipf's law and assigns partitions round robin", () => {
    expect(partitionFractions(4, 0)).toEqual([0.25, 0.25, 0.25, 0.25]);
    const skewed = partitionFractions(4, 1);
    expect(skewed.map((fraction) => fraction * 25)).toEqual(
      [12, 6, 4, 3].map((fraction) => expect.closeTo(fraction, 12)),
    );
    expect(consumerFractions(skewed, 2)[0]).toBeCloseTo(16 / 25, 12);
    expect(consumerFractions(skewed, 9)).toEqual(skewed);
  });

  it("leaves one consumer idle if 5 consumers share 4 partitions", () => {
    const { node } = reportOf(brokerDesign(["stream", { partitions: 4 }], [serves(10, 1, { instances: 5 })], 300));
    expect(node("w0")).toMatchObject({ instances: 4, capacityPerSecond: 400, backlog: { idleInstances: 1 } });
    expect(node("w0").utilization).toBeCloseTo(0.75, 12);
  });

  it("solves each partition as M/M/1 with skewed load if it has a dedicated consumer", () => {
    const { node, report } = reportOf(
      brokerDesign(["stream", { partitions: 4, partitionSkew: 1 }], [serves(10, 1, { instances: 4 })], 180),
    );
    // Averages each consumer's wait, 10 ms × ρ/(1 − ρ) at utilization ρ, over all messages.
    const wait = partitionFractions(4, 1).reduce((sum, fraction) => {
      const rho = 1.8 * fraction;
      return sum + (fraction * 10 * rho) / (1 - rho);
    }, 0);
    expect(node("w0").waitMs.mean).toBeCloseTo(wait, 9);
    // The hottest consumer gets 48% of the messages and has a capacity of 100/s, so it saturates at 208.33/s in total.
    expect(report.maxLoad).toBeCloseTo(100 / 0.48 / 180, 9);
  });

  it("splits 12 partitions over 5 instances as 3, 3, 2, 2, and 2, and solves a single instance as M/M/c", () => {
    const uneven = reportOf(brokerDesign(["stream", {}], [serves(10, 1, { instances: 5 })], 300));
    expect(uneven.report.maxLoad).toBeCloseTo(400 / 300, 9);
    const one = reportOf(brokerDesign(["stream", {}], [serves(10, 4)], 300));
    const alone = reportOf({
      nodes: [client, ["a", "service", serves(10, 4)]],
      edges: [["client", "a"]],
      ratePerSecond: 300,
    });
    expect(one.node("w0").waitMs).toEqual(alone.node("a").waitMs);
  });

  it("doesn't cap the instances of a consumer that has other callers, and respects an explicit dispatch setting", () => {
    const settings = serves(10, 1, { instances: 6 });
    const text = brokerDesign(["stream", { partitions: 2 }], [settings], 100);
    const both = reportOf({ ...text, edges: [...text.edges, ["client", "w0"]] });
    expect(both.node("w0").instances).toBe(6);
    const shared = reportOf(
      brokerDesign(["stream", { partitions: 2 }], [serves(10, 1, { instances: 6, dispatch: "shared-queue" })], 100),
    );
    expect(shared.node("w0").waitMs.mean).toBeCloseTo((10 * 0.25) / 0.75, 9);
  });

  it("delivers each message to every consumer group and subscriber, but to only one queue consumer", () => {
    const consumers = [serves(1), serves(1), serves(1)];
    for (const [kind, each] of [
      ["stream", 90],
      ["pub-sub", 90],
      ["queue", 30],
    ] as const) {
      const { node } = reportOf(brokerDesign([kind, {}], consumers, 90));
      expect(consumers.map((_, index) => node(`w${index}`).arrivalsPerSecond)).toEqual([each, each, each]);
    }
  });
});

describe("batches", () => {
  const load = { serviceVariability: 1, servers: 1, queues: 1, dispatch: "shared-queue", queueLimit: null } as const;

  it("reduce to M/G/1 if the batch size is 1", () => {
    for (const variability of [0, 0.5, 1, 2]) {
      const { meanWaitMs } = solveBatchStation(
        { ...load, arrivalRatePerSecond: 80, serviceTimeMs: 10, serviceVariability: variability },
        { size: 1, fixedMs: 4, lingerMs: 5 },
      );
      expect(present(meanWaitMs)).toBeCloseTo(10 * meanWaitMG1(0.8, variability), 6);
    }
  });

  it("have a capacity of B / (fixed + B·S)", () => {
    const settings = serves(10, 1, { batchSize: 20, batchFixedMs: 50 });
    const { node, report } = reportOf(brokerDesign(["queue", {}], [settings], 160));
    expect(report.maxLoad).toBeCloseTo((20 / 0.25 / 160) * 1, 9);
    expect(node("w0")).toMatchObject({ capacityPerSecond: 80, saturated: true, backlog: { growthPerSecond: 80 } });
  });

  it("contain one message at light load, which takes the linger time plus one service time", () => {
    const settings = serves(10, 1, { batchSize: 20, batchFixedMs: 50, lingerMs: 30 });
    const { node } = reportOf(brokerDesign(["queue", {}], [settings], 1e-6));
    expect(node("w0").waitMs.mean).toBeCloseTo(30, 4);
    expect(node("w0").residenceMs.mean).toBeCloseTo(90, 4);
  });

  it("match the closed-form fill at high and low arrival rates", () => {
    // At a high rate λ, a batch of B messages fills in (B − 1)/λ, and the average message waits half of that.
    expect(batchFill(11, 1000, 10)).toMatchObject({
      meanItems: expect.closeTo(11, 9),
      meanItemWaitMs: expect.closeTo(0.5, 9),
    });
    // At a low rate, the batch timeout (linger time) closes the batch. Later messages wait half of it on average.
    const slow = batchFill(1000, 20, 0.5);
    expect(slow.meanItems).toBeCloseTo(11, 9);
    expect(slow.meanItemWaitMs).toBeCloseTo((20 + 10 * 10) / 11, 9);
  });

  it("have ordered percentiles and a queueing delay that grows with load", () => {
    let previousWaitMs = 0;
    for (const rate of [10, 50, 100, 150, 190]) {
      const solved = solveBatchStation(
        { ...load, arrivalRatePerSecond: rate, serviceTimeMs: 5 },
        { size: 10, fixedMs: 20, lingerMs: 0 },
      );
      if (solved.sojournDistribution === null) throw new Error("Expected a sojourn time distribution");
      const found = quantiles(solved.sojournDistribution, [0.5, 0.9, 0.99, 0.999]);
      expect([...found].sort((a, b) => a - b)).toEqual(found);
      expect(present(solved.meanWaitMs)).toBeGreaterThan(previousWaitMs);
      previousWaitMs = present(solved.meanWaitMs);
    }
  });

  it("are rejected in combination with blocking I/O or a bounded queue", () => {
    for (const other of [{ holdsWorkerWhileWaiting: true }, { queueLimit: 3 }]) {
      expect(() => reportOf(brokerDesign(["queue", {}], [{ batchSize: 5, ...other }], 1))).toThrow(/batchSize/);
    }
  });
});

describe("backlogs", () => {
  it("grow, drain, and drop messages according to flow balance", () => {
    const { node } = reportOf(
      brokerDesign(
        ["queue", { maxMessages: 3600, whenFull: "drop", retentionHours: 1 }],
        [serves(10, 1), serves(5, 1)],
        240,
      ),
    );
    // Each consumer gets 120 messages/s. Their capacities are 100/s and 200/s.
    const slow = node("w0").backlog;
    expect(slow).toMatchObject({ brokers: ["b"], growthPerSecond: 20, rebalance: null, deadLettersPerSecond: 0 });
    expect(slow?.outageMinute.drainMs).toBeNull();
    expect(slow?.losesAfterMs).toBeCloseTo(180_000, 6);
    const fast = node("w1").backlog;
    expect(fast?.outageMinute.backlog).toBeCloseTo(7200, 9);
    expect(fast?.outageMinute.drainMs).toBeCloseTo((7200 / 80) * 1000, 6);
    expect(fast?.losesAfterMs).toBeNull();
    expect(fast?.losesAfterOutageMs).toBeCloseTo(30_000, 6);
  });

  it("account for a stream's retention, rebalance pause, and hottest partition", () => {
    const { node } = reportOf(
      brokerDesign(
        ["stream", { retentionHours: 1, partitions: 2, partitionSkew: 1 }],
        [serves(10, 1, { instances: 2 })],
        120,
      ),
    );
    // One of two consumers gets two-thirds of the messages and has a capacity of 100/s, so total capacity is 150/s.
    const backlog = node("w0").backlog;
    expect(backlog?.rebalance).toMatchObject({ pauseMs: 3000, backlog: expect.closeTo(360, 9) });
    expect(backlog?.rebalance?.drainMs).toBeCloseTo(12_000, 6);
    expect(backlog?.losesAfterOutageMs).toBeCloseTo(3_600_000, 3);
    const overloaded = reportOf(
      brokerDesign(["stream", { retentionHours: 1, partitions: 1 }], [serves(10, 1)], 125),
    ).node("w0").backlog;
    expect(overloaded?.losesAfterMs).toBeCloseTo(3_600_000 / (1 - 100 / 125), 3);
  });

  it("dead-letter the λ·f^(r + 1) messages that fail every attempt", () => {
    const text = brokerDesign(["queue", {}], [serves(1e-3)], 100, { retries: 2 });
    const scenario = { id: "bad", effects: [{ type: "errors", target: "w0", amount: 0.5 }] };
    const { node } = reportOf({ ...text, scenarios: [scenario] }, { scenario: "bad" });
    expect(node("w0").backlog?.deadLettersPerSecond).toBeCloseTo(100 / 8, 6);
    expect(node("w0").arrivalsPerSecond).toBeCloseTo(175, 6);
  });
});

describe("autoscaling", () => {
  const scaled = (ratePerSecond: number, overrides: object = {}): DesignText => ({
    nodes: [client, ["a", "service", serves(10, 1, { maxInstances: 8, dispatch: "shared-queue", ...overrides })]],
    edges: [["client", "a"]],
    ratePerSecond,
  });

  it("uses n = ⌈λS / (c · target)⌉ instances and solves them as M/M/n", () => {
    // With 2.9 busy servers, a 70% target requires 5 instances.
    const { node, report } = reportOf(scaled(290));
    expect(node("a")).toMatchObject({ instances: 5, instancesNeeded: 5, capacityPerSecond: 500 });
    const five = reportOf({
      nodes: [client, ["a", "service", serves(10, 5)]],
      edges: [["client", "a"]],
      ratePerSecond: 290,
    });
    expect(node("a").waitMs.mean).toBeCloseTo(present(five.node("a").waitMs.mean), 9);
    expect(report.maxLoad).toBeCloseTo(800 / 290, 9);
  });

  it("stays between the min and max instance counts", () => {
    expect(reportOf(scaled(1)).node("a").instances).toBe(1);
    expect(reportOf(scaled(1, { minInstances: 3 })).node("a").instances).toBe(3);
    expect(reportOf(scaled(900)).node("a")).toMatchObject({ instances: 8, saturated: true });
    expect(() => reportOf(scaled(1, { minInstances: 9 }))).toThrow(/minInstances/);
  });

  it("counts blocked time toward utilization", () => {
    const { node } = reportOf({
      nodes: [
        client,
        ["a", "service", serves(10, 1, { maxInstances: 20, holdsWorkerWhileWaiting: true })],
        ["d", "service", serves(30, 1000)],
      ],
      edges: [
        ["client", "a"],
        ["a", "d"],
      ],
      ratePerSecond: 100,
    });
    // 100 req/s × 40 ms = 4 busy threads, so a 70% target requires 6 instances.
    expect(node("a").instances).toBe(6);
  });

  it("reports the backlog (2λ − nμ)·D and its drain time if the load doubles", () => {
    const { report } = reportOf(scaled(200, { metricWindowMs: 10_000, startUpMs: 20_000 }));
    const [scaling] = report.data.autoscaling;
    // Scaling from 3 to 6 instances for 400 req/s takes 30 s. The backlog grows at 100/s, and then drains at 200/s.
    expect(scaling).toMatchObject({ instances: 3, reactionMs: 30_000, doubling: { instances: 6 } });
    expect(scaling?.doubling.backlog).toBeCloseTo(3000, 6);
    expect(scaling?.doubling.drainMs).toBeCloseTo(15_000, 6);
  });

  it("divides a stream's partitions among the running instances", () => {
    const { node } = reportOf(brokerDesign(["stream", { partitions: 4 }], [serves(10, 1, { maxInstances: 9 })], 180));
    // With 1.8 busy servers, a 70% target requires 3 of at most 4 instances. They get 2, 1, and 1 partitions.
    const wait = [0.5, 0.25, 0.25].reduce((sum, fraction) => {
      const rho = 1.8 * fraction;
      return sum + (fraction * 10 * rho) / (1 - rho);
    }, 0);
    expect(node("w0")).toMatchObject({ instances: 3, backlog: { idleInstances: 5 } });
    expect(node("w0").waitMs.mean).toBeCloseTo(wait, 9);
  });
});
