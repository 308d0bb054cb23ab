import { expect, test } from "vitest";
import { circuitBreakerDefaults } from "#src/core/design/circuit-breaker.ts";
import { recordVisit } from "#tests/support/components/record-visit.ts";
import breaker from "./definition.ts";

test("routes each call by its journey", () => {
  expect(recordVisit(breaker, {})).toBe("serve(route by-journey)");
});

test("applies the per-connection circuit breaker defaults to its outgoing connections", () => {
  expect(breaker.edges({}).outgoingBreaker).toEqual(circuitBreakerDefaults);
  expect(breaker.edges({ failureRatio: 0.2, openMs: 1000 }).outgoingBreaker).toEqual({
    ...circuitBreakerDefaults,
    failureRatio: 0.2,
    openMs: 1000,
  });
});
