import { describe, expect, it } from "vitest";
import { client, type DesignText, reportOf } from "../design-reports.ts";
import { seriesOf } from "./helpers.ts";

/** The cache fits 90% of 20,000 equally popular keys. */
const cache = { hitRatio: 0.9, memoryBytes: 18e6, skew: 0, strategy: "read-through" };
const shards = ["a", "b", "c", "d"];
const ratePerSecond = 4000;

const behind = (router: string): DesignText => ({
  nodes: [
    client,
    ["router", router],
    ...shards.map((id) => [id, "cache", cache] as const),
    ["db", "relational-database"],
  ],
  edges: [["client", "router"], ...shards.flatMap((id) => [["router", id] as const, [id, "db"] as const])],
  scenarios: [{ id: "lost", effects: [{ type: "down", target: "d" }] }],
  ratePerSecond,
});

const cluster = (copies: number): DesignText => ({
  nodes: [client, ["a", "cache", { ...cache, instances: 4, dispatch: "hash", copies }], ["db", "relational-database"]],
  edges: [
    ["client", "a"],
    ["a", "db"],
  ],
  scenarios: [{ id: "lost", effects: [{ type: "down", target: "a", amount: 1 }] }],
  ratePerSecond,
});

const databaseRate = (text: DesignText) => reportOf(text, { scenario: "lost" }).node("db").arrivalsPerSecond;

describe.each([
  ["behind a hash ring", behind("consistent-hash-ring"), ratePerSecond / 3],
  ["in a cache cluster", cluster(1), ratePerSecond],
])("if one of four cache shards fails %s", (_where, text, readsPerSecond) => {
  it("all of its reads miss, in addition to the other shards' usual misses", () => {
    expect(databaseRate(text)).toBeCloseTo(1000 + 3000 * 0.1, 6);
  });

  it("its reads miss in the simulation until their keys are cached again", () => {
    const ratios = seriesOf(text, "lost", 12_000, 3000).hitRatios.find((series) => series !== null) ?? [];
    for (const interval of [0, 3]) {
      const unfetched = Math.exp((-(readsPerSecond / 4) * 3 * (interval + 0.5)) / 20_000);
      // The tolerance is three standard deviations for at least 4,000 reads.
      expect(Math.abs((ratios[interval] ?? 0) - 0.9 * (1 - unfetched / 4))).toBeLessThan(0.022);
    }
  });
});

it("a cache instance failure doesn't change the hit ratio if replicas have the same keys", () => {
  expect(databaseRate(behind("load-balancer"))).toBeCloseTo(400, 6);
  expect(databaseRate(cluster(2))).toBeCloseTo(400, 6);
});
