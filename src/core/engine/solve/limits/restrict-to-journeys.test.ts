import { expect, test } from "vitest";
import { beginDisplayedSolve, withDisplayedSolve } from "#src/core/engine/latency/solver-cache.ts";
import { ModelBuilder } from "#tests/support/engine/build-model.ts";
import { findMaxLoadWithinSlos } from "#tests/support/engine/max-load.ts";
import { prepareModel } from "../prepare-model.ts";
import { solveJourneys } from "../solve-model.ts";
import { restrictToJourneys } from "./restrict-to-journeys.ts";

/**
 * Journeys 0 and 1 share an M/M/1 station that serves 100 req/s. Every other journey has its own service and database.
 */
function buildModel(others: number, sharedMs = 10) {
  const builder = new ModelBuilder();
  const shared = builder.server("shared", { serviceMs: sharedMs });
  builder.journey(10, builder.routine("first", builder.call(shared)), [{ percentile: 99, ms: 100 }]);
  builder.journey(30, builder.routine("second", builder.call(shared)));
  for (let other = 0; other < others; other++) {
    const databaseCall = builder.call(builder.server(`store ${other}`, { serviceMs: 2 }));
    builder.journey(1 + other, builder.server(`own ${other}`, { serviceMs: 1 }, databaseCall), [
      { percentile: 99, ms: 100 },
    ]);
  }
  const prepared = prepareModel(builder.build());
  if (!prepared.ok) throw new Error("unbounded");
  return prepared.value;
}

test("restrictToJourneys keeps only the journeys that share a component with the given one", () => {
  const restricted = restrictToJourneys(buildModel(3), [0]);
  expect(restricted.nonBlockingStations).toEqual([0]);
  expect(solveJourneys(restricted, 1)(0).distribution?.meanMs).toBeCloseTo(1000 / (100 - 40), 9);
});

test("findMaxLoadWithinSlos includes traffic from journeys that have no SLO", () => {
  // For one server with service rate μ and arrival rate λ (M/M/1), p99 latency is ln 100 / (μ − λ).
  expect(findMaxLoadWithinSlos(buildModel(3))).toBeCloseTo((100 - Math.log(100) / 0.1) / 40, 3);
});

test("a journey that an edit doesn't affect keeps its cached distribution, even after many background solves", () => {
  const solveDisplayed = (sharedMs: number) => {
    beginDisplayedSolve();
    return withDisplayedSolve(() => solveJourneys(buildModel(100, sharedMs), 1));
  };
  const before = solveDisplayed(10);
  const searched = buildModel(100);
  for (let step = 1; step < 50; step++) solveJourneys(searched, Math.sqrt(step / 53));
  const after = solveDisplayed(11);
  expect(after(0).distribution?.meanMs).toBeCloseTo(1000 / (1000 / 11 - 40), 9);
  expect(after(7).distribution).toBe(before(7).distribution);
});
