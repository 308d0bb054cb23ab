import { describe, expect, it } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { planSimulation } from "#src/analysis/compile/simulation/simulation-plan.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { sumOverKeys, zipfDemand } from "#src/core/engine/caching/cache-demand.ts";
import { Replication } from "#src/core/engine/simulation/replication.ts";
import { assertConserved } from "#src/core/engine/simulation/results/run-result.ts";

const emptiedAtMs = 20_000;
const endMs = 60_000;
const intervalMs = 2000;

const readsPerSecond = 1000;

/** Simulates a 2,000-object cache with a 75% hit ratio at 1,000 reads/s. Returns the hit ratio per 2 s interval. */
function simulateCache(effect: object): { readonly ratios: readonly number[]; readonly keys: number } {
  const text = JSON.stringify({
    format: "plimsoll",
    version: 1,
    journeys: [{ id: "j", source: "client", ratePerSecond: readsPerSecond }],
    nodes: [
      { id: "client", kind: "client" },
      { id: "cache", kind: "cache", settings: { hitRatio: 0.75, memoryBytes: 2_000_000, strategy: "read-through" } },
      { id: "db", kind: "relational-database" },
    ],
    edges: [
      { id: "in", source: "client", target: "cache" },
      { id: "out", source: "cache", target: "db" },
    ],
    scenarios: [{ id: "s", effects: [{ target: "cache", atMs: emptiedAtMs, ...effect }] }],
  });
  const read = readDesignFile(text, kindDirectory);
  if (!read.ok) throw new Error(JSON.stringify(read.problem));
  const options = { load: 1, seed: 4, durationMs: endMs, warmUpMs: 0, scenario: "s", intervalMs } as const;
  const planned = planSimulation(read.value, catalog, options);
  if (!planned.ok) throw new Error(JSON.stringify(planned.problem));
  const replication = new Replication(planned.value.plan, 0);
  while (!replication.advance(endMs));
  const record = replication.record();
  assertConserved(record);
  const [ratios] = record.series.hitRatios.filter((series) => series !== null);
  if (ratios === undefined) throw new Error("The simulation recorded no hit ratios");
  const keys = planned.value.plan.behavior.nodes.find(({ cache }) => cache !== null)?.cache?.content.keys ?? 0;
  return { ratios: [...ratios], keys };
}

/**
 * Returns the expected hit ratio in the first 2 s after a flush: the time average of Σ p(1 − e^(−λt)), for keys with
 * popularity p and read rate λ.
 */
function expectedColdHitRatio(keys: number): number {
  const requests = (readsPerSecond * intervalMs) / 1000;
  return sumOverKeys(
    zipfDemand(keys, 0.8),
    ({ rate }) => rate * (1 + Math.expm1(-rate * requests) / (rate * requests)),
  );
}

const mean = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0) / values.length;

describe("a cache with a configured hit ratio", () => {
  it.each([
    ["flushed", { type: "cold" }],
    ["restarted empty after a 2 s outage", { type: "down", forMs: 2000 }],
  ])("warms up to its previous hit ratio if it's %s", (_, effect) => {
    const { ratios, keys } = simulateCache(effect);
    const emptied = emptiedAtMs / intervalMs;
    const firstColdInterval = emptied + ("forMs" in effect ? 1 : 0);
    // The tolerances are about three standard deviations. That's 0.01 for the 20,000 reads before and after the flush
    // (more if misses cluster), and 0.034 for the first 2,000 reads on the empty cache.
    expect(Math.abs(mean(ratios.slice(0, emptied)) - 0.75)).toBeLessThan(0.012);
    expect(Math.abs((ratios[firstColdInterval] ?? 0) - expectedColdHitRatio(keys))).toBeLessThan(0.034);
    expect(expectedColdHitRatio(keys)).toBeLessThan(0.5);
    expect(Math.abs(mean(ratios.slice(-10)) - 0.75)).toBeLessThan(0.015);
  });
});
