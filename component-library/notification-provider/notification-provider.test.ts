import { expect, test } from "vitest";
import { externalRuleCases } from "#tests/models/rules/external-rule-cases.ts";
import { testRules } from "#tests/models/rules/test-rules.ts";
import { recordVisit } from "#tests/support/components/record-visit.ts";
import provider from "./definition.ts";

test("accepts a message with no further steps", () => expect(recordVisit(provider, {})).toBe("serve(calls in order)"));

test("counts each message segment against the rate limit", () => {
  expect(provider.rateLimit({ partsPerMessage: 3 })).toBeNull();
  const limit = provider.rateLimit({ rateLimitPerSecond: 100, burst: 1000, partsPerMessage: 3 });
  expect(limit?.ratePerSecond).toBeCloseTo(33.33, 2);
  expect(limit?.burst).toBe(333);
});

testRules("notification-provider", externalRuleCases("notification-provider"));
