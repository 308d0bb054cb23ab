import { expect, test } from "vitest";
import { cacheRuleCases } from "#tests/models/rules/cache-rule-cases.ts";
import { testRules } from "#tests/models/rules/test-rules.ts";
import { recordVisit } from "#tests/support/components/record-visit.ts";
import proxy from "./definition.ts";

test("forwards misses and writes, and forwards everything if no hit ratio is set", () => {
  expect(recordVisit(proxy, {})).toBe("serve(calls by outcome at 0)");
  expect(recordVisit(proxy, { hitRatio: 0.33 }, { operation: "write" })).toBe("serve(calls by outcome at 0.33)");
});

test("forwards two thirds of reads at a hit ratio of one third", () => {
  expect(900 * (1 - (proxy.hitRatio({ hitRatio: 1 / 3 }) ?? 1))).toBeCloseTo(600, 9);
});

test("calls the origin itself instead of using cache-aside", () => {
  expect(proxy.edges({})).toMatchObject({ cacheAside: false, writes: "through" });
});

testRules("forward-proxy", cacheRuleCases("forward-proxy"));
