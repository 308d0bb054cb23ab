import { describe, expect, it } from "vitest";
import type { StructureFunction } from "../model/reliability.ts";
import { SystemFailures } from "./system-failures.ts";

const leaf = (component: number): StructureFunction => ({ op: "component", component });
const all = (...of: readonly StructureFunction[]): StructureFunction => ({ op: "all", of });
const any = (...of: readonly StructureFunction[]): StructureFunction => ({ op: "any", of });
const leaves = (count: number): readonly StructureFunction[] =>
  Array.from({ length: count }, (_, index) => leaf(index));
const toFailureMetrics = (down: readonly number[], failuresPerHour = 0) =>
  down.map((unavailability) => ({ unavailability, failuresPerHour }));
const repeatValue = (count: number, down: number): readonly number[] => new Array<number>(count).fill(down);

function failuresOf(structure: StructureFunction, down: readonly number[], failuresPerHour = 0): SystemFailures {
  const result = SystemFailures.of(structure, toFailureMetrics(down, failuresPerHour));
  if (!result.ok) throw new Error("The structure function is too large");
  return result.value;
}

describe("SystemFailures", () => {
  it("counts a shared zone once, so replicas in one zone are never more available than the zone", () => {
    // Components 0 and 1 are zones with availability 0.99. Components 2 and 3 are replicas with availability 0.9.
    const down = [0.01, 0.01, 0.1, 0.1];
    const sameZone = failuresOf(any(all(leaf(2), leaf(0)), all(leaf(3), leaf(0))), down);
    const separateZones = failuresOf(any(all(leaf(2), leaf(0)), all(leaf(3), leaf(1))), down);
    expect(sameZone.unavailability).toBeCloseTo(1 - 0.99 * 0.99, 12);
    expect(separateZones.unavailability).toBeCloseTo((1 - 0.891) ** 2, 12);
    expect([...sameZone.mostProbableCutSets()].find(({ components }) => components.length === 1)?.components).toEqual([
      0,
    ]);
    expect(separateZones.cutSetCount()).toBe(4);
    const [first] = separateZones.mostProbableCutSets();
    expect([...(first?.components ?? [])].sort()).toEqual([2, 3]);
  });

  it("computes the mean outage duration as downtime divided by the number of outages", () => {
    // In series, the failure rates add and an outage lasts about one repair time.
    const series = failuresOf(all(leaf(0), leaf(1)), [0.01, 0.01], 0.0099);
    expect(series.failuresPerHour).toBeCloseTo(2 * 0.99 * 0.0099, 12);
    expect(series.meanOutageHours).toBeCloseTo((1 - 0.99 ** 2) / (2 * 0.99 * 0.0099), 12);
    // In parallel, either repair ends the outage, which halves its duration.
    const pair = failuresOf(any(leaf(0), leaf(1)), [0.01, 0.01], 0.0099);
    expect(pair.meanOutageHours).toBeCloseTo(0.01 / 0.0099 / 2, 12);
  });

  it("handles series of 10,000 components, flat, nested, or in parallel", () => {
    const length = 10_000;
    const inSeries = all(...leaves(length));
    let nested: StructureFunction = all();
    for (let index = length - 1; index >= 0; index--) nested = all(leaf(length + index), nested);
    const seriesUnavailability = 1 - (1 - 1e-6) ** length;
    const down = repeatValue(2 * length, 1e-6);
    expect(failuresOf(inSeries, down).unavailability).toBeCloseTo(seriesUnavailability, 10);
    expect(failuresOf(nested, down).unavailability).toBeCloseTo(seriesUnavailability, 10);
    const either = failuresOf(any(inSeries, nested), down);
    expect(either.unavailability).toBeCloseTo(seriesUnavailability ** 2, 10);
    expect(either.cutSetCount()).toBe(length ** 2);
    expect(either.size).toBe(2 * length);
    expect(failuresOf(inSeries, down).cutSetCount()).toBe(length);
  });

  it("handles systems that are always down or always up", () => {
    const alwaysDown = failuresOf(any(), []);
    expect(alwaysDown.unavailability).toBe(1);
    expect(alwaysDown.meanOutageHours).toBeNull();
    expect([...alwaysDown.mostProbableCutSets()]).toEqual([{ components: [], probability: 1 }]);
    const alwaysUp = failuresOf(all(), []);
    expect(alwaysUp.unavailability).toBe(0);
    expect(alwaysUp.cutSetCount()).toBe(0);
  });

  it("returns bounds that contain the exact unavailability if the node limit is exceeded", () => {
    const random = [3, 8, 1, 9, 4, 7, 2, 6, 5, 0, 11, 10];
    const pairs = random.map((second, first) => all(leaf(first), leaf(12 + second)));
    const system: StructureFunction = { op: "at-least", needed: 10, of: [...pairs, ...leaves(4)] };
    const down = repeatValue(24, 0.003);
    const exact = failuresOf(system, down).unavailability;
    const limited = SystemFailures.of(system, toFailureMetrics(down), { maxNodes: 50 });
    expect(limited.ok).toBe(false);
    if (limited.ok) return;
    const { low, high } = limited.problem.unavailability;
    expect(low).toBeLessThanOrEqual(exact);
    expect(high).toBeGreaterThanOrEqual(exact);
    expect(high).toBeLessThan(0.1);
  });

  it("throws if a component has no failure metrics", () => {
    expect(() => SystemFailures.of(leaf(3), toFailureMetrics([0, 0]))).toThrow("component 3");
  });
});
