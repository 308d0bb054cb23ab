import { describe, expect, test } from "vitest";
import { waitProbabilityErlangM1, waitProbabilityErlangMMc } from "./erlang-arrivals.ts";
import { erlangC } from "./erlang-formulas.ts";
import { solveStation } from "./solve-station.ts";

describe("E_N/M/c", () => {
  test("reduces to M/M/c for one phase and to E_N/M/1 for one server", () => {
    for (const [servers, rho] of [
      [5, 0.7],
      [16, 0.99],
      [10_000, 0.99],
      [100, 0.1],
    ] as const) {
      const expected = erlangC(servers, servers * rho);
      expect(Math.abs(waitProbabilityErlangMMc(1, servers, rho) / expected - 1)).toBeLessThan(1e-9);
    }
    for (const phases of [2, 7, 1000]) {
      const expected = waitProbabilityErlangM1(phases, 0.8);
      expect(Math.abs(waitProbabilityErlangMMc(phases, 1, 0.8) / expected - 1)).toBeLessThan(1e-9);
    }
  });

  test("keeps the wait probability between 0 and Erlang C at very low load", () => {
    for (const rho of [1e-20, 1e-12, 1e-6, 1e-3, 0.05]) {
      for (const phases of [2, 22, 1000]) {
        const actual = waitProbabilityErlangMMc(phases, 3, rho);
        expect(actual).toSatisfy((n: number) => n >= 0 && n <= erlangC(3, 3 * rho));
      }
    }
  });

  /** Simulated wait probabilities. The last two rows use constant interarrival times, the limit for many phases. */
  test.each([
    [2, 4, 0.7, 0.34039],
    [2, 4, 0.9, 0.7422],
    [20_000, 4, 0.7, 0.21731],
    [20_000, 4, 0.9, 0.66514],
  ])(
    "matches the simulated wait probability for %d phases and %d servers at ρ = %d",
    (phases, servers, rho, simulated) => {
      expect(Math.abs(waitProbabilityErlangMMc(phases, servers, rho) / simulated - 1)).toBeLessThan(0.003);
    },
  );

  /** Each row is [utilization, simulated mean wait, 95% margin of error] (E2/M/4). */
  test.each([
    [0.7, 0.22229, 0.00205],
    [0.9, 1.41028, 0.02297],
  ])("matches the simulated mean wait of a round-robin station at ρ = %d", (rho, simulated, halfWidth) => {
    const solution = solveStation({
      arrivalRatePerSecond: 8 * rho,
      serviceTimeMs: 1000,
      serviceVariability: 1,
      servers: 4,
      queues: 2,
      dispatch: "round-robin",
      queueLimit: null,
    });
    expect(solution.exactness).toMatchObject({ kind: "exact", model: "E_N/M/c (round robin)" });
    expect(Math.abs((solution.meanWaitMs ?? 0) / 1000 - simulated)).toBeLessThan(halfWidth);
  });
});
