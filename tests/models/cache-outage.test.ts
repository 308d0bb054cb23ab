import { describe, expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import { describeRemoval } from "#src/analysis/what-if/format-what-if.ts";
import { whatIf } from "#src/analysis/what-if/what-if.ts";
import { client, type DesignText, designOf, present, reportOf, serves } from "./design-reports.ts";

/** Each read makes 10 cache lookups, of which 0.5 miss on average. Each write calls the database once. */
const lookups = (settings: object = {}): DesignText => ({
  nodes: [
    client,
    ["api", "service", serves(1, 100)],
    ["cache", "cache", { hitRatio: 0.95 }],
    ["db", "relational-database", serves(1, 8)],
  ],
  edges: [
    ["client", "api"],
    ["api", "cache", { calls: 10 }],
    ["api", "db", settings],
  ],
  journeys: [
    { id: "read", source: "client", ratePerSecond: 1000 },
    { id: "write", source: "client", operation: "write", ratePerSecond: 100 },
  ],
  scenarios: [{ id: "lost", effects: [{ type: "down", target: "cache" }] }],
});

describe("outage of a cache with several lookups per request", () => {
  it.each([
    [1, {}],
    [2, { calls: 2 }],
    [1, { condition: "miss", of: "cache" }],
  ])("sends every lookup to the database, with %i calls per lookup", (calls, settings) => {
    const text = lookups(settings);
    expect(reportOf(text).node("db").arrivalsPerSecond).toBeCloseTo(calls * (1000 * 10 * 0.05 + 100), 6);
    const outage = reportOf(text, { scenario: "lost", load: 0.1 });
    expect(outage.node("db").arrivalsPerSecond).toBeCloseTo(0.1 * calls * (1000 * 10 + 100), 6);
  });

  it("reports a hit ratio of 0 on the miss connection during the outage", () => {
    expect(reportOf(lookups()).edge("api-db").hitRatio).toBe(0.95);
    expect(reportOf(lookups(), { scenario: "lost" }).edge("api-db").hitRatio).toBe(0);
  });

  it("marks the cache as required", () => {
    const { analysis, report } = reportOf(lookups());
    const { consequences, spared } = whatIf(analysis, catalog, { load: 1, withSpared: true });
    expect(consequences.find(({ loss }) => loss.target === "cache")?.verdict).toBe("lost");
    const cache = spared.find(({ node }) => node === "cache");
    expect(cache).toMatchObject({ bypass: "misses", isSpared: false });
    // The database gets 10,100 req/s and has a capacity of 8,000 req/s.
    expect(cache?.overloaded[0]?.utilization).toBeCloseTo(10_100 / 8000, 6);
    expect(report.risks.find(({ rule }) => rule === "cache.down")?.nodes).toContain("db");
  });

  it("multiplies the call counts if the cache is read-through", () => {
    const { analysis } = reportOf({
      ...lookups(),
      edges: [
        ["client", "api"],
        ["api", "cache", { calls: 10 }],
        ["cache", "db", { calls: 2 }],
      ],
      nodes: [
        client,
        ["api", "service", serves(1, 100)],
        ["cache", "cache", { hitRatio: 0.95, strategy: "read-through" }],
        ["db", "relational-database", serves(1, 8)],
      ],
      journeys: [{ id: "read", source: "client", ratePerSecond: 1000 }],
    });
    const { spared } = whatIf(analysis, catalog, { load: 1, withSpared: true });
    expect(spared.find(({ node }) => node === "cache")?.overloaded[0]?.utilization).toBeCloseTo(20_000 / 8000, 6);
  });
});

it("a cache is not removable if one of its callers has no origin", () => {
  const text: DesignText = {
    nodes: [
      client,
      ["web", "service", serves(1, 100)],
      ["api", "service", serves(1, 100)],
      ["cache", "cache", serves(1, 100)],
      ["db", "relational-database", serves(1, 100)],
    ],
    edges: [
      ["client", "web"],
      ["web", "cache"],
      ["web", "api"],
      ["api", "cache"],
      ["api", "db", { condition: "miss", of: "cache" }],
    ],
  };
  const { spared, singlePoints } = whatIf(reportOf(text).analysis, catalog, { load: 1, withSpared: true });
  const removal = present(spared.find(({ node }) => node === "cache"));
  expect(singlePoints).toContain("cache");
  expect(removal.isSpared).toBe(false);
  expect(describeRemoval(designOf(text), removal)).toMatch(/^Only if web can work without it/);
});
