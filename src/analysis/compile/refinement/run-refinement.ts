import { createKernelRunFactory } from "#src/core/engine/simulation/compiled-kernel.ts";
import { meanInterval } from "#src/core/engine/simulation/confidence-interval.ts";
import type { SimulationPlan } from "#src/core/engine/simulation/plan.ts";
import { Replication } from "#src/core/engine/simulation/replication.ts";
import type { ReplicationRecord } from "#src/core/engine/simulation/replication-record.ts";
import { findCollapse } from "#src/core/engine/simulation/results/find-collapse.ts";
import { PooledRecords } from "#src/core/engine/simulation/results/pooled-records.ts";
import type { RefinementPlan } from "./plan-refinement.ts";

const RUNS = 12;
/** The budget for one run. All runs together take about a second of CPU time. */
const EVENTS_PER_RUN = 700_000;
/** The events between two chances to cancel, which take a few milliseconds. */
const EVENTS_PER_SLICE = 40_000;
const MIN_WARM_UP_EVENTS = EVENTS_PER_RUN / 64;
const MAX_WARM_UP_EVENTS = EVENTS_PER_RUN / 4;
/** Ends the search for a warm-up in a design with almost no traffic. */
const MAX_WARM_UP_MS = 1e12;
/** A shorter measurement can look precise by chance. The unit is the length of the warm-up. */
const MIN_PERIODS = 4;
/** Each checkpoint covers this many times as long as the one before. */
const GROWTH = 1.5;
/** A run stops if it has this many calls in progress, or exceeds its budget by this factor. */
const MAX_VISITS = 30_000;
const MAX_OVERRUN = 1.5;

interface Run {
  readonly engine: Replication;
  readonly startVisits: number;
  /** The checkpoints from before any collapse, oldest first. */
  records: readonly ReplicationRecord[];
  hasCollapsed: boolean;
}

/**
 * Simulates until `isPrecise` accepts the results or the event budget is spent, and yields between slices. The result
 * depends only on the plan, and covers only the time before any retry collapse. Returns null if the runs don't reach a
 * steady state within the budget.
 */
export function* runRefinement(
  planned: RefinementPlan,
  isPrecise: (pooled: PooledRecords) => boolean,
): Generator<undefined, PooledRecords | null, undefined> {
  const start = createKernelRunFactory();
  const pilot = new Replication(planned.plan, 0, start);
  for (let untilMs = planned.plan.warmUpMs; pilot.events < MIN_WARM_UP_EVENTS; untilMs *= GROWTH)
    if (untilMs > MAX_WARM_UP_MS || !(yield* advance(pilot, untilMs, MAX_WARM_UP_EVENTS))) return null;
  const warmUpMs = pilot.timeMs;
  const maxPeriods = Math.floor(EVENTS_PER_RUN / pilot.events) - 1;
  // The time series only serves to date a collapse.
  const plan: SimulationPlan = { ...planned.plan, warmUpMs, intervalMs: warmUpMs / 2 };
  const runs: Run[] = [];
  for (let index = 0; index < RUNS; index++) {
    const engine = new Replication(plan, index, start);
    if (!(yield* advance(engine, warmUpMs, EVENTS_PER_RUN))) return null;
    engine.startMeasuring();
    runs.push({ engine, startVisits: engine.visits, records: [], hasCollapsed: false });
  }
  for (let wanted = 1; ; wanted = Math.ceil(GROWTH * wanted)) {
    const periods = Math.min(wanted, maxPeriods);
    for (const run of runs.filter(({ hasCollapsed }) => !hasCollapsed)) {
      const isComplete = yield* advance(run.engine, (1 + periods) * warmUpMs, MAX_OVERRUN * EVENTS_PER_RUN);
      const record = run.engine.record();
      const collapse = findCollapse(plan, record);
      if (collapse === null && !isComplete) return null;
      run.hasCollapsed = collapse !== null;
      run.records = [...run.records, record].filter(
        ({ measuredMs }) => collapse === null || warmUpMs + measuredMs <= collapse.atMs,
      );
    }
    const records = runs.flatMap((run) => run.records.at(-1) ?? []);
    if (records.length < RUNS / 2) return null;
    const pooled = new PooledRecords(records);
    if (periods === maxPeriods || (periods >= MIN_PERIODS && isPrecise(pooled)))
      return isBacklogGrowing(runs) ? null : pooled;
  }
}

/** Returns false if the run exceeds `maxEvents` or `MAX_VISITS` before `untilMs`. */
function* advance(engine: Replication, untilMs: number, maxEvents: number): Generator<undefined, boolean, undefined> {
  for (;;) {
    const isDone = engine.advance(untilMs, EVENTS_PER_SLICE);
    yield;
    if (engine.visits > MAX_VISITS) return false;
    if (isDone) return true;
    if (engine.events >= maxEvents) return false;
  }
}

/** Whether the calls in progress have more than doubled since the warm-up, beyond chance. */
function isBacklogGrowing(runs: readonly Run[]): boolean {
  const healthy = runs.filter(({ hasCollapsed }) => !hasCollapsed);
  const growth = meanInterval(healthy.map(({ engine, startVisits }) => engine.visits - 2 * startVisits));
  return growth.kind === "interval" && growth.value > growth.halfWidth;
}
