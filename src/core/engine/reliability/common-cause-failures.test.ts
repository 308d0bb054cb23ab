import { describe, expect, test } from "vitest";
import { withCommonCause } from "./common-cause-failures.ts";
import { kOfNFailureMetrics } from "./repairable-units.ts";

/** This unit is down for 1 hour in 1,000. */
const sensor = { mtbfHours: 999, mttrHours: 1 };

describe("withCommonCause", () => {
  test("gives the published 5.3e-5 for 2-of-3 voting with 5% common-cause failures, versus 3e-6 without them", () => {
    // Expected value from FTA Studio, "Common-cause failure: Beta-factor vs Multiple Greek Letter": 0.05·1e-3 +
    // 3·0.95²·1e-6, printed to two digits.
    const voted = { ...sensor, units: 3, needed: 2 };
    expect(withCommonCause(voted, 0.05).unavailability).toBeGreaterThan(5.25e-5);
    expect(withCommonCause(voted, 0.05).unavailability).toBeLessThan(5.35e-5);
    expect(withCommonCause(voted, 0).unavailability).toBeCloseTo(3e-6, 8);
  });

  test("equals a single unit if there is only one unit or all failures have a common cause", () => {
    const singleUnit = kOfNFailureMetrics({ ...sensor, units: 1, needed: 1 });
    expect(withCommonCause({ ...sensor, units: 1, needed: 1 }, 0.3)).toEqual(singleUnit);
    expect(withCommonCause({ ...sensor, units: 5, needed: 1 }, 1)).toEqual(singleUnit);
  });

  test("never falls below the common-cause unavailability, regardless of the unit count", () => {
    const commonCauseUnavailability = 0.1 * 1e-3;
    const unavailabilities = [2, 3, 10, 1000].map(
      (units) => withCommonCause({ ...sensor, units, needed: 1 }, 0.1).unavailability,
    );
    for (const unavailability of unavailabilities)
      expect(unavailability / commonCauseUnavailability).toBeGreaterThan(0.999);
    expect((unavailabilities.at(-1) ?? 0) / commonCauseUnavailability).toBeCloseTo(1, 2);
  });

  test("adds the common-cause outage rate to the independent outage rate", () => {
    const { failuresPerHour } = withCommonCause({ ...sensor, units: 2, needed: 1 }, 0.1);
    // Expected rate: βλ + 2((1 − β)λ)² · MTTR, for unit failure rate λ and common-cause fraction β, up to terms of
    // order MTTR / MTBF.
    expect(failuresPerHour / (0.1 / 999 + 2 * (0.9 / 999) ** 2)).toBeCloseTo(1, 2);
  });
});
