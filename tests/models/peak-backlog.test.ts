import { describe, expect, it } from "vitest";
import { deserializeSketch } from "#src/core/engine/simulation/sketch-data.ts";
import { client, type DesignText, present, reportOf, serves } from "./design-reports.ts";
import { measureDesign } from "./simulation/measure-design.ts";

const daily = (periodMs: number) => ({ pattern: "daily", peakFactor: 2, periodMs });
const bursts = (meanBurstMs: number) => ({ pattern: "bursty", burstFactor: 4, burstShare: 0.1, meanBurstMs });

/** The service handles 150 req/s. */
function service(ratePerSecond: number, arrivals: object, more: object = {}): DesignText {
  return {
    nodes: [client, ["api", "service", serves(20, 3, more)]],
    edges: [["client", "api"]],
    journeys: [{ id: "j", source: "client", ratePerSecond, arrivals }],
  };
}

/** The consumers handle 150 messages/s. */
function consumers(broker: object): DesignText {
  return {
    nodes: [client, ["jobs", "queue", broker], ["worker", "worker", serves(20, 1, { instances: 3 })]],
    edges: [
      ["client", "jobs"],
      ["jobs", "worker"],
    ],
    journeys: [{ id: "j", source: "client", operation: "write", ratePerSecond: 100, arrivals: bursts(120_000) }],
  };
}

function overloadRiskOf(design: DesignText) {
  return present(reportOf(design).report.risks.find(({ rule }) => rule === "structure.saturated"));
}

describe("backlog over a peak", () => {
  it("equals the integral of the excess rate over a daily peak", () => {
    // The rate 100(1 + cos θ) exceeds 150 for |θ| < π/3.
    const backlog = present(reportOf(service(100, daily(86_400_000))).node("api").peakBacklog);
    const expected = ((2 * 86_400) / (2 * Math.PI)) * (100 * Math.sin(Math.PI / 3) - (50 * Math.PI) / 3);
    expect(backlog.overloadMs).toBeCloseTo(8 * 3_600_000, 0);
    expect(backlog.maxBacklog / expected).toBeCloseTo(1, 4);
    expect(Math.max(...backlog.timeline.map((point) => point.backlog))).toBe(backlog.maxBacklog);
  });

  it("matches the simulator's longest delay and total delay", () => {
    const periodMs = 1_200_000;
    const design = service(100, daily(periodMs));
    const { maxDelayMs, timeline } = present(reportOf(design).node("api").peakBacklog);
    // By Little's law, the area under the backlog is the sum of all delays.
    const areaMs = timeline.reduce((sum, { atMs, backlog }, index) => {
      const before = timeline[index - 1] ?? { atMs, backlog };
      return sum + ((atMs - before.atMs) * (backlog + before.backlog)) / 2;
    }, 0);
    const measured = measureDesign(design, { durationMs: periodMs, warmUpMs: 0, replications: 2, seed: 1 });
    for (const waitMs of measured.records.map((record) => measured.node("api")(record).waitMs)) {
      // Random arrivals and service give the backlog of 13,000 a standard deviation of 3%, and its area one of 4%.
      expect(Math.abs(deserializeSketch(waitMs).quantile(0.999) / maxDelayMs - 1)).toBeLessThan(0.09);
      expect(Math.abs(waitMs.sum / areaMs - 1)).toBeLessThan(0.12);
    }
  });

  it.each([2000, 120_000])("builds and drains linearly in a burst of %d ms", (burstMs) => {
    // The rate is 400 req/s during a burst and 66.7 req/s between bursts.
    const backlog = present(reportOf(service(100, bursts(burstMs))).node("api").peakBacklog);
    expect(backlog.maxBacklog).toBeCloseTo(0.25 * burstMs, 4);
    expect(backlog.drainMs).toBeCloseTo(3 * burstMs, 3);
    expect(backlog.cycleMs).toBeCloseTo(10 * burstMs, 3);
  });

  it("adds up journeys that peak together and counts steady ones at their rate", () => {
    const journey = (id: string, ratePerSecond: number, arrivals?: object) => ({
      id,
      source: "client",
      ratePerSecond,
      arrivals,
    });
    const journeys = [journey("a", 30, bursts(120_000)), journey("b", 20, bursts(120_000)), journey("c", 50)];
    expect(reportOf({ ...service(1, {}), journeys }).node("api").peakBacklog?.maxBacklog).toBeCloseTo(100 * 120, 4);
  });

  it("is absent if the component is never overloaded, always overloaded, or rejects the excess", () => {
    for (const design of [
      service(30, bursts(120_000)),
      service(300, bursts(120_000)),
      service(100, bursts(120_000), { queueLimit: 50 }),
    ])
      expect(reportOf(design).node("api").peakBacklog).toBeUndefined();
  });

  it("says in the risk whether the backlog drains", () => {
    const draining = overloadRiskOf(consumers({}));
    expect(draining.title).toBe("worker is overloaded during peaks");
    expect(draining.impact).toMatch(/queues 30,000 messages.*drains in 6\smin/);
    const growing = overloadRiskOf(service(160, daily(86_400_000)));
    expect(growing.title).toBe("api is overloaded");
    expect(growing.impact).toContain("doesn't drain before the next peak");
  });

  it("predicts message loss only if the backlog outlasts the retention", () => {
    expect(reportOf(consumers({ retentionHours: 1 })).node("worker").backlog?.losesAfterMs).toBeNull();
    expect(reportOf(consumers({ retentionHours: 0.02 })).node("worker").backlog?.losesAfterMs).toBeGreaterThan(0);
  });
});

describe("short bursts", () => {
  it("queue at the first bottleneck instead of at every component", () => {
    const chain = reportOf({
      ...service(100, bursts(2000)),
      nodes: [client, ["api", "service", serves(20, 3)], ["db", "service", serves(20, 5)]],
      edges: [
        ["client", "api"],
        ["api", "db"],
      ],
    });
    expect(chain.node("api").waitMs.mean).toBeGreaterThan(1000);
    expect(chain.node("db").waitMs.mean).toBeLessThan(10);
    expect(chain.node("db").peakBacklog).toBeUndefined();
  });

  it("cause a warning only at a component where the analysis ignores them", () => {
    expect(reportOf(service(100, bursts(2000))).report.warnings).toEqual([]);
    expect(reportOf(service(100, bursts(2000), { patienceMs: 100 })).report.warnings).toEqual([
      "The analysis ignores the bursts of “j” at api. Simulate to see their effect.",
    ]);
  });
});
