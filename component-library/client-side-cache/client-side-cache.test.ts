import { expect, test } from "vitest";
import { recordVisit } from "#tests/support/components/record-visit.ts";
import cache from "./definition.ts";

test("serves hits locally and forwards misses and writes", () => {
  expect(recordVisit(cache, {})).toBe("serve(calls by outcome at 0.4)");
  expect(recordVisit(cache, {}, { operation: "write" })).toBe("serve(calls by outcome at 0.4)");
});

test("hits 78.3% for one client with 100 objects, 0.1 reads/s, and a 1-hour TTL", () => {
  const singleClient = { keys: 100, skew: 0, readsPerSecond: 0.1, ttlMs: 3_600_000 };
  expect(cache.hitRatio(singleClient)).toBeCloseTo(3.6 / 4.6, 6);
  expect(cache.content(singleClient)?.hitRatio).toBeCloseTo(3.6 / 4.6, 6);
});
