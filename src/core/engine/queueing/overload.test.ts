import { describe, expect, test } from "vitest";
import { solveStation } from "./solve-station.ts";

describe("a heavily overloaded single server with a bounded queue", () => {
  const rates = [3004.01885654043, 30_000, 3e5, 3e6, 3e9];
  test.each(rates)(
    "stays saturated with finite metrics at %d req/s and a 50 ms service time",
    (arrivalRatePerSecond) => {
      for (const serviceVariability of [0, 0.5, 0.9, 1, 2]) {
        const solution = solveStation({
          arrivalRatePerSecond,
          serviceTimeMs: 50,
          serviceVariability,
          servers: 1,
          queues: 1,
          dispatch: "shared-queue",
          queueLimit: 9,
        });
        expect(solution.utilization).toBeCloseTo(1, 2);
        expect(solution.completedPerSecond).toBeGreaterThan(19.8);
        expect(solution.completedPerSecond).toBeLessThan(20 * (1 + 1e-6));
        // An accepted request waits for the rest of a full queue, plus half to all of the current service on average.
        expect(solution.meanWaitMs ?? Number.NaN).toBeGreaterThan(400);
        expect(solution.meanWaitMs ?? Number.NaN).toBeLessThan(520);
      }
    },
  );
});
