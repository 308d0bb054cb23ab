import * as fc from "fast-check";
import { expect, test } from "vitest";
import { compareSteps, parseStep, wholeStepOf } from "./parse-step.ts";

const ordered = [1, 2, "2.1", "2.1a", "2.2", "2.10", "2a", "2B", "2c", 3, 10, "10a", 10_000];

test("a whole step is a number, and a substep is a string", () => {
  expect(ordered.map((step) => parseStep(`${step}`))).toEqual(ordered);
});

test.each(["", "0", "02", "-1", "b", "2.", "2bc", "2b.1", "1e3", "10001", "10001a"])("rejects %j", (text) => {
  expect(parseStep(text)).toBeUndefined();
});

test("sorts steps as people count, from any order", async () => {
  const shuffled = fc.shuffledSubarray(ordered, { minLength: ordered.length });
  await fc.assert(
    fc.property(shuffled, (steps) => void expect(steps.toSorted(compareSteps)).toEqual(ordered)),
    { seed: 1 },
  );
});

test("an accepted step keeps its text, and belongs to a whole step", async () => {
  await fc.assert(
    fc.property(fc.string({ unit: fc.constantFrom(..."0129.ab "), maxLength: 6 }), (text) => {
      const step = parseStep(text);
      if (step === undefined) return;
      expect(`${step}`).toBe(text);
      expect(compareSteps(wholeStepOf(step), step)).toBeLessThanOrEqual(0);
    }),
    { seed: 1, numRuns: 500 },
  );
});
