import { afterAll, describe, expect, it } from "vitest";
import { studentTFactor } from "#src/analysis/simulation/student-t.ts";
import { layeredPools } from "#src/analysis/solve/bounded-waits.ts";
import { heldDesign } from "../models/held-workers/designs.ts";
import { REPLICATIONS, solveHeld } from "../models/held-workers/solve-held.ts";

const DESIGNS = 1000;
const BATCH = 50;
/** Of each design. So few leave a wait uncertain by a quarter; what the intervals let pass, the means over all designs do not. */
const REQUESTS = 5000;
const STATED_PERCENT = layeredPools.typicalErrorPercent ?? 0;
/** Limits are twice as sure as times, and errors stay below three of their means. */
const LIMIT_PERCENT = (3 * STATED_PERCENT) / 2;
/** From the interval of one limit to that which with 99.9 % holds for all. */
const JOINT = studentTFactor(1 - 0.001 / DESIGNS, REPLICATIONS - 1) / studentTFactor(0.95, REPLICATIONS - 1);

const limitErrors: number[] = [];
const meanErrors: number[] = [];
const meanOf = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0) / values.length;

describe("random designs with held workers by both solvers", () => {
  it.each(Array.from({ length: DESIGNS / BATCH }, (_, batch) => batch))("agree (batch %i)", (batch) => {
    for (let index = batch * BATCH; index < (batch + 1) * BATCH; index++) {
      const { file } = heldDesign(index);
      const { figures, limit } = solveHeld(index, REQUESTS);
      const beyond = figures.filter(({ isAllowed }) => !isAllowed);
      expect(beyond, file).toEqual([]);
      const limitError = 100 * (limit.theory / limit.measured - 1);
      const unexplained = Math.abs(limitError) - (100 * JOINT * limit.halfWidth) / limit.measured;
      expect(unexplained, file).toBeLessThanOrEqual(LIMIT_PERCENT);
      limitErrors.push(limitError);
      for (const { figure, theory, measured } of figures)
        if (figure === "mean") meanErrors.push(100 * (theory / measured - 1));
    }
  });

  afterAll(() => {
    expect(meanErrors.length).toBeGreaterThanOrEqual(limitErrors.length);
    // Chance alone makes some 1.5 % of a limit, and none of their mean.
    expect(meanOf(limitErrors.map(Math.abs))).toBeLessThan(2.5);
    expect(Math.abs(meanOf(limitErrors))).toBeLessThan(1);
    expect(Math.abs(meanOf(meanErrors))).toBeLessThan(STATED_PERCENT / 2);
  });
});
