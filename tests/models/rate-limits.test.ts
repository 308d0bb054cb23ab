import { describe, expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import { explainMetric } from "#src/analysis/metrics/definitions/explain-metric.ts";
import {
  fixedWindowRejectionRate,
  slidingCounterRejectionRate,
  slidingLogRejectionRate,
} from "#src/core/engine/rate-limiting/rate-limiter.ts";
import { simulateSlidingCounter } from "./call-simulation.ts";
import { client, type DesignText, present, reportOf, serves } from "./design-reports.ts";

const noTime = serves(1e-6);

function gatewayDesign(limits: object, ratePerSecond: number, entry: object = {}): DesignText {
  return {
    nodes: [client, ["g", "api-gateway", { ...noTime, ...limits }], ["a", "service", serves(1)]],
    edges: [
      ["client", "g", entry],
      ["g", "a"],
    ],
    ratePerSecond,
  };
}

describe("rate limits", () => {
  it("rejects the Berger–Whitt fraction at a token bucket and forwards the rest", () => {
    // At 90% of the refill rate, a bucket of 5 tokens rejects 6.4362% of requests.
    const { node, journey, report } = reportOf(gatewayDesign({ rateLimitPerSecond: 100, burst: 5 }, 90));
    const limiter = node("g");
    expect(limiter.arrivalsPerSecond).toBeCloseTo(90, 9);
    expect(limiter.rejectedPerSecond / 90).toBeCloseTo(0.064362, 6);
    expect(limiter.completedPerSecond + limiter.rejectedPerSecond).toBeCloseTo(90, 9);
    expect(limiter).toMatchObject({ capacityPerSecond: 100, saturated: false, waitMs: { mean: expect.any(Number) } });
    expect(limiter.headroom).toBeCloseTo(100 / 90, 9);
    expect(limiter.rateLimit).toMatchObject({
      policy: "token-bucket",
      mostAtOnce: { windowMs: 1000, requests: 105 },
      exactness: { kind: "exact" },
    });
    expect(node("a").arrivalsPerSecond).toBeCloseTo(90 * (1 - 0.064362), 4);
    expect(journey().errorRate).toBeCloseTo(0.064362, 6);
    expect(report.breakingLoads[0]).toMatchObject({ node: "g", resource: "rate-limit", edge: null });
    expect(report.maxLoad).toBeCloseTo(100 / 90, 9);
    expect(report.risks.map(({ rule }) => rule)).toContain("gateway.rate-limit");
  });

  it.each([
    ["fixed-window", fixedWindowRejectionRate(18, 20), 40],
    ["sliding-log", slidingLogRejectionRate(18, 20), 20],
    ["sliding-counter", slidingCounterRejectionRate(18, 20), 39],
  ] as const)("limits a %s to 20 requests per 2 s window", (limiterPolicy, rejectionRate, requests) => {
    const { node } = reportOf(gatewayDesign({ rateLimitPerSecond: 10, windowMs: 2000, limiterPolicy }, 9));
    expect(node("g").rejectedPerSecond / 9).toBeCloseTo(rejectionRate, 12);
    expect(node("g").rateLimit?.mostAtOnce).toEqual({ windowMs: 2000, requests });
  });

  it("delays requests at a leaky bucket like M/D/1 with a queue of the burst size", () => {
    const shaped = { rateLimitPerSecond: 100, burst: 1000, limiterPolicy: "leaky-bucket" };
    const { node, journey, report } = reportOf(gatewayDesign(shaped, 80));
    // The limiter releases a request every 10 ms at 80% load, so the wait is 0.8 × 10 / (2 × 0.2) = 20 ms. Release
    // takes 10 ms more, and then the service (8% utilized) takes 1 ms.
    expect(node("g").waitMs.mean).toBeCloseTo(20, 4);
    expect(node("g").residenceMs.mean).toBeCloseTo(30, 4);
    expect(node("g").rateLimit?.waitMs.mean).toBeCloseTo(20, 4);
    // The limiter spaces requests evenly, so they queue for less than the 0.087 ms that random arrivals would.
    expect(present(journey().latencyMs.mean)).toBeGreaterThan(31);
    expect(present(journey().latencyMs.mean)).toBeLessThan(30 + 1 / 0.92 + 1e-3);
    expect(report.breakingLoads[0]).toMatchObject({ node: "g", resource: "rate-limit" });
    expect(reportOf(gatewayDesign({ ...shaped, burst: 5 }, 90)).node("g").rejectedPerSecond / 90).toBeCloseTo(
      0.064362,
      6,
    );
  });

  it("retries rejected requests and counts every attempt against the limit", () => {
    const limits = { rateLimitPerSecond: 100, limiterPolicy: "sliding-log", windowMs: 50 };
    const { node, edge, journey } = reportOf(gatewayDesign(limits, 90, { retries: 2 }));
    const attempts = node("g").arrivalsPerSecond;
    const rejectionRate = slidingLogRejectionRate((attempts * 50) / 1000, 5);
    expect(node("g").rejectedPerSecond / attempts).toBeCloseTo(rejectionRate, 7);
    expect(attempts).toBeCloseTo(90 * (1 + rejectionRate + rejectionRate ** 2), 5);
    expect(edge("client-g").callsPerSecond).toBeCloseTo(attempts, 9);
    expect(journey().errorRate).toBeCloseTo(rejectionRate ** 3, 7);
  });

  it("applies a third-party API's quota as a token bucket, without delaying accepted requests", () => {
    const text = (quota: object): DesignText => ({
      nodes: [client, ["x", "external-api", quota]],
      edges: [["client", "x"]],
      ratePerSecond: 90,
    });
    const limited = reportOf(text({ rateLimitPerSecond: 100, burst: 5 }));
    expect(limited.node("x").rejectedPerSecond / 90).toBeCloseTo(0.064362, 6);
    expect(limited.report.maxLoad).toBeCloseTo(100 / 90, 9);
    expect(limited.journey().latencyMs.mean).toBeCloseTo(present(reportOf(text({})).journey().latencyMs.mean), 2);
  });

  it("explains a rate-limited component's metrics in terms of the limit", () => {
    const { report, analysis } = reportOf(gatewayDesign({ rateLimitPerSecond: 100, burst: 5 }, 90));
    const context = { design: analysis.compiled.resolved.design, catalog, report };
    const explain = (metric: "capacityPerSecond" | "rejectedPerSecond" | "utilization") =>
      explainMetric(context, { of: "node", id: "g", figure: metric });
    expect(explain("capacityPerSecond")?.substituted).toContain("100/s, the rate limit");
    expect(explain("rejectedPerSecond")?.formula).toContain("token bucket");
    expect(explain("rejectedPerSecond")?.exactness.source).toContain("Berger");
    expect(explain("utilization")?.substituted).toContain("90/s / 100/s");
  });

  it("ignores limiter settings if no rate limit is set", () => {
    const { node, report } = reportOf(gatewayDesign({ burst: 1, limiterPolicy: "fixed-window" }, 90));
    expect(node("g").rateLimit).toBeNull();
    expect(report.journeys).toEqual(reportOf(gatewayDesign({}, 90)).report.journeys);
  });
});

describe("sliding counter", () => {
  it.each([
    [10, 10, 0.05],
    [20, 10, 0.05],
    [20, 20, 0.05],
    [50, 50, 0.05],
    [60, 50, 0.05],
    [100, 100, 0.06],
    [120, 100, 0.05],
    [1000, 1000, 0.08],
    [5, 5, 0.12],
    [1, 1, 0.13],
  ])("with a mean of %s and a limit of %s is within %s of the simulation", (meanArrivals, limit, tolerance) => {
    expect(
      Math.abs(
        slidingCounterRejectionRate(meanArrivals, limit) / simulateSlidingCounter(meanArrivals, limit, 400_000, 11) - 1,
      ),
    ).toBeLessThan(tolerance);
  });
});
