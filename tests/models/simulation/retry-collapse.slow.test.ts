import { describe, expect, it } from "vitest";
import { bySize } from "../../support/sample-size.ts";
import { expectedOutcomeFraction, retryCases } from "./retry-collapse.ts";

/**
 * The quick test has only two runs per case, too few to estimate a fraction. It uses only cases whose outcome is
 * certain.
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
