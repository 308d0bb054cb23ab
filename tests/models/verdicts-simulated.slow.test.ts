import * as fc from "fast-check";
import { expect, it } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { prepareAnalysis, reportAt } from "#src/analysis/compile/analyze.ts";
import { simulationReport } from "#src/analysis/compile/simulation/simulation-report.ts";
import { planDesignRun } from "#src/analysis/metrics/simulation/simulate-design.ts";
import type { Design } from "#src/core/design/document.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { InteractiveRun } from "#src/core/engine/simulation/results/interactive-run.ts";
import type { SimulatedJourney } from "#src/core/results/simulation-report.ts";
import type { SolverJourney } from "#src/core/results/solver-report.ts";
import { overloadedDesign } from "./overloaded-designs.ts";

/** Long enough to reveal growing queues: a component that's 5% overloaded ends with 1 s of backlog. */
const SECONDS = 20;
const MAX_EVENTS = 400_000;

const HEALTHY = 0.9;

/**
 * Returns the tolerance for a success rate: four standard errors, plus 2% for the analysis's independence assumptions.
 * It halves the sample size, because rejections from a full queue are correlated.
 */
function tolerance(successRate: number, requests: number): number {
  return 0.02 + 4 * Math.sqrt((2 * successRate * (1 - successRate)) / requests);
}

/** Returns simulated journeys by ID, or null if the run exceeds the event budget. */
function simulated(design: Design): ReadonlyMap<string, SimulatedJourney> | null {
  const planned = planDesignRun(design, catalog, {
    ...{ load: 1, seed: 7, seconds: SECONDS, warmUpSeconds: SECONDS / 2, scenario: null, tracedRequests: 0 },
  });
  if (!planned.ok) throw new Error(JSON.stringify(planned.problem));
  const run = new InteractiveRun(planned.value.plan);
  while (!run.isAtEnd) {
    if (run.progress.events > MAX_EVENTS) return null;
    run.advance(Number.POSITIVE_INFINITY, MAX_EVENTS / 10);
  }
  const report = simulationReport(planned.value, run.result);
  return new Map(report.journeys.map((journey) => [journey.id, journey]));
}

/** Returns the journeys whose success rate or latency is worse in the simulation than the analysis claims. */
function findOptimisticJourneys(journeys: readonly SolverJourney[], measured: ReadonlyMap<string, SimulatedJourney>) {
  return journeys.flatMap(({ id, answeredRatio, availability, targets }) => {
    const found = measured.get(id);
    if (answeredRatio === 0 || found === undefined) return [];
    const claimed = answeredRatio / availability;
    const successRate = found.completedPerSecond / found.offeredPerSecond;
    // If the analysis already reports an unhealthy journey, its exact success rate doesn't matter.
    const isSuccessful =
      claimed < HEALTHY || successRate >= claimed - tolerance(claimed, found.offeredPerSecond * SECONDS);
    // If a p99 SLO is reported as met, a simulated p90 above it can't be noise.
    const isInTime = targets.every(({ met, ms }) => !met || (found.latencyMs.p90.value ?? 0) <= ms);
    return isSuccessful && isInTime ? [] : [{ id, claimed, share: successRate, p90: found.latencyMs.p90.value }];
  });
}

it("never reports a journey as healthy or an SLO as met if the simulation disagrees", async () => {
  let healthyCount = 0;
  await fc.assert(
    fc.property(overloadedDesign, (file) => {
      const read = readDesignFile(file, kindDirectory);
      if (!read.ok) throw new Error(JSON.stringify(read.problem));
      const analysis = prepareAnalysis(read.value, catalog);
      if (!analysis.ok) throw new Error(JSON.stringify(analysis.problem));
      const measured = simulated(read.value);
      if (measured === null) return;
      const { journeys } = reportAt(analysis.value, 1, { mayBePending: true });
      healthyCount += journeys.filter(({ answeredRatio }) => answeredRatio > HEALTHY).length;
      expect(findOptimisticJourneys(journeys, measured)).toEqual([]);
    }),
    { seed: 20261222, numRuns: 60 },
  );
  expect(healthyCount).toBeGreaterThan(5);
}, 120_000);
