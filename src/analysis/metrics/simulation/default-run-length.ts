import type { Catalog } from "#src/analysis/compile/resolve/resolved-design.ts";
import type { Design, Problem } from "#src/core/design/document.ts";
import { forEachStep } from "#src/core/engine/flow/program-walk.ts";
import type { AnalysisModel } from "#src/core/engine/model/analysis-model.ts";
import { InteractiveRun } from "#src/core/engine/simulation/results/interactive-run.ts";
import { isTransient } from "#src/core/engine/simulation/results/run-phases.ts";
import { maxOf } from "#src/core/util/collections.ts";
import { type Result, succeed } from "#src/core/util/result.ts";
import { defaultEventBudget, defaultSimulatedSeconds, secondsAfterChange } from "./run-defaults.ts";
import { type DesignRunOptions, planDesignRun } from "./simulate-design.ts";

/** A higher limit on simulated events, for designs whose slow components would otherwise get too few samples. */
const EXTENDED_EVENT_BUDGET = 12_000_000;
/** If the budget allows, a run lasts at least this multiple of the slowest step's mean time. */
const MIN_STEP_MULTIPLE = 20;

/** The size of the pilot run that estimates the number of events per simulated second. */
const PILOT_EVENTS = 50_000;
const ROUND_STEPS = [5, 2, 1];

/**
 * Returns the default measurement time: 300 s, or the largest round number of seconds that fits in
 * `defaultEventBudget`. A pilot run estimates the event rate, so a design always gets the same length. A scenario runs
 * until 60 s after its last change.
 */
export function defaultRunSeconds(
  design: Design,
  catalog: Catalog,
  options: Omit<DesignRunOptions, "seconds"> & { readonly replications: number },
): Result<number, readonly Problem[]> {
  const planned = planDesignRun(design, catalog, { ...options, seconds: defaultSimulatedSeconds, tracedRequests: 0 });
  if (!planned.ok) return planned;
  const { plan } = planned.value;
  const lastChangeMs = maxOf(plan.timeline, ({ startMs, endMs }) => endMs ?? startMs, 0);
  if (isTransient(plan)) return succeed(secondsAfterChange + Math.ceil(lastChangeMs / 1000));
  const pilot = new InteractiveRun(plan);
  pilot.advance(Number.POSITIVE_INFINITY, PILOT_EVENTS);
  const { events, timeMs } = pilot.progress;
  if (events === 0) return succeed(defaultSimulatedSeconds);
  const secondsForEvents = (eventBudget: number): number =>
    (eventBudget * timeMs) / (events * options.replications) / 1000;
  const minSeconds = Math.min(
    (MIN_STEP_MULTIPLE * longestStepMs(plan.model)) / 1000,
    secondsForEvents(EXTENDED_EVENT_BUDGET),
  );
  const affordable = Math.max(secondsForEvents(defaultEventBudget), minSeconds);
  return succeed(affordable >= defaultSimulatedSeconds ? defaultSimulatedSeconds : roundDown(affordable));
}

function longestStepMs({ routines }: AnalysisModel): number {
  let longest = 0;
  for (const { program } of routines) {
    forEachStep(program, (step) => {
      if (step.op === "work") longest = Math.max(longest, step.demand.meanMs);
      else if (step.op === "delay") longest = Math.max(longest, step.time.meanMs);
    });
  }
  return longest;
}

/** Rounds down to the nearest value in the series 0.5, 1, 2, 5, 10, and so on. */
function roundDown(seconds: number): number {
  let unit = 100;
  for (;;) {
    for (const step of ROUND_STEPS) if (step * unit <= seconds) return step * unit;
    if (unit < 1e-3) return unit;
    unit /= 10;
  }
}
