import { afterAll, describe, expect, it } from "vitest";
import { studentTFactor } from "#src/core/engine/simulation/student-t.ts";
import { layeredAccuracy } from "#src/core/engine/solve/bounded-waits.ts";
import { blockingDesign } from "../models/blocking-workers/designs.ts";
import { REPLICATIONS, solveBlockingDesign } from "../models/blocking-workers/solve-blocking-design.ts";
import { bySize, range } from "../support/sample-size.ts";
import { expectMeanWithin } from "../support/sampling-error.ts";

const FULL_DESIGNS = 1000;
const designs = bySize({ small: 50, full: FULL_DESIGNS });
const BATCH_SIZE = 50;
/**
 * Requests per design. Queueing delays are then uncertain by 25%, so the means over all designs provide the tight
 * check.
 */
const REQUESTS = 5000;
const TYPICAL_ERROR_PERCENT = layeredAccuracy.typicalErrorPercent ?? 0;
/** Max throughput has half the error of latency, and errors stay below three times their mean. */
const LIMIT_PERCENT = (3 * TYPICAL_ERROR_PERCENT) / 2;
/** Widens one 95% interval to the interval that holds for all designs with 99.9% confidence. */
const JOINT = studentTFactor(1 - 0.001 / designs, REPLICATIONS - 1) / studentTFactor(0.95, REPLICATIONS - 1);

const limitErrors: number[] = [];
const meanErrors: number[] = [];

describe("the analytic model and the simulation on random designs with blocking workers", () => {
  it.each(range(designs / BATCH_SIZE))("agree (batch %i)", (batch) => {
    for (let index = batch * BATCH_SIZE; index < (batch + 1) * BATCH_SIZE; index++) {
      const { file } = blockingDesign(index);
      const { metrics, limit } = solveBlockingDesign(index, REQUESTS);
      const outOfTolerance = metrics.filter(({ isAllowed }) => !isAllowed);
      expect(outOfTolerance, file).toEqual([]);
      const limitError = 100 * (limit.theory / limit.measured - 1);
      const unexplained = Math.abs(limitError) - (100 * JOINT * limit.halfWidth) / limit.measured;
      expect(unexplained, file).toBeLessThanOrEqual(LIMIT_PERCENT);
      limitErrors.push(limitError);
      for (const { metric, theory, measured } of metrics)
        if (metric === "mean") meanErrors.push(100 * (theory / measured - 1));
    }
  });

  afterAll(() => {
    const fraction = designs / FULL_DESIGNS;
    expect(meanErrors.length).toBeGreaterThanOrEqual(limitErrors.length);
    // Simulation noise adds about 1.5% to the absolute error, and nothing to the signed error.
    expectMeanWithin(limitErrors.map(Math.abs), 2.5, fraction);
    expectMeanWithin(limitErrors, 1, fraction);
    expectMeanWithin(meanErrors, TYPICAL_ERROR_PERCENT / 2, fraction);
  });
});
