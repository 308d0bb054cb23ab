import { describe, expect, it } from "vitest";
import { ModelBuilder } from "#tests/support/engine/build-model.ts";
import { prepareModel } from "../solve/prepare-model.ts";
import { solveModel } from "../solve/solve-model.ts";
import { roundRobinArrivalScv, roundRobinStreams } from "./round-robin-streams.ts";
import type { Traffic } from "./traffic-equations.ts";

function buildRoutedModel(policy: "round-robin" | "random", targets: number, utilization: number) {
  const builder = new ModelBuilder();
  const options = Array.from({ length: targets }, (_, index) => ({
    fraction: 1 / targets,
    step: builder.call(builder.server(`server-${index}`, { serviceMs: 10 })),
  }));
  builder.journey(targets * utilization * 100, builder.routine("balancer", { op: "route", policy, options }));
  return builder.build();
}

describe("arrivals downstream of a router", () => {
  it("are Erlang under round robin: E₂/M/1 with root σ = (2ρ/(2ρ + 1 − σ))²", () => {
    const rho = 0.8;
    let sigma = 0.5;
    for (let round = 0; round < 200; round++) sigma = ((2 * rho) / (2 * rho + 1 - sigma)) ** 2;
    const model = buildRoutedModel("round-robin", 2, rho);
    expect([...roundRobinStreams(model).values()]).toEqual([
      [{ calls: [0], fraction: 0.5 }],
      [{ calls: [1], fraction: 0.5 }],
    ]);
    const prepared = prepareModel(model);
    if (!prepared.ok) throw new Error("unbounded");
    const solution = solveModel(prepared.value, 1);
    const exactMeanMs = 10 / (1 - sigma);
    expect(Math.abs((solution.journeys[0]?.distribution?.meanMs ?? 0) / exactMeanMs - 1)).toBeLessThan(0.02);
  });

  it("are Poisson under random routing", () => {
    const prepared = prepareModel(buildRoutedModel("random", 2, 0.8));
    if (!prepared.ok) throw new Error("unbounded");
    expect(solveModel(prepared.value, 1).journeys[0]?.distribution?.meanMs).toBeCloseTo(50, 9);
  });

  it("have an SCV between Erlang and Poisson if merged with other arrivals", () => {
    const scvWith = (routedPerSecond: number) => {
      const traffic = { arrivals: Float64Array.of(10), attempts: Float64Array.of(routedPerSecond) } as Traffic;
      return roundRobinArrivalScv([{ calls: [0], fraction: 0.25 }], traffic, 0, 0.7);
    };
    expect(scvWith(10)).toBeCloseTo(0.25, 12);
    expect(scvWith(0)).toBe(1);
    const mixed = scvWith(7);
    expect(mixed).toBeGreaterThan(0.3 + 0.7 * 0.25);
    expect(mixed).toBeLessThan(1);
  });

  it("give well-defined metrics at zero load", () => {
    const prepared = prepareModel(buildRoutedModel("round-robin", 3, 0.5));
    if (!prepared.ok) throw new Error("unbounded");
    const solution = solveModel(prepared.value, 0);
    expect(solution.journeys[0]?.distribution?.meanMs).toBeCloseTo(10, 9);
    expect(solution.stations.map(({ utilization, meanWaitMs }) => [utilization, meanWaitMs])).toEqual([
      [0, 0],
      [0, 0],
      [0, 0],
    ]);
    expect(() => solveModel(prepared.value, Number.NaN)).toThrow(RangeError);
  });
});
