import { expect, test } from "vitest";
import { recordVisit } from "#tests/support/components/record-visit.ts";
import nat from "./definition.ts";

test("routes each call by its journey", () => {
  expect(recordVisit(nat, {})).toBe("serve(route by-journey)");
});

test("allows 917 calls/s if each of its 55,000 ports stays in use for a minute", () => {
  expect(nat.rateLimit({})).toBeNull();
  const limit = nat.rateLimit({ meanConnectionMs: 60_000 });
  expect(limit?.policy).toBe("sliding-log");
  expect(limit?.ratePerSecond).toBeCloseTo(916.7, 1);
  // The rate limit allows exactly one call per port in each window.
  expect(Math.round(((limit?.ratePerSecond ?? 0) * (limit?.windowMs ?? 0)) / 1000)).toBe(55_000);
});
