import { describe, expect, it } from "vitest";
import { networkCases } from "./network-cases.ts";
import { simulateModel } from "./simulate-model.ts";
import simulated from "./tables/networks-simulated.json" with { type: "json" };

describe("networks with general service times", () => {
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
