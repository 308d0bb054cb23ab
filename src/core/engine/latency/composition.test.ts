import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import type { LatencyDistribution } from "../model/latency-distribution.ts";
import { constantDistribution } from "./basic-distributions.ts";
import { completedWithin } from "./completed-within.ts";
import { MAX_PIECES } from "./distribution-pieces.ts";
import { kthFastest } from "./kth-fastest.ts";
import { mixture } from "./mixture.ts";
import { quantiles } from "./quantile.ts";
import { repeat } from "./repeat.ts";
import { sequence } from "./sequence.ts";
import { serviceTimeDistribution } from "./service-time-distribution.ts";
import { slowestOf } from "./slowest-of.ts";
import { tailProbability } from "./tail-sampler.ts";
import { uniformDistribution } from "./uniform-distribution.ts";

/** Generates mean latencies from 1 µs to 1 hour. */
const meanMs = fc.integer({ min: -300, max: 650 }).map((hundredths) => 10 ** (hundredths / 100));
const variability = fc.constantFrom(0, 0.1, 0.5, 0.9, 1, 1.5, 4);
const fraction = fc.integer({ min: 0, max: 1000 }).map((thousandths) => thousandths / 1000);

const withoutKink: fc.Arbitrary<LatencyDistribution> = fc.oneof(
  fc.tuple(meanMs, variability).map(([mean, v]) => serviceTimeDistribution(mean, v)),
  meanMs.map(constantDistribution),
);
const leaf = fc.oneof({ weight: 2, arbitrary: withoutKink }, { weight: 1, arbitrary: meanMs.map(uniformDistribution) });

const anyDistribution: fc.Arbitrary<LatencyDistribution> = fc.letrec<{ tree: LatencyDistribution }>((tie) => ({
  tree: fc.oneof(
    { maxDepth: 3, depthSize: "small" },
    { weight: 3, arbitrary: leaf },
    { weight: 3, arbitrary: fc.array(tie("tree"), { minLength: 1, maxLength: 3 }).map(sequence) },
    {
      weight: 2,
      arbitrary: fc.tuple(fraction, tie("tree"), tie("tree")).map(([probability, distribution, other]) =>
        mixture([
          { probability, distribution },
          { probability: 1 - probability, distribution: other },
        ]),
      ),
    },
    {
      weight: 1,
      arbitrary: fc
        .tuple(fc.double({ min: 0, max: 4, noNaN: true }), tie("tree"))
        .map(([calls, distribution]) => repeat(calls, distribution)),
    },
    {
      weight: 1,
      arbitrary: fc.array(tie("tree"), { minLength: 1, maxLength: 3 }).map((distributions) => slowestOf(distributions)),
    },
    {
      weight: 1,
      arbitrary: fc.array(fc.tuple(tie("tree"), fraction), { minLength: 2, maxLength: 3 }).map((branches) =>
        kthFastest(
          1,
          branches.map(([distribution]) => distribution),
          branches.map(([, p]) => p),
        ),
      ),
    },
    {
      weight: 1,
      arbitrary: fc
        .tuple(tie("tree"), fc.double({ min: 0.1, max: 4, noNaN: true }))
        .map(([distribution, times]) => completedWithin(distribution, times * distribution.meanMs).distribution),
    },
  ),
})).tree;

const RUNS = { numRuns: 60, seed: 20261121 };
/** Allowed absolute error in a numerically computed probability, except near sharp bends in the distribution. */
const TOLERANCE = 2e-7;

function sampleTimes(distribution: LatencyDistribution): number[] {
  const spread = Math.sqrt(distribution.varianceMs2) + distribution.meanMs * 1e-3;
  const around = [0, 0.01, 0.1, 0.5, 0.9, 1, 1.1, 2, 3, 6, 12].map(
    (times) => distribution.meanMs + (times - 1) * spread,
  );
  return [...around, ...distribution.pieces.map(({ shiftMs }) => shiftMs)]
    .filter((ms) => ms >= 0)
    .sort((a, b) => a - b);
}

describe("a random composition of distributions", () => {
  test("has a total mass of 1, ascending shifts, and moments that match its pieces", async () => {
    await fc.assert(
      fc.property(anyDistribution, (distribution) => {
        expect(distribution.pieces.length).toBeGreaterThan(0);
        expect(distribution.pieces.length).toBeLessThanOrEqual(MAX_PIECES);
        let mass = 0;
        let last = -1;
        let mean = 0;
        for (const piece of distribution.pieces) {
          expect(piece.shiftMs).toBeGreaterThan(last);
          last = piece.shiftMs;
          mass += piece.atom + piece.smoothMass;
          mean += piece.atom * piece.shiftMs + piece.smoothMass * (piece.shiftMs + piece.smoothMeanMs);
          expect(piece.smooth === null).toBe(piece.smoothMass === 0);
        }
        expect(mass).toBeCloseTo(1, 8);
        expect(Math.abs(distribution.meanMs - mean)).toBeLessThanOrEqual(1e-9 * mean);
        expect(distribution.varianceMs2).toBeGreaterThanOrEqual(0);
      }),
      RUNS,
    );
  });

  test("has finite quantiles that never decrease with p", async () => {
    await fc.assert(
      fc.property(anyDistribution, (distribution) => {
        const values = quantiles(distribution, [0, 0.01, 0.1, 0.5, 0.9, 0.95, 0.99, 0.999, 0.9999]);
        for (const [i, ms] of values.entries()) {
          expect(Number.isFinite(ms)).toBe(true);
          expect(ms).toBeGreaterThanOrEqual(values[i - 1] ?? 0);
        }
      }),
      RUNS,
    );
  });

  test("has a nonincreasing tail probability between 0 and 1", async () => {
    await fc.assert(
      fc.property(smoothCompound, (distribution) => {
        let previous = 1;
        for (const ms of sampleTimes(distribution)) {
          const current = tailProbability(distribution, ms);
          expect(current).toBeGreaterThanOrEqual(0);
          expect(current).toBeLessThanOrEqual(previous + TOLERANCE);
          previous = current;
        }
      }),
      RUNS,
    );
  });

  test("has the exact mean and variance for sums, and the exact mean for mixtures", async () => {
    const inputs = fc.tuple(anyDistribution, anyDistribution, fraction);
    await fc.assert(
      fc.property(inputs, ([a, b, p]) => {
        const sum = sequence([a, b]);
        const mean = a.meanMs + b.meanMs;
        expect(Math.abs(sum.meanMs - mean)).toBeLessThanOrEqual(1e-7 * mean);
        expect(Math.abs(sum.varianceMs2 - a.varianceMs2 - b.varianceMs2)).toBeLessThanOrEqual(
          1e-6 * (sum.varianceMs2 + sum.meanMs ** 2),
        );
        const mixed = mixture([
          { probability: p, distribution: a },
          { probability: 1 - p, distribution: b },
        ]);
        const weighted = p * a.meanMs + (1 - p) * b.meanMs;
        expect(Math.abs(mixed.meanMs - weighted)).toBeLessThanOrEqual(1e-7 * weighted);
      }),
      RUNS,
    );
  });

  test("has a mixture tail equal to the weighted sum of the tails", async () => {
    await fc.assert(
      fc.property(smoothCompound, smoothCompound, fraction, (a, b, p) => {
        const mixed = mixture([
          { probability: p, distribution: a },
          { probability: 1 - p, distribution: b },
        ]);
        for (const ms of sampleTimes(mixed)) {
          expect(
            Math.abs(tailProbability(mixed, ms) - p * tailProbability(a, ms) - (1 - p) * tailProbability(b, ms)),
          ).toBeLessThanOrEqual(TOLERANCE);
        }
      }),
      RUNS,
    );
  });

  test("gives the conditional distribution if truncated at a timeout", async () => {
    await fc.assert(
      fc.property(smoothCompound, fc.double({ min: 0.05, max: 3, noNaN: true }), (distribution, times) => {
        const timeoutMs = times * distribution.meanMs;
        const { probability, distribution: within } = completedWithin(distribution, timeoutMs);
        expect(probability).toBeCloseTo(1 - tailProbability(distribution, timeoutMs), 9);
        expect(within.meanMs).toBeLessThanOrEqual(timeoutMs * (1 + 1e-9));
        if (probability > 1e-3) {
          for (const ms of sampleTimes(distribution).filter((time) => time < timeoutMs)) {
            expect(1 - tailProbability(within, ms)).toBeCloseTo(
              (1 - tailProbability(distribution, ms)) / probability,
              5,
            );
          }
        }
      }),
      RUNS,
    );
  });
});

/** Distributions with no sharp bend after their start, for which numerical results are most accurate. */
const smoothLeaf = fc
  .tuple(meanMs, fc.constantFrom(0.1, 0.5, 1, 1.5, 4))
  .map(([mean, v]) => serviceTimeDistribution(mean, v));
const smoothCompound: fc.Arbitrary<LatencyDistribution> = fc.oneof(
  withoutKink,
  fc.array(smoothLeaf, { minLength: 1, maxLength: 4 }).map(sequence),
  fc.array(withoutKink, { minLength: 1, maxLength: 4 }).map((distributions) => slowestOf(distributions)),
  fc
    .tuple(fc.array(smoothLeaf, { minLength: 1, maxLength: 3 }), meanMs)
    .map(([distributions, ms]) => sequence([...distributions, constantDistribution(ms)])),
);
