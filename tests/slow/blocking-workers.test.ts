import { afterAll, describe, expect, it } from "vitest";
import { studentTFactor } from "#src/core/engine/simulation/student-t.ts";
import { layeredAccuracy } from "#src/core/engine/solve/pools/pool-limited-delays.ts";
import { blockingDesign } from "../models/blocking-workers/designs.ts";
import { REPLICATIONS, solveBlockingDesign } from "../models/blocking-workers/solve-blocking-design.ts";
import { bySize, range } from "../support/sample-size.ts";
import { expectMeanWithin } from "../support/sampling-error.ts";

const FULL_DESIGNS = 1000;
const designs = bySize({ small: 50, full: FULL_DESIGNS });
const BATCH_SIZE = 50;
/**
 * Requests simulated per design. Queueing delays stay uncertain by 25%, so only the mean error over all designs is
 * checked tightly.
 */
const REQUESTS = 5000;
const TYPICAL_ERROR_PERCENT = layeredAccuracy.typicalErrorPercent ?? 0;
/** Allowed error in max throughput: three times its typical error, which is half that of latency. */
const LIMIT_PERCENT = (3 * TYPICAL_ERROR_PERCENT) / 2;
/** Widens each 95% confidence interval so that, with 99.9% confidence, none misses in any design. */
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

it("the solvers agree on the tail of the delay at a database that a request calls through one thread and then directly", () => {
  // In this design, all times at the database and the thread are constant, so no call waits for more than one other.
  const { metrics } = solveBlockingDesign(424, REQUESTS);
  expect(metrics.map(({ subject, metric }) => `${subject} ${metric}`)).toContain("node n1 waitP99");
  expect(metrics.filter(({ isAllowed }) => !isAllowed)).toEqual([]);
});
