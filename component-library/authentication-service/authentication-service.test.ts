import { expect, test } from "vitest";
import { recordVisit } from "#tests/support/components/record-visit.ts";
import authentication from "./definition.ts";

test("serves a request, then makes its calls", () => {
  expect(recordVisit(authentication, {})).toBe("serve(calls in order)");
});

test("has no rate limit unless a quota is set", () => {
  expect(authentication.rateLimit({})).toBeNull();
  expect(authentication.rateLimit({ rateLimitPerSecond: 120, burst: 120 })).toMatchObject({
    ratePerSecond: 120,
    burst: 120,
  });
});

test("distinguishes a provider's SLA from failure and repair data", () => {
  expect(authentication.reliability({}).basis).toBe("failures-and-repairs");
  expect(authentication.reliability({ mtbfHours: 999, mttrMinutes: 60 }).basis).toBe("service-level");
});
