import { describe, expect, it } from "vitest";
import type { LatencyDistribution } from "../model/latency-distribution.ts";
import { constantDistribution, exponentialDistribution, gammaDistribution } from "./basic-distributions.ts";
import { mixture } from "./mixture.ts";
import { sequence } from "./sequence.ts";
import { hyperexponentialDistribution } from "./service-time-distribution.ts";
import { TailSampler } from "./tail-sampler.ts";

/** Removes the closed forms of P(T > t), so that it must be computed by inverting the Laplace transform. */
function withoutClosedFormTail(distribution: LatencyDistribution): LatencyDistribution {
  return { ...distribution, pieces: distribution.pieces.map(({ smoothTail: _, ...piece }) => piece) };
}

const cases: readonly (readonly [name: string, distribution: LatencyDistribution, tolerance: number])[] = [
  ["exponential", exponentialDistribution(3), 1e-9],
  ["Erlang-4", gammaDistribution(3, 0.25), 1e-9],
  ["Erlang-100", gammaDistribution(3, 0.01), 1e-8],
  ["gamma (shape 1/5)", gammaDistribution(3, 5), 1e-9],
  ["hyperexponential", hyperexponentialDistribution(3, 9), 1e-9],
];

describe("TailSampler", () => {
  it.each(cases)(
    "matches the closed-form %s tail at about 600 points, including octave boundaries",
    (_, distribution, tolerance) => {
      const closed = new TailSampler(distribution);
      const sampler = new TailSampler(withoutClosedFormTail(distribution));
      const times = [...Array.from({ length: 590 }, (_unused, i) => 0.01 * 1.015 ** i), 0.25, 0.5, 1, 2, 4, 8, 16];
      for (const ms of times) {
        expect(Math.abs(sampler.at(ms, "after") - closed.at(ms, "after"))).toBeLessThan(tolerance);
      }
    },
  );

  it("returns the density as the negative slope of the tail", () => {
    for (const ms of [0.7, 1, 1.3, 5]) {
      const { tail, density } = new TailSampler(withoutClosedFormTail(exponentialDistribution(2))).withDensity(ms);
      expect(tail).toBeCloseTo(Math.exp(-ms / 2), 9);
      expect(density).toBeCloseTo(Math.exp(-ms / 2) / 2, 8);
    }
  });

  it("returns the left and right limits of the tail at an atom", () => {
    const distribution = mixture([
      { probability: 0.4, distribution: constantDistribution(3) },
      {
        probability: 0.6,
        distribution: sequence([constantDistribution(3), withoutClosedFormTail(exponentialDistribution(1))]),
      },
    ]);
    const sampler = new TailSampler(distribution);
    expect(sampler.at(3, "before")).toBe(1);
    expect(sampler.at(3, "after")).toBeCloseTo(0.6, 12);
    expect(sampler.at(4, "after")).toBeCloseTo(0.6 * Math.exp(-1), 9);
  });
});
