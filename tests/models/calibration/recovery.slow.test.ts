import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { compareMeasurements } from "#src/analysis/calibration/compare-measurements.ts";
import { simulate } from "#src/api/api.ts";
import type { Settings } from "#src/core/design/document.ts";
import type { Measurement } from "#src/core/design/measurements.ts";
import { bySize } from "../../support/sample-size.ts";
import { api, browse, calibrated, shopFile } from "./fixtures.ts";

type Traffic = { readonly ratePerSecond: number } | { readonly users: number };

/** Measures a simulated service and database, as a load test would. */
async function measure(service: Settings, loads: readonly Traffic[]): Promise<readonly Measurement[]> {
  const options = { seed: 7, seconds: bySize({ small: 200, full: 2000 }), replications: 2, warmup: 5 };
  const results = await Promise.all(loads.map((traffic) => simulate(shopFile(service, {}, traffic), options)));
  return results.map(({ journeys: [journey] }, index) => ({
    ...loads[index],
    ratePerSecond: journey?.completedPerSecond ?? 0,
    meanMs: journey?.latencyMs.mean.value ?? 0,
    p95Ms: journey?.latencyMs.p95.value ?? 0,
  }));
}

const relativeError = (value: number | undefined, truth: number) => Math.abs((value ?? 0) / truth - 1);

function worstDifference(result: ReturnType<typeof calibrated>, heldOut: readonly Measurement[]): number {
  const comparisons = compareMeasurements(result.design, catalog, result.target, heldOut);
  return Math.max(...comparisons.flatMap(({ metrics }) => metrics.map(({ difference }) => Math.abs(difference ?? 1))));
}

const queue = {
  concurrency: 8,
  capacityPerSecond: 320,
  latencyMs: 35,
  variability: 0.8,
  serviceTimeDistribution: "log-normal",
};

// Each run has over 20,000 requests, so sampling error is a few percent, and more near saturation. The solvers also
// differ by a few percent for a queue that isn't exponential. A held-out load gets the 15% that counts as a match.
test.each([
  ["an open loop", [60, 160, 240, 280, 200].map((ratePerSecond) => ({ ratePerSecond }))],
  ["a closed loop", [2, 10, 24, 48].map((users) => ({ users }))],
])("recovers a simulated queue from %s, and predicts a held-out load", async (_, loads) => {
  const measurements = await measure(queue, loads);
  const result = calibrated(shopFile({}, {}), { target: browse, measurements: measurements.slice(0, -1) });
  const settings = result.settingsOf("api");
  expect(relativeError(settings["capacityPerSecond"], queue.capacityPerSecond)).toBeLessThan(0.05);
  expect(relativeError(settings["latencyMs"], queue.latencyMs)).toBeLessThan(0.05);
  expect(settings["contention"]).toBe(0);
  expect(worstDifference(result, measurements.slice(-1))).toBeLessThan(0.15);
});

test("recovers contention and coherency from a simulated closed loop", async () => {
  const service = { concurrency: 64, capacityPerSecond: 1280, latencyMs: 50, contention: 0.04, coherency: 0.001 };
  const loads = [1, 8, 20, 48, 32].map((users) => ({ users }));
  const means = (await measure(service, loads)).map(({ p95Ms: _, ...measurement }) => measurement);
  const result = calibrated(shopFile({}, {}), { target: browse, measurements: means.slice(0, -1) });
  // The two coefficients trade off against each other, so each is less certain than the curve.
  expect(relativeError(result.settingsOf("api")["contention"], service.contention)).toBeLessThan(0.25);
  expect(relativeError(result.settingsOf("api")["coherency"], service.coherency)).toBeLessThan(0.25);
  expect(worstDifference(result, means.slice(-1))).toBeLessThan(0.05);
});

/** A database benchmark without think time, from Baron Schwartz, "Practical Scalability Analysis". */
const published = [
  { users: 1, ratePerSecond: 955.16 },
  { users: 4, ratePerSecond: 3548.68 },
  { users: 8, ratePerSecond: 6531.08 },
  { users: 16, ratePerSecond: 9897.24 },
  { users: 32, ratePerSecond: 12_074.39 },
];

test("fits a published scalability benchmark, and predicts 32 clients from up to 16", () => {
  const all = calibrated(shopFile(), { target: api, measurements: published });
  // The published fit, which uses all 32 client counts, is within 5% of these five.
  expect(all.worstDifference).toBeLessThan(0.05);
  expect(all.settingsOf("api")["coherency"]).toBeGreaterThan(0);
  const partial = calibrated(shopFile(), { target: api, measurements: published.slice(0, -1) });
  expect(worstDifference(partial, published.slice(-1))).toBeLessThan(0.15);
});

test("fits percentiles to a latency with two modes", () => {
  const measurements = [{ ratePerSecond: 10, p50Ms: 4, p90Ms: 10, p95Ms: 15, p99Ms: 1000 }];
  const result = calibrated(shopFile(), { target: api, measurements });
  expect(result.settingsOf("api")["serviceTimeDistribution"]).toHaveProperty("percentiles");
  expect(result.worstDifference).toBeLessThan(0.15);
});
