import { describe, expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import { journeyCallsOf } from "#src/analysis/compile/journey-calls.ts";
import { inferTraffic } from "#src/analysis/inference/infer-traffic.ts";
import { designWithoutNode } from "#src/analysis/what-if/remove-node.ts";
import type { Design, ScenarioEffect } from "#src/core/design/document.ts";
import { mapValues, sumBy } from "#src/core/util/collections.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { callRates } from "#tests/support/call-rates.ts";
import { formatItems, sequenceOf } from "#tests/support/sequences.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { solve } from "#tests/support/solved-state.ts";

const traffic = "users reads 900/s writes 100/s";
const app = `${traffic} -> api`;
const twoApps = `${app}; admins reads 90/s writes 10/s -> backoffice`;
const shards = "shard 1, shard 2, shard 3";
const tiers = "l1 cache, l2 cache";

function solveWithout(design: Design, down: readonly string[]): ReturnType<typeof solve> {
  const effects = down.map((target): ScenarioEffect => ({ type: "down", target }));
  return solve(design, 1, effects);
}

function resultOf(design: Design, down: readonly string[] = []) {
  const { nodes, journeys } = solveWithout(design, down).report;
  const round = (value: number | null | undefined): number => roundToDigits(value ?? 0, 4);
  return {
    rates: Object.fromEntries(nodes.map(({ id, demandPerSecond }) => [id, round(demandPerSecond)])),
    failed: round(sumBy(journeys, ({ outcome }) => outcome?.failedPerSecond ?? 0)),
    latencies: journeys.map(({ latencyMs }) => round(latencyMs.mean)),
    downtimes: journeys.map(({ availability }) => round(1 - availability)),
  };
}

function withListedCalls(design: Design): Design {
  const journeys = mapValues(design.journeys, (journey) => ({
    ...journey,
    route: [...design.nodes.keys()]
      .map((caller) => ({ caller, calls: journeyCallsOf(design, catalog, journey.id, caller) }))
      .filter(({ calls }) => calls.length > 0),
  }));
  return { ...design, journeys };
}

describe.each([
  ["one caller", `${app} -> cache -> postgres`, `${app} -> cache, postgres`, ["cache"]],
  [
    "write-around",
    `${app} -> cache (strategy: write-around) -> postgres`,
    `${app} -> cache (strategy: write-around), postgres`,
    ["cache"],
  ],
  [
    "both connections",
    `${app} -> cache (strategy: cache-aside), postgres; cache -> postgres`,
    `${app} -> cache, postgres`,
    ["cache"],
  ],
  [
    "two callers",
    `${twoApps}; api -> cache -> postgres; backoffice -> cache`,
    `${twoApps}; api -> cache, postgres; backoffice -> cache, postgres`,
    ["cache"],
  ],
  [
    "a set of caches",
    `${app} -> cache 1, cache 2; cache 1 -> postgres; cache 2 -> postgres`,
    `${app} -> cache 1, cache 2, postgres`,
    ["cache-1", "cache-2"],
  ],
  [
    "a connection for writes",
    `${app} -> cache -> postgres; api -> postgres: write`,
    `${app} -> cache, postgres`,
    ["cache"],
  ],
  ["shards", `${app} -> cache -> ${shards}`, `${app} -> cache, ${shards}`, ["cache"]],
  [
    "a label",
    `${app} -> cache -> postgres -> ${shards}`,
    `${app} -> cache, postgres; postgres -> ${shards}`,
    ["cache"],
  ],
  ["tiers", `${app} -> l1 cache -> l2 cache -> postgres`, `${app} -> ${tiers}, postgres`, ["l1-cache", "l2-cache"]],
])("an in-line cache with %s", (_, inLineText, besideText, caches) => {
  const inLine = sketchFrom(inLineText);
  const beside = sketchFrom(besideText);
  const outages = [[], caches, ...(caches.length > 1 ? caches.map((id) => [id]) : [])];

  it.each([
    ["its connections", inLine],
    ["routes that list their calls", withListedCalls(inLine)],
  ])("matches the cache beside, following %s", (_, design) => {
    for (const down of outages) {
      const result = resultOf(design, down);
      expect(result, `without ${down}`).toEqual(resultOf(beside, down));
      expect(result.failed).toBe(0);
    }
  });
});

describe("an in-line cache", () => {
  const design = sketchFrom(`${app} -> cache -> postgres`);

  it("shows the misses and the writes on the drawn connection", () => {
    const edgeWithout = (down: readonly string[]) =>
      solveWithout(design, down).report.edges.find(({ id }) => id === "cache-to-postgresql");
    expect(edgeWithout([])).toMatchObject({ condition: "miss of cache", hitRatio: 0.8 });
    expect(edgeWithout([])?.demandPerSecond).toBeCloseTo(280);
    expect(edgeWithout(["cache"])?.hitRatio).toBe(0);
    expect(edgeWithout(["cache"])?.demandPerSecond).toBeCloseTo(1000);
  });

  it("fails only the misses and the writes if the database is down", () => {
    expect(resultOf(design, ["postgresql"]).failed).toBe(280);
  });

  it.each([
    ["cache -> postgres", "api(cache(postgresql miss))", "api(cache(postgresql))"],
    ["cache (strategy: write-around) -> postgres", "api(cache(postgresql miss))", "api(cache(postgresql))"],
    [
      "l1 cache -> l2 cache -> postgres",
      "api(l1-cache(l2-cache miss(postgresql miss)))",
      "api(l1-cache(l2-cache(postgresql)))",
    ],
    [
      "cache 1, cache 2; cache 1 -> postgres; cache 2 -> postgres",
      "api([50% cache-1(postgresql miss) | 50% cache-2(postgresql miss)])",
      "api([50% cache-1(postgresql) | 50% cache-2(postgresql)])",
    ],
  ])("has a sequence that follows the connections of %s", (text, reads, writes) => {
    const drawn = sketchFrom(`${app} -> ${text}`);
    expect(formatItems(sequenceOf(drawn, "users-reads").items)).toBe(reads);
    expect(formatItems(sequenceOf(drawn, "users-writes").items)).toBe(writes);
  });

  it("leaves its traffic to the database once it's removed", () => {
    const removed = designWithoutNode(solve(design).analysis.compiled.resolved, "cache");
    expect(removed && resultOf(removed.design).rates["postgresql"]).toBe(1000);
  });

  it.each(["read-through", "write-through", "write-behind", "refresh-ahead"])("is required with %s", (strategy) => {
    const through = sketchFrom(`${app} -> cache (strategy: ${strategy}) -> postgres`);
    expect(resultOf(through, ["cache"]).failed).toBe(1000);
  });
});

describe("a cache whose caller runs no application code", () => {
  it.each(["cache", "lb -> cache", "gateway -> cache", "lb -> edge cache -> cache"])(
    "is guessed to be read-through in %s",
    (front) => {
      const design = sketchFrom(`${traffic} -> ${front} -> api`);
      const cache = design.nodes.get("cache");
      expect(cache?.settings?.["strategy"]).toBe("read-through");
      expect(cache?.guessed).toHaveProperty("strategy");
      expect(inferTraffic(design)).toBe(design);
      expect(resultOf(design, ["cache"]).failed).toBe(1000);
    },
  );

  it("keeps a strategy that the user set, and is still required", () => {
    const design = sketchFrom(`${traffic} -> lb -> cache (strategy: cache-aside) -> api`);
    expect(design.nodes.get("cache")?.settings?.["strategy"]).toBe("cache-aside");
    expect(resultOf(design, ["cache"])).toEqual(resultOf(sketchFrom(`${traffic} -> lb -> cache -> api`), ["cache"]));
  });
});

describe.each([`${tiers}, postgres`, `postgres, ${tiers}`, "l2 cache, postgres, l1 cache"])(
  "cache tiers drawn as %s",
  (targets) => {
    const design = sketchFrom(`${app} -> ${targets}`);

    it("pass each miss to the next tier", () => {
      expect(resultOf(design).rates).toMatchObject({ "l1-cache": 1000, "l2-cache": 280, postgresql: 136 });
      expect(callRates(withListedCalls(design))).toEqual(callRates(design));
    });

    it.each(["l1-cache", "l2-cache"])("keep the hits of the other tier if %s is down", (tier) => {
      expect(resultOf(design, [tier])).toMatchObject({ failed: 0, rates: { postgresql: 280 } });
    });
  },
);
