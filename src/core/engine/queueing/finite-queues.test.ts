import { describe, expect, test } from "vitest";
import { quantiles } from "../latency/quantile.ts";
import { erlangB } from "./erlang-formulas.ts";
import { solveMG1K } from "./mg1k.ts";
import { solveMMcK } from "./mmck.ts";
import { waitDistributionMMcK } from "./mmck-wait-distribution.ts";
import { truncatedGeometricMean, truncatedGeometricVariance } from "./truncated-geometric.ts";

/** Reference solution for a bounded queue (M/M/c/K) that sums every state's probability. */
function directMMcK(servers: number, load: number, queueLimit: number) {
  const weights = [1];
  for (let n = 1; n <= servers + queueLimit; n += 1) {
    weights.push(((weights[n - 1] ?? 0) * load) / Math.min(n, servers));
  }
  const total = weights.reduce((sum, weight) => sum + weight, 0);
  const rejected = (weights.at(-1) ?? 0) / total;
  let waiting = 0;
  let stages = 0;
  let squares = 0;
  for (let n = 0; n < queueLimit; n += 1) {
    const weight = (weights[servers + n] ?? 0) / total;
    waiting += weight;
    stages += weight * (n + 1);
    squares += weight * ((n + 1) * (n + 2));
  }
  const mean = stages / waiting;
  return {
    rejectedFraction: rejected,
    waitProbability: waiting / (1 - rejected),
    conditionalMeanWait: mean / servers,
    conditionalScv: squares / waiting / (mean * mean) - 1,
  };
}

describe("M/M/c/K", () => {
  test.each([
    [1, 0.5, 3],
    [1, 1, 12],
    [1, 1.0001, 12],
    [2, 1.5, 3],
    [3, 2.4, 5],
    [4, 7, 40],
    [10, 9.99, 200],
    [50, 55, 30],
  ])("matches the birth–death chain for c = %d, a = %d, max queue length %d", (servers, load, queueLimit) => {
    const actual = solveMMcK(servers, load, queueLimit);
    const expected = directMMcK(servers, load, queueLimit);
    for (const key of ["rejectedFraction", "waitProbability", "conditionalMeanWait", "conditionalScv"] as const) {
      expect(Math.abs(actual[key] / expected[key] - 1)).toBeLessThan(1e-9);
    }
  });

  test("matches published values for M/M/3/8, M/M/2/5, and M/M/4/6", () => {
    const first = solveMMcK(3, 2.4, 5);
    expect(first.rejectedFraction).toBeCloseTo(0.0510804841, 10);
    expect(first.waitProbability * first.conditionalMeanWait + 1).toBeCloseTo(1.4718023789, 10);
    expect(2.4 * (1 - first.rejectedFraction)).toBeCloseTo(2.2774068382, 10);
    const second = solveMMcK(2, 1.5, 3);
    expect(second.rejectedFraction).toBeCloseTo(0.085113, 5);
    expect((second.waitProbability * second.conditionalMeanWait) / 2).toBeCloseTo(0.230857, 4);
    expect(solveMMcK(4, 5, 2).rejectedFraction).toBeCloseTo(0.293543, 6);
  });

  test("is Erlang B with no queue, and M/M/c with a max queue length of 1,000,000", () => {
    expect(solveMMcK(7, 5, 0).rejectedFraction).toBe(erlangB(7, 5));
    const long = solveMMcK(2, 1.5, 1_000_000);
    expect(long.rejectedFraction).toBe(0);
    expect(long.waitProbability).toBeCloseTo(0.6428571428571429, 13);
    expect(long.conditionalMeanWait).toBeCloseTo(2, 12);
  });

  test("has a full queue and the fluid-limit rejection rate under heavy overload", () => {
    const overloaded = solveMMcK(5, 50, 100_000);
    expect(overloaded.rejectedFraction).toBeCloseTo(0.9, 12);
    expect(overloaded.conditionalMeanWait).toBeCloseTo(20_000, 0);
  });

  test.each([
    [1, 0.8, 4],
    [2, 2.5, 10],
    [3, 3, 7],
    [4, 3.9, 400],
  ])(
    "has an Erlang mixture as its wait distribution for c = %d, a = %d, max queue length %d",
    (servers, load, queueLimit) => {
      const queue = solveMMcK(servers, load, queueLimit);
      const distribution = waitDistributionMMcK(queue, servers, load, queueLimit, 1);
      const weights = Array.from({ length: queueLimit }, (_, n) => (load / servers) ** n);
      const total = weights.reduce((sum, weight) => sum + weight, 0);
      const tail = (t: number): number => {
        let poissonTerm = Math.exp(-servers * t);
        let cumulative = 0;
        let sum = 0;
        for (let n = 0; n < queueLimit; n += 1) {
          cumulative += poissonTerm;
          sum += (weights[n] ?? 0) * cumulative;
          poissonTerm *= (servers * t) / (n + 1);
        }
        return (queue.waitProbability * sum) / total;
      };
      const levels = [0.5, 0.9, 0.99, 0.999];
      for (const [k, actual] of quantiles(distribution, levels).entries()) {
        const tailLevel = 1 - (levels[k] ?? 0);
        if (actual === 0) expect(queue.waitProbability).toBeLessThanOrEqual(tailLevel);
        else expect(Math.abs(tail(actual) / tailLevel - 1)).toBeLessThan(1e-6);
      }
    },
  );
});

describe("M/G/1/K", () => {
  test.each([
    [0.5, 1, 0.33333],
    [0.8, 2, 0.19957],
    [0.9, 5, 0.064362],
    [0.95, 10, 0.030596],
    [1.1, 5, 0.149679],
    [1.5, 10, 0.333397],
    [0.9, 20, 0.001853],
  ])("rejects like a token bucket for constant service times at ρ = %d and K = %d", (rho, systemCapacity, rejected) => {
    expect(solveMG1K(rho, 0, systemCapacity - 1)?.rejectedFraction).toBeCloseTo(rejected, 5);
    // Compare with the token bucket formula 1 − V/(ρV + 1). V is an alternating sum, which loses half its digits at a
    // capacity of 20.
    const x = systemCapacity - 1;
    let v = 0;
    let factorial = 1;
    for (let j = 0; j <= x; j += 1) {
      if (j > 0) factorial *= j;
      v += ((-rho * (x - j)) ** j / factorial) * Math.exp(rho * (x - j));
    }
    expect(solveMG1K(rho, 0, x)?.rejectedFraction).toBeCloseTo(1 - v / (rho * v + 1), systemCapacity > 10 ? 7 : 9);
  });

  test.each([
    [0.5, 3],
    [0.5, 40],
    [1, 10],
    [1.2, 30],
    [3, 400],
    [0.999, 500],
    [20, 30],
    [0.001, 3],
  ])("matches M/M/1/K for exponential service at ρ = %d and max queue length %d", (rho, queueLimit) => {
    const actual = solveMG1K(rho, 1, queueLimit);
    const expected = solveMMcK(1, rho, queueLimit);
    if (actual === null) throw new Error("Expected an M/G/1/K solution");
    expect(Math.abs(actual.rejectedFraction / expected.rejectedFraction - 1)).toBeLessThan(1e-11);
    expect(Math.abs(actual.waitProbability / expected.waitProbability - 1)).toBeLessThan(1e-10);
    expect(Math.abs(actual.conditionalMeanWait / expected.conditionalMeanWait - 1)).toBeLessThan(1e-6);
  });

  test("converges to the Pollaczek–Khinchine mean for a very long queue", () => {
    for (const variability of [0, 0.4, 1.5, 3]) {
      const actual = solveMG1K(0.8, variability, 100_000);
      if (actual === null) throw new Error("Expected an M/G/1/K solution");
      const wait = actual.waitProbability * actual.conditionalMeanWait;
      expect(wait).toBeCloseTo((0.8 * (1 + variability ** 2)) / 0.4, 6);
    }
  });
});

test("truncated geometric moments stay accurate across the switch from closed form to series", () => {
  for (const size of [2, 7, 40]) {
    for (const logRatio of [-3, -0.5 / size, -0.4 / size, -1e-9, 0, 1e-9, 0.4 / size, 0.6 / size, 2]) {
      const weights = Array.from({ length: size }, (_, n) => Math.exp(logRatio * n));
      const total = weights.reduce((sum, weight) => sum + weight, 0);
      const mean = weights.reduce((sum, weight, n) => sum + n * weight, 0) / total;
      const variance = weights.reduce((sum, weight, n) => sum + (n - mean) ** 2 * weight, 0) / total;
      expect(Math.abs(truncatedGeometricMean(logRatio, size) / mean - 1)).toBeLessThan(1e-11);
      expect(Math.abs(truncatedGeometricVariance(logRatio, size) / variance - 1)).toBeLessThan(1e-10);
    }
  }
});

test.each([0, 0.5, 1, 2])(
  "M/G/1/K has a mean wait of ρ(1 + c²)/2 service times near zero load (c = %d)",
  (variability) => {
    for (const utilization of [1e-6, 1e-9, 1e-13]) {
      const solved = solveMG1K(utilization, variability, 20);
      if (solved === null) throw new Error("Expected an M/G/1/K solution");
      const wait = solved.conditionalMeanWait * solved.waitProbability;
      expect(wait / ((utilization * (1 + variability ** 2)) / 2)).toBeCloseTo(1, 5);
    }
  },
);
