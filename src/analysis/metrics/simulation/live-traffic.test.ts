import { expect, test } from "vitest";
import { outcomeOf } from "#src/core/engine/model/journey-outcome.ts";
import { formatLiveFailures } from "./live-traffic.ts";

test.each([
  [0.8, "failing", "20% fail"],
  [0.98, "failing", null],
  // The status averages several intervals, so it ignores one unlucky second.
  [0.8, "ok", null],
] as const)("a journey with an OK share of %d and the status %s shows %s", (ok, status, expected) => {
  const outcome = outcomeOf(100, { ok, slow: 0 });
  expect(formatLiveFailures({ offeredPerSecond: 100, successfulPerSecond: 100 * ok, outcome, status })).toBe(expected);
});
