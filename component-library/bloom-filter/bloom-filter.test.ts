import { expect, test } from "vitest";
import { falsePositiveRatio } from "#src/core/engine/caching/bloom-filter.ts";
import { recordVisit } from "#tests/support/components/record-visit.ts";
import filter from "./definition.ts";

test("passes 107 of 1,000 reads with 10 bits per element, 7 hashes, and 10% of keys present", () => {
  const falsePositives = falsePositiveRatio(1_000_000, 10_000_000, 7);
  expect(1000 * (0.1 + 0.9 * falsePositives)).toBeCloseTo(107.4, 1);
  expect(recordVisit(filter, { presentRatio: 0.1 })).toBe("serve((0.1074: calls in order or 0.8926: nothing))");
});

test("passes all writes, and passes all reads if the filter is saturated", () => {
  expect(recordVisit(filter, {}, { operation: "write" })).toBe("serve(calls in order)");
  expect(recordVisit(filter, { elements: 1e15 })).toBe("serve(calls in order)");
});

test("the Guava preset has a 3% false positive rate", () => {
  expect(filter.caption(filter.presets.find(({ title }) => title.startsWith("Guava"))?.settings)).toMatch(/3(\.0)?%/);
});
