import { catalog } from "#library/catalog.ts";
import { defaultRunSeconds } from "#src/analysis/metrics/simulation/default-run-length.ts";
import { defaultReplications, maxSimulationEvents } from "#src/analysis/metrics/simulation/run-defaults.ts";
import {
  type DesignRunReport,
  planDesignRun,
  reportDesignRun,
} from "#src/analysis/metrics/simulation/simulate-design.ts";
import type { Design, Scenario } from "#src/core/design/document.ts";
import { SimulationRun } from "#src/core/engine/simulation/results/simulation-run.ts";
import { MAX_VISITS, TooManyVisits } from "#src/core/engine/simulation/results/visit-limit.ts";
import { formatNumber } from "#src/core/util/format.ts";
import { throwInvalidValue, unwrapOrThrow } from "./design-error.ts";
import { findValidScenario } from "./prepare.ts";
import type { SimulateOptions } from "./types.ts";

/**
 * The simulation runs in slices of this many events. A fixed size makes the event limit check between slices
 * deterministic.
 */
const SLICE_EVENTS = 100_000;

export const runSizeFlags = "--seconds, --replications, or --load";

/** Simulates a design. Yields to the event loop between slices so that an abort signal takes effect promptly. */
export async function simulateDesign(
  design: Design,
  options: SimulateOptions,
  onProgress?: (done: number, events: number) => void,
): Promise<DesignRunReport> {
  const { load = 1, seed = 1, scenario = null, warmup, replications = defaultReplications, signal } = options;
  signal?.throwIfAborted();
  if (scenario !== null && !isBaseline(design.scenarios.get(scenario)))
    unwrapOrThrow(findValidScenario(design, scenario));
  const runOptions = { load, seed, scenario, warmUpSeconds: warmup ?? ("found" as const) };
  const seconds = options.seconds ?? unwrapOrThrow(defaultRunSeconds(design, catalog, { ...runOptions, replications }));
  const planned = unwrapOrThrow(planDesignRun(design, catalog, { ...runOptions, seconds, tracedRequests: 0 }));
  const run = new SimulationRun(planned.plan, replications);
  while (!advance(run)) {
    const { done, events, expectedEvents } = run.progress;
    if (expectedEvents > maxSimulationEvents) {
      throwInvalidValue(
        "$",
        `simulating ${replications} runs of ${seconds} s would take about ${formatMillions(expectedEvents)} events`,
        `at most ${formatMillions(maxSimulationEvents)} (reduce ${runSizeFlags})`,
      );
    }
    onProgress?.(done, events);
    await new Promise((resolve) => setImmediate(resolve));
    signal?.throwIfAborted();
  }
  return reportDesignRun(planned, run.result);
}

/** A scenario that never had effects is a healthy run to compare others with. A simulation has no check to mislead. */
function isBaseline(scenario: Scenario | undefined): boolean {
  return scenario !== undefined && !scenario.question && !scenario.effects?.length && !scenario.deletedTargets;
}

function advance(run: SimulationRun): boolean {
  try {
    return run.advance(SLICE_EVENTS);
  } catch (error) {
    if (!(error instanceof TooManyVisits)) throw error;
    return throwInvalidValue(
      "$",
      `the simulation would keep more than ${formatMillions(MAX_VISITS)} calls in progress or queued`,
      `fewer users, or lower ${runSizeFlags} (what-if computes a spike or failure of any length)`,
    );
  }
}

export function formatMillions(events: number): string {
  return `${formatNumber(events / 1e6, { digits: 2 })} million`;
}
