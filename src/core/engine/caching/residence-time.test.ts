import { describe, expect, it } from "vitest";
import {
  boundedResidence,
  exponentialResidence,
  hitRatioFromResidence,
  meanAgeAtHit,
  meanResidence,
  staleHitFraction,
} from "./residence-time.ts";

/** Integration steps per `gap`, the idle time after which an entry is evicted. */
const steps = 400;

/**
 * Computes a reference for the time T that an entry stays cached, with the trapezoid rule. At request rate λ and t >
 * gap, P(T > t) = 1 − q − q·λ·∫₀^(t − gap) P(T > u) du with q = e^(−λ·gap), because an entry that's evicted at t was
 * last requested at t − gap. The results are the integrals of 1, a, and e^(−ωa) over the distribution, for age a and
 * write rate ω.
 */
function exactResidence(rate: number, gap: number, age: number, writeRate: number) {
  const step = gap / steps;
  const missed = Math.exp(-rate * gap);
  const integrals: number[] = [0];
  let previous = 1;
  let ageIntegral = 0;
  let freshIntegral = 0;
  const count = Math.round(age / step);
  for (let k = 1; k <= count; k++) {
    const current = k <= steps ? 1 : 1 - missed * (1 + rate * (integrals[k - steps] ?? 0));
    // P(still cached) drops abruptly at t = gap, so the next integration step starts from the value after the drop.
    const left = k === steps + 1 ? 1 - missed : previous;
    const from = (k - 1) * step;
    integrals.push((integrals[k - 1] ?? 0) + (step * (left + current)) / 2);
    ageIntegral += (step * (left * from + current * (from + step))) / 2;
    freshIntegral += (step * (left * Math.exp(-writeRate * from) + current * Math.exp(-writeRate * (from + step)))) / 2;
    previous = current;
  }
  const mean = integrals.at(-1) ?? 0;
  return { mean, age: ageIntegral / mean, stale: 1 - freshIntegral / mean };
}

describe("cache residence time", () => {
  it("is (e^(λ·gap) − 1) / λ with only an idle limit, and the max age with only an age limit", () => {
    expect(meanResidence(boundedResidence(0.7, 2, Number.POSITIVE_INFINITY))).toBeCloseTo(Math.expm1(1.4) / 0.7, 12);
    expect(meanResidence(boundedResidence(1e-9, 2, Number.POSITIVE_INFINITY))).toBeCloseTo(2, 8);
    expect(meanResidence(boundedResidence(0.7, 5, 3))).toBe(3);
    expect(meanResidence(boundedResidence(0.7, Number.POSITIVE_INFINITY, 3))).toBe(3);
  });

  const cases = [0.05, 0.3, 1, 2, 4].flatMap((rate) => [1.2, 1.5, 2, 4, 10, 40].map((age) => [rate, age] as const));

  it.each(cases)("approximates the exact delay equation at λ·gap = %d and a max age of %d gaps", (rate, age) => {
    const exact = exactResidence(rate, 1, age, 0.5);
    const residence = boundedResidence(rate, 1, age);
    expect(Math.abs(meanResidence(residence) / exact.mean - 1)).toBeLessThan(0.04);
    expect(
      Math.abs(hitRatioFromResidence(rate, meanResidence(residence)) / hitRatioFromResidence(rate, exact.mean) - 1),
    ).toBeLessThan(0.012);
    expect(Math.abs(meanAgeAtHit(residence) / exact.age - 1)).toBeLessThan(0.06);
    expect(Math.abs(staleHitFraction(residence, 0.5) - exact.stale)).toBeLessThan(0.015);
  });
});

describe("entry age at a cache hit", () => {
  it("has mean D / 2 and stale fraction 1 − (1 − e^(−ωD)) / (ωD) for a constant residence time D", () => {
    const residence = boundedResidence(3, Number.POSITIVE_INFINITY, 4);
    expect(meanAgeAtHit(residence)).toBe(2);
    expect(staleHitFraction(residence, 0.5)).toBeCloseTo(1 - -Math.expm1(-2) / 2, 12);
  });

  it("has mean m and stale fraction ωm / (1 + ωm) for an exponential residence time with mean m", () => {
    const residence = exponentialResidence(4, Number.POSITIVE_INFINITY);
    expect(meanAgeAtHit(residence)).toBeCloseTo(4, 12);
    expect(staleHitFraction(residence, 0.5)).toBeCloseTo(2 / 3, 12);
    expect(meanResidence(exponentialResidence(4, 4))).toBeCloseTo(4 * -Math.expm1(-1), 12);
  });

  it("is never stale without writes, and always stale if entries never leave the cache", () => {
    expect(staleHitFraction(boundedResidence(1, 1, 5), 0)).toBe(0);
    expect(staleHitFraction(boundedResidence(1, Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY), 1e-9)).toBe(1);
    expect(meanAgeAtHit(boundedResidence(1, Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY))).toBe(
      Number.POSITIVE_INFINITY,
    );
  });
});
