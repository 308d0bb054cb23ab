import { expect } from "vitest";
import { type DesignText, designOf } from "../design-reports.ts";
import { compareSolvers } from "./compare-solvers.ts";

/** Checks every metric of the analysis against the confidence interval of ten seeded simulation runs. */
export function expectSolversAgree(text: DesignText): void {
  const compared = compareSolvers(designOf(text), { load: 1, seed: 1, seconds: 30, sliceEvents: 1_000_000 });
  if (typeof compared === "string") throw new Error(`The simulation gave no result: ${compared}`);
  expect(compared.metrics.length).toBeGreaterThan(0);
  expect(compared.metrics.filter(({ isAllowed }) => !isAllowed)).toEqual([]);
}
