import { describe, expect, test } from "vitest";
import { constantDistribution, exponentialDistribution, gammaDistribution } from "./basic-distributions.ts";
import { memoizeTransform } from "./laplace-transform.ts";
import { mixture } from "./mixture.ts";
import { quantile, quantiles } from "./quantile.ts";
import { sequence } from "./sequence.ts";
import { hyperexponentialDistribution } from "./service-time-distribution.ts";
import { smoothDistribution } from "./smooth-distribution.ts";
import { tailProbability } from "./tail-sampler.ts";

const PERCENTILES = [0.5, 0.9, 0.95, 0.99, 0.999];

/** Returns the largest relative error of the computed percentiles. `exactTail` gives the true P(latency > ms). */
function maxQuantileError(distribution: Parameters<typeof quantiles>[0], exactTail: (ms: number) => number): number {
  let worst = 0;
  for (const [i, ms] of quantiles(distribution, PERCENTILES).entries()) {
    const exact = bisect(exactTail, 1 - (PERCENTILES[i] ?? 0), ms);
    worst = Math.max(worst, Math.abs(ms / exact - 1));
  }
  return worst;
}

function bisect(exactTail: (ms: number) => number, target: number, guess: number): number {
  let low = guess / 2;
  let high = guess * 2;
  for (let i = 0; i < 80; i++) {
    const middle = (low + high) / 2;
    if (exactTail(middle) > target) low = middle;
    else high = middle;
  }
  return high;
}

/**
 * Builds the textbook response time distribution of a server pool (M/M/c) with a mean service time of 1 ms, optionally
 * with its exact formula for P(latency > t).
 */
function sojournMMc(servers: number, rho: number, withClosedFormTail: boolean) {
  const offered = servers * rho;
  let blocking = 1;
  for (let k = 1; k <= servers; k++) blocking = (offered * blocking) / (k + offered * blocking);
  const waitProbability = blocking / (1 - rho + rho * blocking);
  const d = servers - offered;
  const transform = memoizeTransform((points, result) => {
    for (let k = 0; k < result.re.length; k++) {
      const x = points.re[k] ?? 0;
      const y = points.im[k] ?? 0;
      // Laplace transform of the response time: [(1 − C) + C d/(d + s)] / (1 + s), where C is the probability of
      // queueing and d is the spare capacity.
      const w = (waitProbability * d) / ((d + x) ** 2 + y * y);
      const aRe = 1 - waitProbability + w * (d + x);
      const aIm = -w * y;
      const size = (1 + x) ** 2 + y * y;
      result.re[k] = (aRe * (1 + x) + aIm * y) / size;
      result.im[k] = (aIm * (1 + x) - aRe * y) / size;
    }
  });
  const exact = (t: number): number =>
    (1 - waitProbability) * Math.exp(-t) + (waitProbability * (d * Math.exp(-t) - Math.exp(-d * t))) / (d - 1);
  const fields = {
    meanMs: waitProbability / d + 1,
    varianceMs2: (2 * waitProbability) / d ** 2 - (waitProbability / d) ** 2 + 1,
    transform,
  };
  return { law: smoothDistribution(withClosedFormTail ? { ...fields, tail: exact } : fields), exact };
}

describe("quantiles of a single distribution", () => {
  test("match −m ln(1 − p) for an exponential distribution", () => {
    for (const meanMs of [1e-3, 1, 3.6e6]) {
      for (const p of [0.001, ...PERCENTILES, 0.999999]) {
        expect(quantile(exponentialDistribution(meanMs), p) / (-meanMs * Math.log1p(-p))).toBeCloseTo(1, 12);
      }
    }
  });

  test("match the M/M/c sojourn time within 1e-9 by closed-form tail and 1e-7 by transform", () => {
    for (const [servers, rho] of [
      [4, 0.8],
      [8, 0.8],
      [2, 0.8],
      [5, 0.95],
      [50, 0.5],
    ] as const) {
      const closed = sojournMMc(servers, rho, true);
      expect(maxQuantileError(closed.law, closed.exact)).toBeLessThan(1e-9);
      const inverted = sojournMMc(servers, rho, false);
      expect(maxQuantileError(inverted.law, inverted.exact)).toBeLessThan(1e-7);
    }
  });

  test("match the closed forms for balanced hyperexponential and gamma distributions", () => {
    const scv = 4;
    const fastProbability = (1 + Math.sqrt((scv - 1) / (scv + 1))) / 2;
    const exact = (t: number): number =>
      fastProbability * Math.exp(-2 * fastProbability * t) +
      (1 - fastProbability) * Math.exp(-2 * (1 - fastProbability) * t);
    expect(maxQuantileError(hyperexponentialDistribution(1, scv), exact)).toBeLessThan(1e-9);
    // A gamma distribution with shape 4 is Erlang-4.
    const erlang = (t: number): number => Math.exp(-4 * t) * (1 + 4 * t + 8 * t * t + (32 * t * t * t) / 3);
    expect(maxQuantileError(gammaDistribution(1, 0.25), erlang)).toBeLessThan(1e-9);
  });

  test("equal the value of a constant distribution for every p", () => {
    expect(quantiles(constantDistribution(7), [0, 0.5, 0.999999])).toEqual([7, 7, 7]);
  });

  test("throw a RangeError if p is not in [0, 1)", () => {
    expect(() => quantile(constantDistribution(1), 1)).toThrow(RangeError);
    expect(() => quantile(constantDistribution(1), Number.NaN)).toThrow(RangeError);
  });
});

describe("quantiles of a sum", () => {
  test("match the closed form for two exponentials over a wide range of scales", () => {
    for (const [a, b] of [
      [1, 2],
      [1, 100],
      [0.001, 3.6e6],
      [5, 5.001],
    ] as const) {
      const distribution = sequence([exponentialDistribution(a), exponentialDistribution(b)]);
      const exact = (t: number): number => (b * Math.exp(-t / b) - a * Math.exp(-t / a)) / (b - a);
      expect(maxQuantileError(distribution, exact)).toBeLessThan(1e-6);
    }
  });

  test("match the Erlang distribution for 2 to 1,000 phases", () => {
    for (const phases of [2, 5, 20, 100, 1000]) {
      const distribution = sequence(new Array(phases).fill(exponentialDistribution(1)));
      const exact = (t: number): number => {
        let sum = 0;
        for (let j = 0, logTerm = -t; j < phases; j++) {
          sum += Math.exp(logTerm);
          logTerm += Math.log(t / (j + 1));
        }
        return sum;
      };
      expect(maxQuantileError(distribution, exact)).toBeLessThan(1e-6);
    }
  });

  test("match the hypoexponential distribution for five different means", () => {
    const means = [1, 2, 4, 7, 11];
    const distribution = sequence(means.map(exponentialDistribution));
    const exact = (t: number): number =>
      means.reduce((sum, m) => {
        const others = means.filter((other) => other !== m);
        return sum + Math.exp(-t / m) * others.reduce((product, other) => product * (m / (m - other)), 1);
      }, 0);
    expect(maxQuantileError(distribution, exact)).toBeLessThan(1e-6);
  });

  test("match the closed form for Erlang-3 with mean 3 plus an exponential with mean 2", () => {
    const distribution = sequence([gammaDistribution(3, 1 / 3), exponentialDistribution(2)]);
    // Exact P(latency > t), from partial fractions of the Laplace transform 1/((1 + s)³(1 + 2s)): 8 e^(−t/2) − e^(−t)(7
    // + 3t + t²/2).
    const exact = (t: number): number => 8 * Math.exp(-t / 2) - Math.exp(-t) * (7 + 3 * t + (t * t) / 2);
    expect(exact(0)).toBeCloseTo(1, 12);
    expect(maxQuantileError(distribution, exact)).toBeLessThan(1e-6);
  });

  test("match reference values for M/M/4, M/M/8, and M/M/2 in tandem at ρ = 0.8", () => {
    // At 0.8 requests per ms and 80% utilization, a pool of c servers has a mean service time of c ms. The expected
    // percentiles were computed independently. Simulation gives 20.74, 45.48, 59.79, and 79.09.
    const distribution = sequence(
      [4, 8, 2].map((servers) => scaleDistribution(sojournMMc(servers, 0.8, false).law, servers)),
    );
    expect(quantiles(distribution, [0.5, 0.95, 0.99, 0.999]).map((ms) => ms.toFixed(3))).toEqual([
      "20.786",
      "45.495",
      "59.729",
      "78.964",
    ]);
  });
});

function scaleDistribution(distribution: ReturnType<typeof exponentialDistribution>, factor: number) {
  const [piece] = distribution.pieces;
  const smooth = piece?.smooth;
  if (smooth === undefined || smooth === null) throw new Error("Expected a continuous distribution");
  return smoothDistribution({
    meanMs: distribution.meanMs * factor,
    varianceMs2: distribution.varianceMs2 * factor * factor,
    transform: ({ re, im }) => smooth({ re: re.map((x) => x * factor), im: im.map((y) => y * factor) }),
  });
}

describe("quantiles of a mixture", () => {
  test("match the closed form if 1% of requests are 100 times slower", () => {
    const distribution = mixture([
      { probability: 0.99, distribution: sequence([exponentialDistribution(1), exponentialDistribution(0.5)]) },
      { probability: 0.01, distribution: sequence([exponentialDistribution(100), exponentialDistribution(0.5)]) },
    ]);
    const hypoexponentialTail = (a: number, b: number, t: number): number =>
      (a * Math.exp(-t / a) - b * Math.exp(-t / b)) / (a - b);
    expect(
      maxQuantileError(
        distribution,
        (t) => 0.99 * hypoexponentialTail(1, 0.5, t) + 0.01 * hypoexponentialTail(100, 0.5, t),
      ),
    ).toBeLessThan(1e-6);
  });

  test("return the exact shift if p falls within an atom at the start", () => {
    const distribution = sequence([
      constantDistribution(5),
      mixture([
        { probability: 0.3, distribution: constantDistribution(0) },
        { probability: 0.7, distribution: exponentialDistribution(10) },
      ]),
    ]);
    expect(quantiles(distribution, [0.1, 0.29999])).toEqual([5, 5]);
    expect(quantile(distribution, 0.99)).toBeCloseTo(5 - 10 * Math.log(0.01 / 0.7), 8);
    expect(tailProbability(distribution, 4.999)).toBe(1);
    expect(tailProbability(distribution, 5)).toBeCloseTo(0.7, 15);
  });

  test("handle an atom in the middle of a continuous distribution", () => {
    const distribution = mixture([
      { probability: 0.5, distribution: sequence([exponentialDistribution(1), exponentialDistribution(2)]) },
      { probability: 0.5, distribution: constantDistribution(3) },
    ]);
    const smoothTail = (t: number): number => 2 * Math.exp(-t / 2) - Math.exp(-t);
    const below = 0.5 * (1 - smoothTail(3));
    expect(quantile(distribution, below + 1e-6)).toBe(3);
    expect(quantile(distribution, below + 0.5 - 1e-6)).toBe(3);
    expect(quantile(distribution, below - 1e-3)).toBeLessThan(3);
    expect(0.5 * smoothTail(quantile(distribution, below + 0.5 + 0.01))).toBeCloseTo(0.5 * smoothTail(3) - 0.01, 9);
  });

  test("stay exact if branches with different constant delays precede more hops", () => {
    // The latency is 5 or 50 ms plus the sum of two exponential delays (Erlang-2), so it has an exact formula.
    const distribution = sequence([
      mixture([
        { probability: 0.8, distribution: constantDistribution(5) },
        { probability: 0.2, distribution: constantDistribution(50) },
      ]),
      exponentialDistribution(2),
      exponentialDistribution(2),
    ]);
    const erlang2 = (t: number): number => (t <= 0 ? 1 : (1 + t / 2) * Math.exp(-t / 2));
    expect(maxQuantileError(distribution, (t) => 0.8 * erlang2(t - 5) + 0.2 * erlang2(t - 50))).toBeLessThan(1e-6);
  });
});
