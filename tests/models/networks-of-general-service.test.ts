import { describe, expect, it } from "vitest";
import { prepareModel } from "#src/core/engine/solve/prepare-model.ts";
import { solveModel } from "#src/core/engine/solve/solve-model.ts";
import { networkCases } from "./network-cases.ts";
import { simulateModel } from "./simulate-model.ts";
import simulated from "./tables/networks-simulated.json" with { type: "json" };

describe("networks with general service times", () => {
  it("has lower mean and max error against simulation than assuming Poisson flows", () => {
    const errors = { shaped: [] as number[], poisson: [] as number[] };
    for (const { name, group, model } of networkCases()) {
      if (group !== "line" && group !== "balanced" && group !== "held") continue;
      const ready = prepareModel(model);
      const simulatedMs = simulated.rows.find((row) => row.name === name)?.journeys[0]?.meanMs ?? Number.NaN;
      if (!ready.ok) throw new Error(name);
      const relativeError = (prepared: typeof ready.value): number =>
        Math.abs(
          (solveModel(prepared, 1, { details: false }).journeys[0]?.distribution?.meanMs ?? Number.NaN) / simulatedMs -
            1,
        );
      errors.shaped.push(relativeError(ready.value));
      errors.poisson.push(relativeError({ ...ready.value, changesVariability: false }));
    }
    const mean = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0) / values.length;
    expect(mean(errors.shaped)).toBeLessThan(0.6 * mean(errors.poisson));
    expect(Math.max(...errors.shaped)).toBeLessThan(0.75 * Math.max(...errors.poisson));
  });

  it("reproduces three rows of the reference table in a short simulation", () => {
    for (const name of [
      "4/8/2 servers, Erlang-4, ρ = 0.6",
      "20 users, 4 workers, one database, c² = 1",
      "random over 4 services (constant), one database, ρ = 0.6",
    ]) {
      const found = networkCases().find((candidate) => candidate.name === name);
      const row = simulated.rows.find((candidate) => candidate.name === name);
      if (found === undefined || row === undefined) throw new Error(`Missing network case: ${name}`);
      const run = simulateModel(found.model, { seed: 7, requests: 40_000, warmup: 4000 });
      const [measured] = run.journeys;
      expect(Math.abs((measured?.meanMs ?? Number.NaN) / (row.journeys[0]?.meanMs ?? 1) - 1)).toBeLessThan(0.04);
    }
  });
});
