import { expect, test } from "vitest";
import { solveMPHc } from "#src/core/engine/queueing/numerical/m-ph-c.ts";
import { erlangPhases } from "#src/core/engine/queueing/numerical/phase-type.ts";
import { relativeError, solveUnitStation } from "./station-helpers.ts";
import mgcTable from "./tables/mgc.json" with { type: "json" };

test.each(mgcTable.rows.filter(({ G, c }) => G === "E4" && c <= 5))(
  "solves M/E4/c to match the reference table for c = $c at ρ = $rho",
  (row) => {
    const service = erlangPhases(4);
    expect(relativeError(solveMPHc(row.c, row.rho, service).meanWait, row.Wq)).toBeLessThan(1e-9);
  },
);

/** The reference rejection rates come from simulating 10⁶ arrivals and are accurate to about 1%. */
test.each([
  [4, 0.8, 2, 0.0535],
  [4, 0.95, 5, 0.0345],
  [10, 0.9, 1, 0.157],
  [4, 1.3, 4, 0.241],
])(
  "approximates the rejection rate of power of two choices with %d queues, ρ = %d, and a max queue length of %d",
  (queues, rho, queueLimit, rejected) => {
    const solution = solveUnitStation({
      queues,
      arrivalRatePerSecond: queues * rho,
      dispatch: "power-of-two",
      queueLimit,
    });
    expect(relativeError(solution.rejectedFraction, rejected)).toBeLessThan(0.17);
  },
);
