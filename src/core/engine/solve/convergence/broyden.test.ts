import { describe, expect, it } from "vitest";
import { BroydenSearch } from "./broyden.ts";

function search(residualsAt: (point: readonly number[]) => readonly number[], dimensions: number) {
  const broyden = new BroydenSearch();
  let point: readonly number[] = new Array<number>(dimensions).fill(0);
  for (let tries = 1; tries <= 60; tries++) {
    const residuals = residualsAt(point);
    if (residuals.every((residual) => Math.abs(residual) <= 1e-10)) return { point, tries };
    const next = broyden.next(point, residuals);
    if (next === null) return null;
    point = next;
  }
  return null;
}

describe("BroydenSearch", () => {
  it("solves coupled equations", () => {
    // Models three breakers. Each admits fewer calls as its own load rises. The next breaker's load has half that
    // effect.
    const result = search(
      (point) =>
        point.map((value, index) => {
          const other = point[(index + 1) % point.length] ?? 0;
          return -Math.log1p(3 * Math.exp(value) + 1.5 * Math.exp(other)) - value;
        }),
      3,
    );
    // By symmetry, each breaker admits the same fraction x, where x (1 + 4.5 x) = 1.
    const root = (-1 + Math.sqrt(1 + 18)) / 9;
    for (const value of result?.point ?? [0]) expect(Math.exp(value)).toBeCloseTo(root, 9);
    expect(result?.tries).toBeLessThan(12);
  });

  it("converges in one step if the target doesn't depend on the variables", () => {
    expect(search((point) => [-0.5 - (point[0] ?? 0), -(point[1] ?? 0)], 2)).toEqual({ point: [-0.5, 0], tries: 2 });
  });

  it("gives up if the residuals jump across 0", () => {
    expect(search((point) => point.map((value) => (value > -0.4 ? -1 : 1)), 2)).toBeNull();
  });
});
