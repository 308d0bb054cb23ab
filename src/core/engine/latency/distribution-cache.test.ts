import { expect, test } from "vitest";
import type { LatencyDistribution } from "../model/latency-distribution.ts";
import { constantDistribution, exponentialDistribution } from "./basic-distributions.ts";
import { composeDistribution } from "./distribution-cache.ts";
import { sequence } from "./sequence.ts";

test("composeDistribution builds lazily, only once, and returns the same object for the same inputs", () => {
  let buildCount = 0;
  const build = (): LatencyDistribution => {
    buildCount += 1;
    return exponentialDistribution(7);
  };
  const inputs = [constantDistribution(3), exponentialDistribution(4)];
  const distribution = composeDistribution("lazy test", inputs, build);
  expect(composeDistribution("lazy test", [...inputs], build)).toBe(distribution);
  expect(buildCount).toBe(0);
  expect([distribution.meanMs, distribution.varianceMs2, distribution.pieces.length]).toEqual([7, 49, 1]);
  expect(buildCount).toBe(1);
  expect(composeDistribution("another lazy test", inputs, build)).not.toBe(distribution);
  expect(composeDistribution("lazy test", inputs.toReversed(), build)).not.toBe(distribution);
});

test("composeDistribution throws the same error on every read if the build fails", () => {
  const distribution = composeDistribution("failure test", [], () => {
    throw new RangeError("invalid distribution");
  });
  expect(() => distribution.meanMs).toThrow("invalid distribution");
  expect(() => distribution.pieces).toThrow("invalid distribution");
});

test("a long chain of unevaluated compositions doesn't overflow the stack", () => {
  const step = exponentialDistribution(1);
  let distribution: LatencyDistribution = constantDistribution(0);
  for (let length = 1; length <= 20_000; length++) distribution = sequence([distribution, constantDistribution(1)]);
  expect(distribution.meanMs).toBe(20_000);
  for (let length = 1; length <= 1000; length++) distribution = sequence([distribution, step]);
  expect(distribution.varianceMs2).toBeCloseTo(1000, 6);
});
