import { expect, it } from "vitest";
import { studentTFactor } from "#src/core/engine/simulation/student-t.ts";
import { sharedBackendDesign } from "../models/blocking-workers/shared-backend-designs.ts";
import { REPLICATIONS, solveSharedBackendDesign } from "../models/blocking-workers/solve-blocking-design.ts";
import { bySize } from "../support/sample-size.ts";
import { expectMeanWithin } from "../support/sampling-error.ts";

const FULL_DESIGNS = 49;
const designs = bySize({ small: 12, full: FULL_DESIGNS });
const REQUESTS = 5000;
/** Widens each 95% confidence interval so that, with 99.9% confidence, none misses in any design (two pools each). */
const JOINT = studentTFactor(1 - 0.001 / (2 * designs), REPLICATIONS - 1) / studentTFactor(0.95, REPLICATIONS - 1);

it("both solvers agree on random designs in which blocking workers share a backend with other callers", () => {
  const limitErrors: number[] = [];
  const meanErrors: number[] = [];
  for (let index = 0; index < designs; index++) {
    const { file } = sharedBackendDesign(index);
    const { metrics, limits } = solveSharedBackendDesign(index, REQUESTS);
    const outOfTolerance = metrics.filter(({ isAllowed }) => !isAllowed);
    expect(outOfTolerance, file).toEqual([]);
    const means = metrics.filter(({ metric }) => metric === "mean");
    // Allowed error in max throughput: three times its typical error, which is half that of latency.
    const allowedPercent = (3 * Math.max(...means.map(({ typicalPercent }) => typicalPercent))) / 2;
    expect(limits.length, file).toBeGreaterThan(0);
    for (const { theory, measured, halfWidth } of limits) {
      const error = 100 * (theory / measured - 1);
      expect(Math.abs(error) - (100 * JOINT * halfWidth) / measured, file).toBeLessThanOrEqual(allowedPercent);
      limitErrors.push(error);
    }
    meanErrors.push(...means.map(({ theory, measured }) => 100 * (theory / measured - 1)));
  }
  // The per-design tolerances are wide, so also check the mean error. Simulation noise adds about 2% to the absolute
  // error.
  const fraction = designs / FULL_DESIGNS;
  expectMeanWithin(limitErrors.map(Math.abs), 3.5, fraction);
  expectMeanWithin(limitErrors, 1.5, fraction);
  expectMeanWithin(meanErrors, 3, fraction);
});
