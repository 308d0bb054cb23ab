import { describe, expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import { describeFallbacks } from "#src/analysis/what-if/format-what-if.ts";
import { whatIf } from "#src/analysis/what-if/what-if.ts";
import { client, type DesignText, type EdgeText, reportOf, serves } from "./design-reports.ts";
import { expectNear, simulated } from "./simulation-helpers.ts";

const down = (id: string, ...targets: string[]) => ({
  id,
  effects: targets.map((target) => ({ type: "down", target })),
});

/** A 1 ms page service and its dependencies, which have exponential service times and no queueing. */
const page = (...edges: EdgeText[]): DesignText => ({
  nodes: [
    client,
    ["page", "service", serves(1, 100)],
    ...["ads", "spare", "prices"].map((id) => [id, "service", serves(10, 100)] as const),
    ["cache", "cache", { ...serves(10, 100), hitRatio: 0.8 }],
    ["db", "relational-database", serves(1, 100)],
  ],
  edges: [["client", "page"], ...edges],
  scenarios: [down("ads", "ads"), down("both", "ads", "spare")],
});

const timeoutProbability = Math.exp(-1);
const shortTimeout = { optional: true, timeoutMs: 10 };

describe("an optional call", () => {
  const text = page(["page", "ads", shortTimeout], ["page", "prices"]);

  it("waits up to its timeout without failing the request or skipping later calls", () => {
    const { journey, edge, node } = reportOf(text);
    // The optional call averages 10 ms but is cut off at 10 ms, so its mean is 10 (1 − 1/e) ms.
    const meanMs = 1 + 10 * (1 - timeoutProbability) + 10;
    expect(journey().errorRate).toBe(0);
    expectNear(journey().latencyMs.mean, meanMs, 1e-4);
    expectNear(edge("page-ads").unansweredPerSecond, 100 * timeoutProbability, 1e-4);
    expect(edge("page-prices")).not.toHaveProperty("unansweredPerSecond");
    expectNear(node("prices").arrivalsPerSecond, 100);
    const run = simulated(text, 100);
    expect(run.journey().errorRate).toBe(0);
    expectNear(run.journey().latencyMs.mean?.value, meanMs, 0.025);
  });

  it("doesn't affect availability", () => {
    const { availability } = reportOf(text).journey();
    expect(availability).toBe(reportOf(page(["page", "prices"])).journey().availability);
    expect(availability).toBeGreaterThan(reportOf(page(["page", "ads"], ["page", "prices"])).journey().availability);
  });

  it("reports an outage of its target as a degraded response", () => {
    const { analysis } = reportOf(text);
    const { consequences } = whatIf(analysis, catalog, { load: 1 });
    const outageOf = (id: string) => consequences.find(({ loss }) => loss.target === id && loss.scope !== "scenario");
    const ads = outageOf("ads");
    expect(ads).toMatchObject({ verdict: "degraded", after: { failedPerSecond: 0 }, journeys: [] });
    expect(ads && describeFallbacks(analysis.compiled.resolved.design, ads)).toEqual([
      "Callers continue without a response from ads (63.2\u00a0req/s).",
    ]);
    expect(outageOf("prices")?.verdict).toBe("lost");
  });

  it("is repeated the configured number of times even if the first call fails", () => {
    const { edge, journey } = reportOf(page(["page", "ads", { optional: true, calls: 3 }]), { scenario: "ads" });
    expectNear(edge("page-ads").callsPerSecond, 300);
    expect(journey().errorRate).toBe(0);
  });

  it("tries its fallback and doesn't fail the request if the fallback also fails", () => {
    const withFallback = page(["page", "ads", { optional: true }], ["page", "spare", { condition: "fallback" }]);
    expectNear(reportOf(withFallback, { scenario: "ads" }).node("spare").arrivalsPerSecond, 100);
    expect(reportOf(withFallback, { scenario: "both" }).journey().errorRate).toBe(0);
  });

  it("doesn't count toward a quorum if it fails", () => {
    const quorumOfTwo = (optional: boolean) =>
      page(
        ["page", "ads", { order: 0, quorum: 1, optional: true }],
        ["page", "spare", { order: 0, quorum: 1, optional }],
      );
    expectNear(reportOf(quorumOfTwo(true), { scenario: "ads" }).journey().latencyMs.mean, 11, 1e-3);
    expect(reportOf(quorumOfTwo(true), { scenario: "both" }).journey().errorRate).toBe(0);
    expect(reportOf(quorumOfTwo(false), { scenario: "both" }).journey().errorRate).toBe(1);
  });

  it("counts as a miss if it targets a cache and fails", () => {
    const cached = page(["page", "cache", shortTimeout], ["page", "db"]);
    const dbRate = 100 * (0.2 + 0.8 * timeoutProbability);
    const { node, journey } = reportOf(cached);
    expectNear(node("db").arrivalsPerSecond, dbRate, 1e-4);
    expect(journey().errorRate).toBe(0);
    expectNear(simulated(cached, 100).node("db").arrivalsPerSecond, dbRate, 0.06);
  });
});
