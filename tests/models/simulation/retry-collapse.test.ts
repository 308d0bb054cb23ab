import { describe, expect, it } from "vitest";
import { bySize } from "../../support/sample-size.ts";
import { expectedOutcomeFraction, retryCases } from "./retry-collapse.ts";

/**
 * Two runs can't estimate a fraction, so the small test size includes only cases in which every run has the same
 * outcome.
 */
const { cases, runs } = bySize({
  small: { cases: retryCases.filter(({ minFraction }) => minFraction === 1), runs: 2 },
  full: { cases: retryCases, runs: 8 },
});

describe("retries with and without a stall", () => {
  it.each(cases)("at $rate with $retries retries the callee $end (stalled: $stalls)", (retryCase) => {
    expect(expectedOutcomeFraction(retryCase, runs, 11)).toBeGreaterThanOrEqual(retryCase.minFraction);
  });
});
