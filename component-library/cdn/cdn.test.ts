import { expect, test } from "vitest";
import { cacheRuleCases } from "#tests/models/rules/cache-rule-cases.ts";
import { testRules } from "#tests/models/rules/test-rules.ts";
import { recordVisit } from "#tests/support/components/record-visit.ts";
import cdn from "./definition.ts";

test("forwards misses and writes to the origin", () => {
  expect(recordVisit(cdn, {})).toBe("serve(calls by outcome at 0.9)");
  expect(recordVisit(cdn, {}, { operation: "write" })).toBe("serve(calls by outcome at 0.9)");
  expect(cdn.edges({})).toEqual({
    incomingMode: "synchronous",
    cacheAside: false,
    servesStale: false,
    writes: "through",
  });
});

test("forwards 200 of 2,000 reads/s and adds 10% of the origin's latency to the mean", () => {
  const missRatio = 1 - (cdn.hitRatio({}) ?? 1);
  expect(2000 * missRatio).toBeCloseTo(200, 9);
  expect(80 * missRatio).toBeCloseTo(8, 9);
});

test("always hits if content is pushed in advance", () => {
  expect(cdn.hitRatio({ filling: "push", hitRatio: 0.3 })).toBe(1);
  expect(recordVisit(cdn, { filling: "push", keys: 1000 })).toBe("serve(calls by outcome at 1)");
});

test("computes an LRU hit ratio for 100,000 videos of 1 GB in a 20 TB cache", () => {
  const hitRatio = cdn.hitRatio({ keys: 100_000, objectBytes: 1e9, memoryBytes: 2e13 }) ?? 0;
  expect(hitRatio).toBeGreaterThan(0.2);
  expect(hitRatio).toBeLessThan(0.8);
});

testRules("cdn", cacheRuleCases("cdn"));
