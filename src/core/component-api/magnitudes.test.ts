import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { circuitBreakerDefaults } from "#src/core/design/circuit-breaker.ts";

/** Typical ranges from introductory system design material. Each default must be within its range. */
const typicalRanges: readonly (readonly [kind: string, setting: string, least: number, most: number])[] = [
  ["relational-database", "latencyMs", 1, 10],
  ["cache", "latencyMs", 0, 1],
  ["cache", "capacityPerSecond", 50_000, 1_000_000],
  ["cdn", "latencyMs", 10, 50],
  ["api-gateway", "latencyMs", 1, 10],
  ["object-storage", "latencyMs", 100, 200],
  ["block-storage", "latencyMs", 0, 1],
  ["file-storage", "latencyMs", 1, 10],
  ["serverless-function", "coldStartMs", 100, 1000],
];

test.each(typicalRanges)("%s: the default %s is from %d to %d", (id, setting, min, max) => {
  const amount = catalog.get(id)?.resolve({})[setting];
  expect(amount).toBeGreaterThanOrEqual(min);
  expect(amount).toBeLessThanOrEqual(max);
});

test("a database fails over to a standby in another zone in 60 to 120 s", () => {
  const failover = catalog.get("relational-database")?.failover({ standbys: 1 });
  const seconds = ((failover?.detectionMs ?? 0) + (failover?.promotionMs ?? 0)) / 1000;
  expect(seconds).toBeGreaterThanOrEqual(60);
  expect(seconds).toBeLessThanOrEqual(120);
});

test("a circuit breaker opens at 50% failures after 10 to 20 calls, and makes 1 to 5 half-open calls", () => {
  expect(circuitBreakerDefaults.failureRatio).toBe(0.5);
  expect(circuitBreakerDefaults.minimumCalls).toBeGreaterThanOrEqual(10);
  expect(circuitBreakerDefaults.minimumCalls).toBeLessThanOrEqual(20);
  expect(circuitBreakerDefaults.halfOpenCalls).toBeGreaterThanOrEqual(1);
  expect(circuitBreakerDefaults.halfOpenCalls).toBeLessThanOrEqual(5);
});
