import { expect, it } from "vitest";
import { searchFractionsBySteps } from "./breaker-step-search.ts";

/** Builds stub equations that depend only on the fraction of calls that each breaker admits. */
function equations(admittedAt: (fractions: readonly number[]) => readonly number[]) {
  return {
    flowsAt: (fractions: readonly number[]) => ({ values: fractions, converged: true, rounds: 1 }),
    admittedBy: ({ values }: { values: readonly number[] }) => admittedAt(values),
  };
}

it("searchFractionsBySteps solves coupled fractions, including one for a breaker that never opens", () => {
  const result = searchFractionsBySteps(
    equations((fractions) => {
      const [first = 1, second = 1] = fractions;
      return [1 / (1 + 3 * first + second), Math.min(1, 2 - first), 1 / (1 + 500 * (fractions[2] ?? 1) * first)];
    }),
    [1, 0.3, 0.9],
  );
  // The second breaker admits all calls. The first admits the fraction x, where x (2 + 3 x) = 1, and the third admits
  // z, where z (1 + 500 x z) = 1.
  const x = 1 / 3;
  const z = (-1 + Math.sqrt(1 + 2000 * x)) / (1000 * x);
  expect(result?.terminations).toEqual(["steady", "steady", "steady"]);
  for (const [index, fraction] of [x, 1, z].entries()) expect(result?.fractions[index]).toBeCloseTo(fraction, 6);
});

it("searchFractionsBySteps stops just below a discontinuity and solves the other fractions there", () => {
  const result = searchFractionsBySteps(
    equations(([first = 1, second = 1]) => [first > 0.6 ? 1e-4 : 0.9, 1 / (1 + second + first)]),
    [1, 1],
  );
  const [first = 0, second = 0] = result?.fractions ?? [];
  expect(result?.terminations).toEqual(["jump", "steady"]);
  expect(first).toBeLessThanOrEqual(0.6);
  expect(first).toBeGreaterThan(0.6 * (1 - 4e-3));
  expect(second * (1 + second + first)).toBeCloseTo(1, 6);
});

it("searchFractionsBySteps returns null if the flows don't converge or it reaches its iteration limit", () => {
  expect(
    searchFractionsBySteps({ flowsAt: () => ({ converged: false, rounds: 80 }), admittedBy: () => [0.5] }, [1]),
  ).toBeNull();
  let solutions = 0;
  const oscillating = equations(([first = 1]) => {
    solutions += 1;
    // The admitted fraction changes on every call, so the search can't converge.
    return [solutions % 3 === 0 ? first * 1.01 : first * 0.99];
  });
  expect(searchFractionsBySteps(oscillating, [0.5])).toBeNull();
  expect(solutions).toBeLessThanOrEqual(40);
});
