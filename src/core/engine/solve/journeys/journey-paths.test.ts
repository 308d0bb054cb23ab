import { describe, expect, it } from "vitest";
import type { Program } from "#src/core/engine/model/analysis-model.ts";
import { ModelBuilder, parallel, repeated, sequence, work } from "#tests/support/engine/build-model.ts";
import { prepareModel } from "../prepare-model.ts";
import { solveModel } from "../solve-model.ts";

/**
 * Solves a chain in which each service also calls a side service with the given probability, in sequence or in
 * parallel.
 */
function journeyOf(levels: number, probability: number, isParallel: boolean) {
  const builder = new ModelBuilder();
  let next: Program | null = null;
  for (let level = levels; level >= 1; level--) {
    const side = builder.call(builder.server(`side-${level}`, { serviceMs: 2, servers: 2 }), { networkMs: 0.5 });
    const station = builder.station(`level-${level}`, { serviceMs: 3, servers: 2 });
    const calls: Program[] = [repeated(probability, side), ...(next === null ? [] : [next])];
    const after: Program = isParallel ? parallel(null, ...calls) : sequence(...calls);
    next = builder.call(builder.routine(`level-${level}`, sequence(work(station, 3), after)), { networkMs: 0.5 });
  }
  builder.journey(100, builder.routine("client", next ?? sequence()));
  const prepared = prepareModel(builder.build());
  if (!prepared.ok) throw new Error("unbounded");
  const journey = solveModel(prepared.value, 1).journeys[0];
  if (journey === undefined) throw new Error("Expected a solved journey");
  return journey;
}

describe("journey paths", () => {
  it("are all listed with their fractions and means if there are at most 16", () => {
    const { paths, distribution } = journeyOf(4, 0.3, false);
    expect(paths.length).toBe(16);
    expect(paths.some(({ isRest }) => isRest)).toBe(false);
    expect(paths[0]?.fraction).toBeCloseTo(0.7 ** 4, 12);
    expect(paths.reduce((sum, { fraction }) => sum + fraction, 0)).toBeCloseTo(1, 12);
    expect(paths.reduce((sum, path) => sum + path.fraction * (path.distribution?.meanMs ?? Number.NaN), 0)).toBeCloseTo(
      distribution?.meanMs ?? Number.NaN,
      9,
    );
  });

  it("beyond the 15 most frequent are merged into one remainder", () => {
    const { paths, distribution } = journeyOf(12, 0.1, false);
    expect(paths.length).toBe(16);
    expect(paths.map(({ isRest }) => isRest)).toEqual([...new Array(15).fill(false), true]);
    const fractions = paths.map(({ fraction }) => Number(fraction.toFixed(12)));
    // The first path makes no side call, the next 12 make one each, and the rest make two.
    expect(fractions[0]).toBeCloseTo(0.9 ** 12, 12);
    for (const value of fractions.slice(1, 13)) expect(value).toBeCloseTo(0.1 * 0.9 ** 11, 12);
    for (const value of fractions.slice(13, 15)) expect(value).toBeCloseTo(0.01 * 0.9 ** 10, 12);
    expect(paths.reduce((sum, { fraction }) => sum + fraction, 0)).toBeCloseTo(1, 12);
    const mean = paths.reduce((sum, path) => sum + path.fraction * (path.distribution?.meanMs ?? Number.NaN), 0);
    expect(mean).toBeCloseTo(distribution?.meanMs ?? Number.NaN, 8);
  });

  it("sum to 100% for a 200-level sequential chain and a 9-level parallel one", () => {
    for (const isParallel of [false, true]) {
      const { paths } = journeyOf(isParallel ? 9 : 200, 0.3, isParallel);
      expect(paths.length).toBeLessThanOrEqual(16);
      expect(paths.reduce((sum, { fraction }) => sum + fraction, 0)).toBeCloseTo(1, 9);
    }
  });

  it("are still listed for a long chain that rarely branches", () => {
    const { paths, distribution } = journeyOf(100, 1e-4, false);
    expect(paths[0]?.fraction).toBeCloseTo((1 - 1e-4) ** 100, 9);
    expect(paths[0]?.nodes.length).toBe(101);
    const mean = paths.reduce((sum, path) => sum + path.fraction * (path.distribution?.meanMs ?? Number.NaN), 0);
    expect(mean / (distribution?.meanMs ?? Number.NaN)).toBeCloseTo(1, 9);
  });
});
