import { describe, expect, it } from "vitest";
import { client, type DesignText, reportOf } from "./design-reports.ts";
import { seededRandom } from "./seeded-random.ts";
import { expectNear, simulated } from "./simulation-helpers.ts";

const hourMs = 3_600_000;

function tiers(free: object = {}, gateway: object = {}): DesignText {
  const quota = { requests: 100, windowMs: hourMs, users: 1000 };
  return {
    nodes: [
      client,
      ["gateway", "api-gateway", gateway],
      ["limiter", "rate-limiter", { burst: 1000 }],
      ["api", "service"],
    ],
    edges: [
      ["client", "gateway"],
      ["gateway", "limiter"],
      ["limiter", "api"],
    ],
    journeys: [
      { id: "free", source: "client", ratePerSecond: 50, availabilityTarget: 0.99, quota: { ...quota, ...free } },
      { id: "premium", source: "client", ratePerSecond: 50, quota: { ...quota, requests: 10_000 } },
    ],
    scenarios: [{ id: "rush", effects: [{ type: "traffic", amount: 3 }] }],
  };
}

const allowed = (1000 * 100) / 3600;

describe("per-user quotas", () => {
  it("apply the tier's quota once per user in both solvers", () => {
    const { journey, node } = reportOf(tiers());
    expectNear(journey("free").completedPerSecond, allowed);
    expectNear(journey("premium").completedPerSecond, 50);
    expectNear(node("gateway").arrivalsPerSecond, 100);
    expectNear(node("gateway").rejectedPerSecond, 50 - allowed);
    expect(node("gateway").quotas?.map(({ usersOver }) => usersOver)).toEqual([1000, 0]);
    expectNear(simulated(tiers(), 100).node("api").arrivalsPerSecond, 50 + allowed, 0.05);
  });

  it("reject before the global rate limit applies, without counting as an SLO miss", () => {
    const { journey, report, node } = reportOf(tiers({}, { rateLimitPerSecond: 90, burst: 500 }));
    expectNear(node("gateway").rateLimit?.askedPerSecond, 50 + allowed);
    expect(journey("free").meetsTargets).toBe(true);
    const rules = report.risks.map(({ rule }) => rule);
    expect(rules).not.toContain("node.rejects");
    expect(rules).toContain("node.near-rate-limit");
  });

  it.each([{ load: 3 }, { scenario: "rush" }])("treat higher load as more users: %j", (options) => {
    expectNear(reportOf(tiers(), options).journey("free").completedPerSecond, 3 * allowed);
  });

  it("reject as many requests as per-user counters do if usage is skewed", () => {
    const random = seededRandom(7);
    const weights = Array.from({ length: 1000 }, (_, rank) => (rank + 1) ** -0.8);
    const total = weights.reduce((sum, weight) => sum + weight, 0);
    const windows = 200;
    let rejected = 0;
    for (const weight of weights) {
      const counts = new Int32Array(windows);
      const gap = (): number => (-Math.log(1 - random()) * total) / (50 * 60 * weight);
      for (let at = gap(); at < windows; at += gap()) counts[Math.floor(at)] = (counts[Math.floor(at)] ?? 0) + 1;
      rejected += counts.reduce((sum, count) => sum + Math.max(0, count - 5), 0);
    }
    const text = tiers({ requests: 5, windowMs: 60_000, skew: 0.8 }, { limiterPolicy: "fixed-window" });
    expectNear(reportOf(text).journey("free").errorRate, rejected / (50 * 60 * windows), 0.012);
  });

  it("warn if no component enforces them", () => {
    const { report } = reportOf({ ...tiers(), edges: [["client", "api"]] });
    expect(report.warnings.join()).toContain("The per-user limit of “free” isn't enforced");
  });
});
