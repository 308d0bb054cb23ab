import { expect, test } from "vitest";
import { serviceTimeMs } from "#src/core/component-api/serving-settings.ts";
import { externalRuleCases, hangingCallRuleCase } from "#tests/models/rules/external-rule-cases.ts";
import { expectRuleCase, testRules } from "#tests/models/rules/test-rules.ts";
import { recordVisit } from "#tests/support/components/record-visit.ts";
import api from "./definition.ts";

test("serves reads and writes the same way", () => {
  expect(recordVisit(api, {})).toBe("serve(calls in order)");
  expect(recordVisit(api, {}, { operation: "write" })).toBe("serve(calls in order)");
});

test("has a 150 ms service time with 1,500 slots at 10,000 req/s", () => {
  const serving = api.serving({});
  expect(serving === null ? 0 : serviceTimeMs(serving)).toBe(150);
});

test("models a quota as a token bucket (default burst 10) without changing its capacity", () => {
  expect(api.rateLimit({})).toBeNull();
  expect(api.rateLimit({ rateLimitPerSecond: 100 })).toEqual({
    policy: "token-bucket",
    ratePerSecond: 100,
    burst: 10,
    windowMs: 1000,
  });
  expect(api.serving({ rateLimitPerSecond: 100 })).toEqual(api.serving({}));
});

testRules("external-api", externalRuleCases("external-api"));

test("external.slow fires if the timeout is too long for the caller's blocked threads", () =>
  expectRuleCase("external.slow", hangingCallRuleCase("external-api")));
