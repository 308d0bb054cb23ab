import { describe, expect, it } from "vitest";
import { journeySloVerdict } from "#src/analysis/metrics/journey-slo-verdict.ts";
import { type DesignText, reportOf, serves } from "./design-reports.ts";

function singleService(ratePerSecond: number, settings: object, journey: object = {}): DesignText {
  return {
    nodes: [
      ["client", "client"],
      ["api", "service", settings],
    ],
    edges: [["client", "api"]],
    journeys: [{ id: "j", source: "client", ratePerSecond, ...journey }],
  };
}

describe("SLO verdicts count only successful requests", () => {
  const boundedQueue = serves(10, 1, { queueLimit: 10 });

  it("counts queue rejections against the availability SLO", () => {
    // One server with 10 queue slots at twice its capacity rejects half of its requests (Gross et al. 2008, 2.5).
    const { journey } = reportOf(singleService(200, boundedQueue, { availabilityTarget: 0.99 }));
    expect(journey().answeredRatio).toBeLessThan(0.51);
    expect(journey()).toMatchObject({ meetsAvailabilityTarget: false, meetsTargets: false });
    expect(reportOf(singleService(20, boundedQueue, { availabilityTarget: 0.99 })).journey().meetsTargets).toBe(true);
  });

  it("counts rejected requests as missing every latency SLO", () => {
    const latencyTargets = [
      { percentile: 40, ms: 1000 },
      { percentile: 60, ms: 1000 },
    ];
    const { journey } = reportOf(singleService(200, boundedQueue, { latencyTargets }));
    expect(journey().targets.map(({ met }) => met)).toEqual([true, false]);
    expect(journey().targets[1]?.actualMs).toBeNull();
    // A successful request takes at most 11 service times of 10 ms on average.
    expect(journey().latencyMs.p99).toBeLessThan(250);
  });

  it("meets no SLO if the backlog grows without bound", () => {
    const { journey } = reportOf(singleService(200, serves(10), { availabilityTarget: 0.1 }));
    expect(journey()).toMatchObject({ answeredRatio: 0, meetsTargets: false });
  });

  it("excludes intentionally blocked requests", () => {
    const behindFirewall = (blockedRatio: number, rate: number): DesignText => ({
      nodes: [
        ["client", "client"],
        ["wall", "firewall", { blockedRatio }],
        ["api", "service", boundedQueue],
      ],
      edges: [
        ["client", "wall"],
        ["wall", "api"],
      ],
      journeys: [
        {
          ...{ id: "j", source: "client", ratePerSecond: rate, availabilityTarget: 0.99 },
          latencyTargets: [{ percentile: 99, ms: 500 }],
        },
      ],
    });
    const { journey } = reportOf(behindFirewall(0.4, 50));
    expect(journey().errorRate).toBeCloseTo(0.4, 3);
    expect(journey().meetsTargets).toBe(true);
    expect(reportOf(behindFirewall(0.4, 300)).journey().meetsTargets).toBe(false);
  });

  it("gives no SLO verdict if none is set, but still fails the check if the design is overloaded", () => {
    const healthy = reportOf(singleService(50, serves(10)));
    expect(healthy.journey().meetsTargets).toBe(true);
    expect(journeySloVerdict(healthy.journey())).toBe("none");
    expect(healthy.report.verdict.passed).toBe(true);
    const overloaded = reportOf(singleService(200, serves(10)));
    expect(overloaded.journey().meetsTargets).toBe(true);
    expect(overloaded.report.verdict.passed).toBe(false);
  });
});

describe("bottleneck attribution with blocking I/O", () => {
  /** Two services block their threads on a disk that gets 4/3 of its capacity. */
  const blockingDesign: DesignText = {
    nodes: [
      ["client", "client"],
      [
        "web",
        "service",
        { instances: 3, concurrency: 50, capacityPerSecond: 2000, latencyMs: 25, holdsWorkerWhileWaiting: true },
      ],
      [
        "jobs",
        "service",
        { instances: 2, concurrency: 50, capacityPerSecond: 2000, latencyMs: 25, holdsWorkerWhileWaiting: true },
      ],
      ["disk", "block-storage", { concurrency: 1, capacityPerSecond: 300, latencyMs: 1000 / 300 }],
    ],
    edges: [
      ["client", "web"],
      ["client", "jobs"],
      ["web", "disk", { calls: 2 }],
      ["jobs", "disk", { calls: 2 }],
    ],
    ratePerSecond: 100,
  };

  it("reports the disk as the bottleneck and the only component that needs more instances", () => {
    const { report, node, journey } = reportOf(blockingDesign);
    expect(node("web").saturated).toBe(true);
    expect(report.breaksFirst[0]).toBe("disk");
    expect(journey().bottleneck).toBe("disk");
    expect(node("web")).toMatchObject({ waitsFor: "disk", instancesNeeded: 1 });
    expect(node("disk")).toMatchObject({ waitsFor: null, instancesNeeded: 2 });
    expect(report.breakingLoads.map(({ load }) => load)).toEqual(
      report.breakingLoads.map(({ load }) => load).toSorted((first, second) => first - second),
    );
  });

  it("reports one critical risk at the disk, which names its blocked callers", () => {
    const risks = reportOf(blockingDesign).report.risks.filter(({ rule }) => rule === "structure.saturated");
    expect(risks.filter(({ severity }) => severity === "critical").map(({ nodes }) => nodes[0])).toEqual(["disk"]);
    expect(risks).toMatchObject([{ impact: expect.stringContaining("It blocks web") }]);
  });

  it("reports the caller as the bottleneck if it has too few threads", () => {
    const { report, node } = reportOf({
      ...blockingDesign,
      nodes: blockingDesign.nodes.map((entry) =>
        entry[0] === "web"
          ? ["web", "service", { concurrency: 1, latencyMs: 20, holdsWorkerWhileWaiting: true }]
          : entry,
      ),
      ratePerSecond: 60,
    });
    expect(report.breaksFirst[0]).toBe("web");
    expect(node("web").waitsFor).toBeNull();
  });
});

describe("the budget", () => {
  const design = singleService(20, serves(10));

  it.each([
    { spare: 0.01, passed: true },
    { spare: 0, passed: true },
    { spare: -0.01, passed: false },
  ])("has no tolerance: $spare dollars to spare", ({ spare, passed }) => {
    const cost = reportOf(design).report.cost.monthlyTotal ?? 0;
    expect(cost).toBeGreaterThan(1);
    const { verdict } = reportOf({ ...design, requirements: { monthlyBudget: cost + spare } }).report;
    expect(verdict).toMatchObject({ passed, slos: [{ type: "budget", met: passed }] });
  });
});
