import { describe, expect, it } from "vitest";
import { randomStream } from "#tests/support/engine/random-stream.ts";
import { arrivalsOf } from "#tests/support/engine/simulation-mechanisms.ts";
import { meanInterval } from "../confidence-interval.ts";
import type { ArrivalPattern } from "../plan.ts";
import type { ArrivalProcess } from "./arrival-process.ts";

const stream = (owner: string) => randomStream({ seed: 12, replication: 0, owner, purpose: "arrivals" });

/**
 * Counts the arrivals in consecutive windows.
 * @param requeryEveryMs Interval between extra calls to `next`, like those after a load factor change. Infinity
 * disables them.
 */
function windowCounts(
  process: ArrivalProcess,
  windows: number,
  windowMs: number,
  requeryEveryMs = Number.POSITIVE_INFINITY,
): number[] {
  const counts = new Array<number>(windows).fill(0);
  let requeryMs = requeryEveryMs;
  let next = process.next(0, 1);
  for (;;) {
    const now = Math.min(next, requeryMs);
    if (now >= windows * windowMs) return counts;
    if (now === requeryMs) requeryMs += requeryEveryMs;
    else counts[Math.floor(now / windowMs)] = (counts[Math.floor(now / windowMs)] ?? 0) + 1;
    next = process.next(now, 1);
  }
}

function mean(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / values.length;
}

/** Expects the 99.9% confidence interval of the sample means in `batches` to contain the true mean. */
function expectMean(batches: readonly number[], trueMean: number): void {
  const estimate = meanInterval(batches, 0.999);
  if (estimate.kind !== "interval") throw new Error(estimate.reason);
  expect(Math.abs(estimate.value - trueMean)).toBeLessThan(estimate.halfWidth);
  expect(estimate.halfWidth).toBeLessThan(0.15 * trueMean);
}

function batchesOf(counts: readonly number[], batches: number): number[][] {
  const size = counts.length / batches;
  return Array.from({ length: batches }, (_, batch) => counts.slice(batch * size, (batch + 1) * size));
}

/** Returns the burstiness (variance / mean) of each batch of arrival counts, using the known mean. */
function dispersions(counts: readonly number[], trueMean: number): number[] {
  return batchesOf(counts, 20).map((batch) => mean(batch.map((count) => (count - trueMean) ** 2)) / trueMean);
}

describe("Poisson arrivals", () => {
  it("have Poisson-distributed counts, even if requeried between arrivals", () => {
    for (const requeryEveryMs of [Number.POSITIVE_INFINITY, 7]) {
      const counts = windowCounts(arrivalsOf({ type: "poisson" }, 50, stream("poisson")), 10_000, 100, requeryEveryMs);
      expectMean(batchesOf(counts, 20).map(mean), 5);
      expectMean(dispersions(counts, 5), 1);
    }
  });

  it("scale with the load factor and stop at factor 0", () => {
    const process = arrivalsOf({ type: "poisson" }, 10, stream("factor"));
    let now = 0;
    for (let arrival = 0; arrival < 40_000; arrival++) now = process.next(now, 2.5);
    expect(Math.abs(now / 1_600_000 - 1)).toBeLessThan(4 / 200);
    expect(process.next(now, 0)).toBe(Number.POSITIVE_INFINITY);
    expect(arrivalsOf({ type: "poisson" }, 0, stream("none")).next(0, 1)).toBe(Number.POSITIVE_INFINITY);
  });
});

describe("deterministic arrivals", () => {
  it("are evenly spaced, with a random initial offset", () => {
    const process = arrivalsOf({ type: "deterministic" }, 100, stream("even"));
    const first = process.next(0, 1);
    expect(first).toBeGreaterThan(0);
    expect(first).toBeLessThanOrEqual(10);
    let now = first;
    for (let arrival = 1; arrival <= 1000; arrival++) {
      const next = process.next(now, 1);
      expect(next - now).toBeCloseTo(10, 8);
      now = next;
    }
    const other = arrivalsOf({ type: "deterministic" }, 100, stream("other")).next(0, 1);
    expect(other).not.toBe(first);
  });

  it("preserve the elapsed fraction of the interval if the load factor changes", () => {
    const process = arrivalsOf({ type: "deterministic" }, 100, stream("even"));
    const first = process.next(0, 1);
    expect(process.next(first, 1)).toBeCloseTo(first + 10, 9);
    // Doubling the rate 4 ms into a 10 ms interval leaves 3 ms. Arrivals pause 1 ms later, and the remaining 2 ms take
    // 4 ms at the original rate.
    expect(process.next(first + 4, 2)).toBeCloseTo(first + 7, 9);
    expect(process.next(first + 5, 0)).toBe(Number.POSITIVE_INFINITY);
    expect(process.next(first + 100, 1)).toBeCloseTo(first + 104, 9);
  });
});

describe("bursty arrivals", () => {
  const pattern = { type: "bursty", burstFactor: 4, burstShare: 0.2, meanBurstMs: 200 } as const;
  /** Per ms: the burst and quiet arrival rates (mean 50 req/s), and the rates at which those phases end. */
  const [high, low, leaveBurst, leaveQuiet] = [0.2, 0.0125, 1 / 200, 1 / 800];

  it.each([Number.POSITIVE_INFINITY, 60])(
    "have the mean and dispersion of an MMPP-2 if requeried every %f ms",
    (requeryEveryMs) => {
      // The expected variance-to-mean ratio of the arrival count in t ms (Fischer and Meier-Hellstern 1993, equation
      // 19).
      const t = 500;
      const both = leaveBurst + leaveQuiet;
      const relaxed = 1 - (1 - Math.exp(-both * t)) / (both * t);
      const dispersion =
        1 +
        ((2 * (high - low) ** 2 * leaveBurst * leaveQuiet) / (both ** 2 * (high * leaveQuiet + low * leaveBurst))) *
          relaxed;
      expect(dispersion).toBeGreaterThan(5);
      const counts = windowCounts(arrivalsOf(pattern, 50, stream("bursty")), 40_000, t, requeryEveryMs);
      expectMean(batchesOf(counts, 20).map(mean), 25);
      expectMean(dispersions(counts, 25), dispersion);
    },
  );

  it("stop between bursts if the bursts carry all traffic", () => {
    const process = arrivalsOf({ ...pattern, burstFactor: 5 }, 50, stream("on and off"));
    const counts = windowCounts(process, 40_000, 50, 20);
    expectMean(batchesOf(counts, 20).map(mean), 2.5);
    // A counting window that falls between bursts is empty. That happens with probability 0.8·e^(−50/800).
    expect(counts.filter((count) => count === 0).length / 40_000).toBeGreaterThan(0.72);
  });

  it("start in the steady state", () => {
    let firstWindowCount = 0;
    for (let run = 0; run < 4000; run++) {
      const process = arrivalsOf(pattern, 50, stream(`run ${run}`));
      firstWindowCount += windowCounts(process, 1, 40)[0] ?? 0;
    }
    // Arrivals in the first window have mean 2 and a standard deviation below 3.6.
    expect(Math.abs(firstWindowCount / 4000 - 2)).toBeLessThan((4 * 3.6) / Math.sqrt(4000));
  });
});

describe("daily arrivals", () => {
  it.each([
    [2, Number.POSITIVE_INFINITY],
    [1.5, 37],
    [1, Number.POSITIVE_INFINITY],
  ])("follow a sine wave that peaks at %f times the mean", (peakFactor, requeryEveryMs) => {
    const process = arrivalsOf({ type: "daily", peakFactor, periodMs: 24_000 }, 20, stream(`daily ${peakFactor}`));
    const counts = windowCounts(process, 24 * 250, 1000, requeryEveryMs);
    let statistic = 0;
    for (let hour = 0; hour < 24; hour++) {
      const observed = counts.filter((_, index) => index % 24 === hour).reduce((sum, count) => sum + count, 0);
      // Integrate the rate over the hour.
      const wave =
        (Math.sin((2 * Math.PI * (hour + 1)) / 24) - Math.sin((2 * Math.PI * hour) / 24)) * (24 / (2 * Math.PI));
      const expected = 250 * 20 * (1 - (peakFactor - 1) * wave);
      statistic += (observed - expected) ** 2 / expected;
    }
    // A chi-squared statistic with 24 degrees of freedom lies between 6.1 and 51.2 with probability 99.8%.
    expect(statistic).toBeLessThan(51.2);
    expect(statistic).toBeGreaterThan(6.1);
  });

  it("scale with the load factor and stop at factor 0", () => {
    const process = arrivalsOf({ type: "daily", peakFactor: 1.8, periodMs: 1000 }, 10, stream("daily"));
    let now = 0;
    for (let arrival = 0; arrival < 40_000; arrival++) now = process.next(now, 3);
    expect(Math.abs(now / ((40_000 / 30) * 1000) - 1)).toBeLessThan(0.03);
    expect(process.next(now, 0)).toBe(Number.POSITIVE_INFINITY);
  });
});

describe("trace arrivals", () => {
  const trace: ArrivalPattern = { type: "trace", timesMs: [0, 10, 10, 35], periodMs: 50 };
  const takeArrivals = (process: ArrivalProcess, count: number, factor: number): number[] => {
    const times: number[] = [];
    for (let now = 0; times.length < count;) {
      now = process.next(now, factor);
      times.push(now);
    }
    return times;
  };

  it("replay the recorded times in a loop", () => {
    expect(takeArrivals(arrivalsOf(trace, 999, stream("trace")), 9, 1)).toEqual([0, 10, 10, 35, 50, 60, 60, 85, 100]);
  });

  it("are repeated by the integer part of the load factor and thinned by its fractional part", () => {
    expect(takeArrivals(arrivalsOf(trace, 0, stream("trace")), 9, 2)).toEqual([0, 0, 10, 10, 10, 10, 35, 35, 50]);
    for (const factor of [0.3, 2.25]) {
      const times = takeArrivals(arrivalsOf(trace, 0, stream("thinned")), 40_000, factor);
      // Each 50 ms period has 4 arrivals times the load factor.
      expect(Math.abs((times.at(-1) ?? 0) / (10_000 / factor) / 50 - 1)).toBeLessThan(0.02);
      expect(new Set(times.map((time) => time % 50))).toEqual(new Set([0, 10, 35]));
    }
  });

  it("resample pending arrivals if the load factor changes", () => {
    const process = arrivalsOf(trace, 0, stream("trace"));
    expect(process.next(0, 1)).toBe(0);
    expect(process.next(0, 1)).toBe(10);
    expect(process.next(4, 0)).toBe(Number.POSITIVE_INFINITY);
    expect(process.next(5, 2)).toBe(10);
    expect(process.next(10, 2)).toBe(10);
    // The factor is back to 1, so the trace's second arrival at 10 ms isn't duplicated.
    expect(process.next(10, 1)).toBe(10);
    expect(process.next(10, 1)).toBe(35);
    expect(process.next(36, 1)).toBe(50);
  });

  it("never occur if the trace is empty", () => {
    expect(arrivalsOf({ type: "trace", timesMs: [], periodMs: 50 }, 0, stream("trace")).next(0, 1)).toBe(
      Number.POSITIVE_INFINITY,
    );
  });
});
