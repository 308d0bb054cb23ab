import { expect, test } from "vitest";
import { cacheRuleCases } from "#tests/models/rules/cache-rule-cases.ts";
import { testRules } from "#tests/models/rules/test-rules.ts";
import { recordVisit } from "#tests/support/components/record-visit.ts";
import cache from "./definition.ts";

const withWrites = { readsPerSecond: 1000, writesPerSecond: 50, invalidatedPerWrite: 10 };

test("serves hits and forwards misses and writes", () => {
  expect(recordVisit(cache, {})).toBe("serve(calls by outcome at 0.5)");
  expect(recordVisit(cache, {}, { operation: "write" })).toBe("serve(calls by outcome at 0.5)");
  expect(cache.edges({}).writes).toBe("through");
});

test("hits a third of 1,000 reads/s if each of 50 writes/s invalidates 10 entries", () => {
  expect(cache.hitRatio(withWrites)).toBeCloseTo(1 / 3, 12);
  expect(cache.content(withWrites)?.hitRatio).toBeCloseTo(1 / 3, 12);
});

test("uses the configured hit ratio if there are no writes, and defers a computed one to the analysis", () => {
  expect(cache.hitRatio({ ...withWrites, writesPerSecond: 0 })).toBe(0.5);
  expect(cache.content({ keys: 1000 })).toMatchObject({ hitRatio: null, keys: 1000 });
});

testRules("query-cache", cacheRuleCases("query-cache"));
