import { expect, test } from "vitest";
import { relativeError, solveUnitStation } from "./station-helpers.ts";

/** The reference rejection rates come from simulating 10⁶ arrivals and are accurate to about 1%. */
test.each([
  [4, 0.8, 2, 0.0535],
  [4, 0.95, 5, 0.0345],
  [10, 0.9, 1, 0.157],
  [4, 1.3, 4, 0.241],
])(
  "approximates the rejection rate of power of two choices with %d queues, ρ = %d, and a max queue length of %d",
  (queues, rho, queueLimit, rejected) => {
    const solution = solveUnitStation({
      queues,
      arrivalRatePerSecond: queues * rho,
      dispatch: "power-of-two",
      queueLimit,
    });
    expect(relativeError(solution.rejectedFraction, rejected)).toBeLessThan(0.17);
  },
);
