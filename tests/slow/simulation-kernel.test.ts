import { describe, expect, it } from "vitest";
import { erlangC, meanWaitMMc } from "#src/core/engine/queueing/erlang-formulas.ts";
import { solveMMcK } from "#src/core/engine/queueing/mmck.ts";
import { type Estimate, meanInterval, quantileInterval } from "#src/core/engine/simulation/confidence-interval.ts";
import { findCommonWarmUp } from "#src/core/engine/simulation/warm-up.ts";
import {
  computeStationMetrics,
  type StationPlan,
  type StationRun,
  simulateStation,
} from "../models/simulate-station.ts";

type StationCase = Omit<StationPlan, "seed" | "replication">;

const REPLICATIONS = 10;
const SEEDS = 40;
/**
 * At least this many of the 40 confidence intervals (95%) must contain the exact value. That fails by chance 1 time in
 * 500.
 */
const MIN_COVERING = 34;

const mm3: StationCase = { servers: 3, offeredLoad: 2.1, variability: 1, queueLimit: null, arrivals: 6000 };
const mm15: StationCase = { servers: 1, offeredLoad: 0.9, variability: 1, queueLimit: 4, arrivals: 6000 };

function replications(stationCase: StationCase, seed: number): StationRun[] {
  return Array.from({ length: REPLICATIONS }, (_, replication) =>
    simulateStation({ ...stationCase, seed, replication }),
  );
}

interface Estimates {
  readonly meanWait: Estimate;
  readonly rejectedFraction: Estimate;
  readonly utilization: Estimate;
  readonly p95: Estimate;
}

function estimate(runs: readonly StationRun[], confidence = 0.95): Estimates {
  const served = runs.map(({ waits, resolvedCount }) =>
    waits.subarray(0, resolvedCount).filter((wait) => !Number.isNaN(wait)),
  );
  const warmUp = findCommonWarmUp(served);
  if (warmUp.kind === "too-short") throw new Error("The replications didn't reach a steady state");
  const metrics = computeStationMetrics(warmUp.discardedObservations, runs);
  return {
    meanWait: meanInterval(metrics.meanWaits, confidence),
    rejectedFraction: meanInterval(metrics.rejectedFractions, confidence),
    utilization: meanInterval(
      runs.map(({ utilization }) => utilization),
      confidence,
    ),
    p95: quantileInterval(metrics.sojourns, 0.95, confidence),
  };
}

const covers = (found: Estimate, exact: number): boolean =>
  found.kind === "interval" && Math.abs(found.value - exact) <= found.halfWidth;

const relativeHalfWidth = (found: Estimate): number =>
  found.kind === "interval" ? found.halfWidth / found.value : Number.POSITIVE_INFINITY;

/**
 * Returns a latency percentile for c servers: P(latency > t) = e⁻ᵗ + C·(e⁻ᵗ − e^(−(c − a)t))/(c − a − 1). C is the
 * probability of queueing, and a is `offeredLoad` (M/M/c, Kleinrock 1975).
 */
function sojournQuantile(servers: number, offeredLoad: number, probability: number): number {
  const spareCapacity = servers - offeredLoad;
  const tail = (t: number) =>
    Math.exp(-t) +
    (erlangC(servers, offeredLoad) * (Math.exp(-t) - Math.exp(-spareCapacity * t))) / (spareCapacity - 1);
  let [low, high] = [0, 1000];
  for (let step = 0; step < 60; step++) {
    const middle = (low + high) / 2;
    if (tail(middle) > 1 - probability) low = middle;
    else high = middle;
  }
  return low;
}

const finite = solveMMcK(mm15.servers, mm15.offeredLoad, mm15.queueLimit ?? 0);
const exactValues = {
  mm3: { meanWait: meanWaitMMc(3, 2.1), utilization: 0.7, p95: sojournQuantile(3, 2.1, 0.95) },
  mm15: {
    meanWait: finite.waitProbability * finite.conditionalMeanWait,
    refusedFraction: finite.rejectedFraction,
    utilization: 0.9 * (1 - finite.rejectedFraction),
  },
};

describe("a station built on the simulation kernel", () => {
  it("satisfies Little's law and loses no requests", () => {
    for (const run of [...replications(mm3, 1), ...replications(mm15, 1)]) {
      expect(run.littlesLawGap).toBeLessThan(1e-12);
      expect(run.lost).toBe(0);
    }
  });

  it("is deterministic per seed and differs between replications", () => {
    const [once, again] = [replications(mm3, 7), replications(mm3, 7)];
    expect(again).toEqual(once);
    expect(new Set(once.map(({ utilization }) => utilization)).size).toBe(REPLICATIONS);
  });

  it("draws the same service times if the server count changes", () => {
    const [narrow, wide] = [3, 300].map((servers) => simulateStation({ ...mm3, servers, seed: 7, replication: 0 }));
    let compared = 0;
    for (const [visit, sojourn] of narrow?.sojourns.entries() ?? []) {
      const inWide = wide?.sojourns[visit] ?? Number.NaN;
      if (Number.isNaN(sojourn) || Number.isNaN(inWide)) continue;
      compared++;
      expect(Math.abs(sojourn - (narrow?.waits[visit] ?? 0) - inWide)).toBeLessThan(1e-9);
    }
    expect(compared).toBeGreaterThan(5900);
    expect(wide?.waits.every((wait) => wait === 0)).toBe(true);
  });

  it("gives narrow intervals that contain the exact values for M/M/3 and M/M/1/5", () => {
    // Use 99.9% confidence. At 95%, one seed in four would miss at least one of the five metrics.
    const long = (stationCase: StationCase) => estimate(replications({ ...stationCase, arrivals: 60_000 }, 5), 0.999);
    const found = { mm3: long(mm3), mm15: long(mm15) };
    expect(covers(found.mm3.meanWait, exactValues.mm3.meanWait)).toBe(true);
    expect(covers(found.mm3.utilization, exactValues.mm3.utilization)).toBe(true);
    expect(covers(found.mm3.p95, exactValues.mm3.p95)).toBe(true);
    expect(relativeHalfWidth(found.mm3.meanWait)).toBeLessThan(0.06);
    expect(relativeHalfWidth(found.mm3.p95)).toBeLessThan(0.06);
    expect(covers(found.mm15.rejectedFraction, exactValues.mm15.refusedFraction)).toBe(true);
    expect(covers(found.mm15.meanWait, exactValues.mm15.meanWait)).toBe(true);
    expect(relativeHalfWidth(found.mm15.rejectedFraction)).toBeLessThan(0.05);
  });

  it("has confidence intervals with the nominal coverage", () => {
    const covering = new Map<string, number>();
    const count = (name: string, found: Estimate, exact: number): void => {
      covering.set(name, (covering.get(name) ?? 0) + (covers(found, exact) ? 1 : 0));
    };
    for (let seed = 100; seed < 100 + SEEDS; seed++) {
      const open = estimate(replications(mm3, seed));
      count("M/M/3 mean wait", open.meanWait, exactValues.mm3.meanWait);
      count("M/M/3 utilization", open.utilization, exactValues.mm3.utilization);
      count("M/M/3 p95", open.p95, exactValues.mm3.p95);
      const limited = estimate(replications(mm15, seed));
      count("M/M/1/5 mean wait", limited.meanWait, exactValues.mm15.meanWait);
      count("M/M/1/5 rejection rate", limited.rejectedFraction, exactValues.mm15.refusedFraction);
      count("M/M/1/5 utilization", limited.utilization, exactValues.mm15.utilization);
    }
    expect(covering.size).toBe(6);
    for (const [name, coveredCount] of covering) expect(coveredCount, name).toBeGreaterThanOrEqual(MIN_COVERING);
  });
});
