import { describe, expect, test } from "vitest";
import type { LatencyDistribution } from "../model/latency-distribution.ts";
import { constantDistribution, exponentialDistribution } from "./basic-distributions.ts";
import { completedWithin } from "./completed-within.ts";
import { kthFastest } from "./kth-fastest.ts";
import { mixture } from "./mixture.ts";
import { quantile, quantiles } from "./quantile.ts";
import { repeat } from "./repeat.ts";
import { sequence } from "./sequence.ts";
import { slowestOf } from "./slowest-of.ts";
import { tailProbability } from "./tail-sampler.ts";

const PERCENTILES = [0.5, 0.9, 0.99, 0.999];

function harmonic(n: number): number {
  let sum = 0;
  for (let i = 1; i <= n; i++) sum += 1 / i;
  return sum;
}

/** Removes the exact formulas for P(latency > t), so that it's computed numerically from the Laplace transform. */
function withoutClosedFormTail(result: LatencyDistribution): LatencyDistribution {
  return {
    ...result,
    pieces: result.pieces.map(({ smoothTail, ...piece }) => {
      if (piece.smooth !== null) expect(smoothTail?.(0)).toBeCloseTo(piece.smoothMass, 8);
      return piece;
    }),
  };
}

describe("slowestOf", () => {
  test("has mean H(n) and quantile −ln(1 − p^(1/n)) for n identical exponentials", () => {
    for (const n of [2, 3, 10, 100]) {
      const result = slowestOf(new Array(n).fill(exponentialDistribution(1)));
      expect(result.meanMs / harmonic(n)).toBeCloseTo(1, 7);
      for (const [i, ms] of quantiles(result, PERCENTILES).entries()) {
        expect(ms / -Math.log1p(-((PERCENTILES[i] ?? 0) ** (1 / n)))).toBeCloseTo(1, 5);
      }
    }
  });

  test("has a transform that matches its tail and stays exact in a sum", () => {
    const joined = slowestOf([
      exponentialDistribution(1),
      exponentialDistribution(2),
      sequence([exponentialDistribution(0.3), exponentialDistribution(0.4)]),
    ]);
    const inverted = withoutClosedFormTail(joined);
    for (const ms of [0.01, 0.3, 1, 3, 8, 15])
      expect(tailProbability(inverted, ms)).toBeCloseTo(tailProbability(joined, ms), 7);
    // Exact reference: P(latency > t) of the slower branch (rates 1 and 1/2) has three exponential terms. Add the call
    // with mean 5 to each (convolution).
    const sum = sequence([
      slowestOf([exponentialDistribution(1), exponentialDistribution(2)]),
      exponentialDistribution(5),
    ]);
    const withFive = (m: number, t: number): number => (5 * Math.exp(-t / 5) - m * Math.exp(-t / m)) / (5 - m);
    const exact = (t: number): number => withFive(1, t) + withFive(2, t) - withFive(2 / 3, t);
    for (const p of PERCENTILES) expect(exact(quantile(sum, p)) / (1 - p)).toBeCloseTo(1, 5);
    expect(sum.meanMs).toBeCloseTo(1 + 2 - 2 / 3 + 5, 7);
  });

  test("starts at the largest shift if the branches have different constant delays", () => {
    const result = slowestOf([
      sequence([constantDistribution(5), exponentialDistribution(1)]),
      sequence([constantDistribution(1), exponentialDistribution(2)]),
    ]);
    const exact = (t: number): number => 1 - (1 - Math.exp(-(t - 5))) * (1 - Math.exp(-(t - 1) / 2));
    expect(result.pieces[0]?.shiftMs).toBe(5);
    for (const p of PERCENTILES) expect(exact(quantile(result, p)) / (1 - p)).toBeCloseTo(1, 5);
    for (const ms of [5.1, 6, 9, 20])
      expect(tailProbability(withoutClosedFormTail(result), ms)).toBeCloseTo(exact(ms), 7);
  });

  test("handles two constants, and a constant with a random branch", () => {
    expect(quantiles(slowestOf([constantDistribution(3), constantDistribution(8)]), [0.01, 0.99])).toEqual([8, 8]);
    const result = slowestOf([constantDistribution(3), exponentialDistribution(2)]);
    expect(quantile(result, 0.5)).toBe(3);
    expect(tailProbability(result, 3)).toBeCloseTo(Math.exp(-1.5), 12);
    expect(result.meanMs).toBeCloseTo(3 + 2 * Math.exp(-1.5), 7);
  });

  test("doesn't wait for an optional branch that is skipped", () => {
    const result = slowestOf([exponentialDistribution(1), exponentialDistribution(1)], [0.5, 0.25]);
    const completedBy = (q: number, t: number): number => 1 - q * Math.exp(-t);
    for (const ms of [0, 0.5, 2, 6])
      expect(tailProbability(result, ms)).toBeCloseTo(1 - completedBy(0.5, ms) * completedBy(0.25, ms), 8);
    expect(quantile(result, 0.374)).toBe(0);
  });

  test("stays accurate if branch latencies range from 1 µs to 1 hour", () => {
    const result = slowestOf([exponentialDistribution(0.001), exponentialDistribution(3.6e6)]);
    expect(quantile(result, 0.99) / (3.6e6 * Math.log(100))).toBeCloseTo(1, 7);
    expect(result.meanMs / 3.6e6).toBeCloseTo(1, 7);
  });
});

describe("kthFastest", () => {
  test("has mean H(n) − H(n − k) for k of n identical exponentials", () => {
    for (const [k, n] of [
      [1, 2],
      [2, 3],
      [3, 5],
      [1, 10],
      [10, 10],
      [50, 100],
    ] as const) {
      const result = kthFastest(k, new Array(n).fill(exponentialDistribution(1)));
      expect(Math.abs(result.meanMs / (harmonic(n) - harmonic(n - k)) - 1)).toBeLessThan(1e-6);
    }
  });

  test("matches enumeration for 2 of 3 different distributions", () => {
    const means = [1, 2, 5] as const;
    const result = kthFastest(2, [
      exponentialDistribution(1),
      sequence([exponentialDistribution(2)]),
      exponentialDistribution(5),
    ]);
    const exact = (t: number): number => {
      const [a = 0, b = 0, c = 0] = means.map((m) => 1 - Math.exp(-t / m));
      return 1 - (a * b + a * c + b * c - 2 * a * b * c);
    };
    for (const ms of [0.1, 1, 3, 10, 30]) expect(tailProbability(result, ms)).toBeCloseTo(exact(ms), 8);
  });

  test("waits for all selected branches if fewer than k are selected", () => {
    // Wait for two of three branches. The second never runs, and the third runs half the time.
    const result = kthFastest(
      2,
      [exponentialDistribution(1), exponentialDistribution(1), exponentialDistribution(1)],
      [1, 0, 0.5],
    );
    const e = (t: number): number => Math.exp(-t);
    for (const ms of [0.1, 1, 4])
      expect(tailProbability(result, ms)).toBeCloseTo(0.5 * e(ms) + 0.5 * (2 * e(ms) - e(2 * ms)), 8);
  });

  test("gives p99 5.35 and p99.9 7.38 for a hedge after 5 ms if 1% of calls are 100 times slower", () => {
    const singleCall = mixture([
      { probability: 0.99, distribution: exponentialDistribution(1) },
      { probability: 0.01, distribution: exponentialDistribution(100) },
    ]);
    const hedged = (afterMs: number): LatencyDistribution =>
      kthFastest(1, [singleCall, sequence([constantDistribution(afterMs), singleCall])]);
    const singleCallTail = (t: number): number => 0.99 * Math.exp(-t) + 0.01 * Math.exp(-t / 100);
    expect(singleCallTail(quantile(singleCall, 0.99))).toBeCloseTo(0.01, 12);
    expect(quantile(singleCall, 0.999).toFixed(1)).toBe("230.3");
    expect(quantiles(hedged(5), [0.99, 0.999]).map((ms) => ms.toFixed(2))).toEqual(["5.35", "7.38"]);
    expect(quantiles(hedged(10), [0.99, 0.999]).map((ms) => ms.toFixed(2))).toEqual(["7.25", "12.26"]);
  });
});

describe("completedWithin", () => {
  test("preserves the distribution if the success probability is close to the rounding error", () => {
    for (const rare of [1.1e-10, 1.5e-10, 1e-9, 1e-6]) {
      const { meanMs, varianceMs2, pieces } = mixture([
        { probability: rare, distribution: constantDistribution(10) },
        { probability: 1 - rare, distribution: sequence([constantDistribution(11), exponentialDistribution(20)]) },
      ]);
      const rounded = pieces.map((piece) => ({ ...piece, smoothMass: piece.smoothMass * (1 - 4e-16) }));
      const { probability, distribution } = completedWithin({ meanMs, varianceMs2, pieces: rounded }, 10);
      expect(probability / rare).toBeCloseTo(1, 4);
      expect(distribution.meanMs).toBeCloseTo(10, 9);
    }
  });

  test("truncates an exponential distribution at the timeout", () => {
    const { probability, distribution } = completedWithin(exponentialDistribution(2), 3);
    const completedFraction = 1 - Math.exp(-1.5);
    expect(probability).toBeCloseTo(completedFraction, 14);
    expect(distribution.meanMs).toBeCloseTo(2 - (3 * Math.exp(-1.5)) / completedFraction, 8);
    for (const p of PERCENTILES)
      expect(quantile(distribution, p)).toBeCloseTo(-2 * Math.log1p(-p * completedFraction), 6);
    expect(tailProbability(distribution, 3)).toBe(0);
  });

  test("ignores a rounding error that puts a constant delay above the timeout", () => {
    expect(completedWithin(constantDistribution(0.1 + 0.2), 0.3).probability).toBe(1);
    expect(completedWithin(constantDistribution(0.3001), 0.3).probability).toBe(0);
  });

  test("counts a call that ends exactly at the timeout as completed", () => {
    const { probability, distribution } = completedWithin(
      mixture([
        { probability: 0.4, distribution: constantDistribution(10) },
        { probability: 0.6, distribution: exponentialDistribution(20) },
      ]),
      10,
    );
    const completedFraction = 1 - 0.6 * Math.exp(-0.5);
    expect(probability).toBeCloseTo(completedFraction, 14);
    expect(quantile(distribution, 0.9)).toBe(10);
    expect(quantile(distribution, 0.2)).toBeCloseTo(-20 * Math.log1p((-0.2 * completedFraction) / 0.6), 6);
  });

  test("returns probability 0 if all calls time out, and 1 if none do", () => {
    expect(completedWithin(constantDistribution(5), 4)).toMatchObject({ probability: 0, distribution: { meanMs: 4 } });
    const result = exponentialDistribution(1);
    expect(completedWithin(result, 1000)).toEqual({ probability: 1, distribution: result });
  });

  test("gives a geometric mixture for three attempts with a timeout each", () => {
    const attempt = completedWithin(sequence([constantDistribution(1), exponentialDistribution(2)]), 4);
    const failed = 1 - attempt.probability;
    const weights = [attempt.probability, failed * attempt.probability, failed * failed * attempt.probability];
    const total = weights.reduce((a, b) => a + b, 0);
    const result = mixture(
      weights.map((weight, i) => ({
        probability: weight / total,
        distribution: sequence([constantDistribution(4 * i), attempt.distribution]),
      })),
    );
    // Probability that the second attempt is still running x ms after it starts.
    const late = (x: number): number => (Math.exp(-(x - 1) / 2) - Math.exp(-1.5)) / attempt.probability;
    expect(tailProbability(result, 4 + 2.5)).toBeCloseTo(
      ((weights[1] ?? 0) * late(2.5) + (weights[2] ?? 0)) / total,
      8,
    );
    expect(tailProbability(result, 4.5)).toBeCloseTo(((weights[1] ?? 0) + (weights[2] ?? 0)) / total, 8);
  });
});

describe("repeat", () => {
  test("is Erlang for whole calls, and treats a fraction as the probability of one more call", () => {
    const result = repeat(2.25, exponentialDistribution(1));
    const exact = (t: number): number => Math.exp(-t) * (1 + t + (0.25 * t * t) / 2);
    for (const p of PERCENTILES) expect(exact(quantile(result, p)) / (1 - p)).toBeCloseTo(1, 6);
    expect(result.meanMs).toBeCloseTo(2.25, 14);
    // The extra call (mean 1 ms, probability ¼) adds its mean square minus its squared mean to the variance: ¼·2 −
    // 1/16.
    expect(result.varianceMs2).toBeCloseTo(2 + 0.5 - 1 / 16, 12);
  });

  test("gives a binomial number of nonzero delays if the distribution has an atom at zero", () => {
    const singleCall = mixture([
      { probability: 0.75, distribution: constantDistribution(0) },
      { probability: 0.25, distribution: exponentialDistribution(1) },
    ]);
    const result = repeat(4, sequence([constantDistribution(2), singleCall]));
    expect(tailProbability(result, 8)).toBeCloseTo(1 - 0.75 ** 4, 12);
    expect(result.meanMs).toBeCloseTo(8 + 1, 12);
    expect(result.varianceMs2).toBeCloseTo(4 * (0.5 - 1 / 16), 12);
    const binomial = [4 * 0.25 * 0.75 ** 3, 6 * 0.25 ** 2 * 0.75 ** 2, 4 * 0.25 ** 3 * 0.75, 0.25 ** 4] as const;
    const erlangTail = (phases: number, t: number): number =>
      [1, t, (t * t) / 2, (t * t * t) / 6].slice(0, phases).reduce((a, b) => a + b, 0) * Math.exp(-t);
    const exact = binomial.reduce((sum, weight, i) => sum + weight * erlangTail(i + 1, 1.5), 0);
    expect(tailProbability(result, 9.5)).toBeCloseTo(exact, 9);
  });

  test("has zero latency for zero calls", () => {
    expect(repeat(0, exponentialDistribution(5))).toMatchObject({ meanMs: 0, varianceMs2: 0 });
  });
});
