import { expect, it } from "vitest";
import { constantDistribution, exponentialDistribution } from "./basic-distributions.ts";
import { criticalPathFractions } from "./critical-path-fractions.ts";

it.each([
  [10, 10, 1],
  [10, 3, 1],
  [10, 150, 0.05],
  [1, 5000, 0.0001],
])("matches the closed form for exponential means %d and %d, if the second runs with probability %d", (a, b, p) => {
  // E[X · 1{X > Y}] = x − x·y² / (x + y)² for exponential X and Y with means x and y.
  const wins = (x: number, y: number) => x - (x * y * y) / (x + y) ** 2;
  const [first, second] = [(1 - p) * a + p * wins(a, b), p * wins(b, a)];
  const [fraction = 0] = criticalPathFractions([
    { probability: 1, distribution: exponentialDistribution(a) },
    { probability: p, distribution: exponentialDistribution(b) },
  ]);
  // Steps show two digits.
  expect(Math.abs(fraction - first / (first + second))).toBeLessThan(0.005);
});

it("gives nothing to a constant that's slightly faster, and splits a tie", () => {
  const branches = [39, 40, 40].map((ms) => ({ probability: 1, distribution: constantDistribution(ms) }));
  expect(criticalPathFractions(branches)).toEqual([0, 0.5, 0.5]);
});
