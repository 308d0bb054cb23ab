import { sumBy } from "#src/core/util/collections.ts";
import { createKernelRunFactory } from "../compiled-kernel.ts";
import type { SimulationPlan } from "../plan.ts";
import { Replication } from "../replication.ts";
import type { ReplicationRecord } from "../replication-record.ts";
import { findCollapse } from "./find-collapse.ts";
import { FIRST_CHECK_FRACTION, isTransient, type RunPhase } from "./run-phases.ts";
import { MAX_VISITS, TooManyVisits } from "./visit-limit.ts";

interface ReplicationProgress {
  readonly replication: number;
  /** The running simulation. Null before it starts and after it finishes. */
  engine: Replication | null;
  readonly observations: number[];
  hasCollapsed: boolean;
  record: ReplicationRecord | null;
  /** After a collapse, the run repeats with the same random numbers, to measure only the time before it. */
  replay: { readonly engine: Replication; readonly fromMs: number; readonly untilMs: number } | null;
  events: number;
  timeMs: number;
  peakVisits: number;
  isMeasuring: boolean;
  isDone: boolean;
}

/** Advances replications in turns through each `RunPhase`. A replication's results don't depend on the others. */
export class Replications {
  private readonly replications: readonly ReplicationProgress[];
  private readonly plan: SimulationPlan;
  private readonly mayCollapse: boolean;
  private phase: RunPhase | null = null;
  private readonly start = createKernelRunFactory();

  constructor(plan: SimulationPlan, count: number) {
    this.plan = plan;
    this.mayCollapse = plan.model.calls.some(({ retries }) => retries > 0);
    this.replications = Array.from({ length: count }, (_, replication) => ({
      replication,
      engine: null,
      observations: [],
      hasCollapsed: false,
      record: null,
      replay: null,
      events: 0,
      timeMs: 0,
      peakVisits: 0,
      isMeasuring: false,
      isDone: false,
    }));
  }

  get events(): number {
    return sumBy(this.replications, ({ events }) => events);
  }

  get simulatedMs(): number {
    return sumBy(this.replications, ({ timeMs }) => timeMs);
  }

  /** Each replication's number of calls in progress, sampled every `observeEveryMs` since the start. Empty after a collapse. */
  get observations(): readonly (readonly number[])[] {
    return this.replications.map(({ observations, hasCollapsed }) => (hasCollapsed ? [] : observations));
  }

  /** Returns each replication's measurements. Throws if the run hasn't finished. */
  records(): readonly ReplicationRecord[] {
    return this.replications.map(({ record, replication }) => {
      if (record === null) throw new Error(`Replications: replication ${replication} hasn't finished`);
      return record;
    });
  }

  begin(phase: RunPhase): void {
    this.phase = phase;
    for (const replication of this.replications) replication.isDone = false;
  }

  /** Runs the current phase for about `maxEvents` events. Returns true if all replications have finished it. */
  advance(maxEvents: number): boolean {
    const { phase } = this;
    if (phase === null) throw new Error("Replications: call begin() before advance()");
    const end = this.events + maxEvents;
    for (;;) {
      const next = this.furthestBehind();
      if (next === null) return true;
      const remaining = end - this.events;
      if (remaining <= 0) return false;
      next.isDone = this.advanceOne(next, phase, remaining);
      if (sumBy(this.replications, ({ peakVisits }) => peakVisits) > MAX_VISITS) throw new TooManyVisits();
    }
  }

  private furthestBehind(): ReplicationProgress | null {
    let last: ReplicationProgress | null = null;
    for (const replication of this.replications) {
      if (!replication.isDone && (last === null || replication.timeMs < last.timeMs)) last = replication;
    }
    return last;
  }

  /** Only the first replication records request traces. */
  private planFor({ replication }: ReplicationProgress): SimulationPlan {
    return replication === 0 ? this.plan : { ...this.plan, tracedRequests: 0 };
  }

  private advanceOne(progress: ReplicationProgress, phase: RunPhase, maxEvents: number): boolean {
    if (progress.replay !== null) return advanceReplay(progress, maxEvents);
    progress.engine ??= new Replication(this.planFor(progress), progress.replication, this.start);
    const { engine } = progress;
    const isBeforeMeasuring = phase.measureFromMs !== null && !progress.isMeasuring;
    const target = nextStop(progress, phase);
    const hasReachedTarget = engine.advance(target, maxEvents);
    progress.events = engine.events;
    progress.timeMs = engine.timeMs;
    progress.peakVisits = Math.max(progress.peakVisits, engine.visits);
    if (!hasReachedTarget) return false;
    if (phase.observeEveryMs > 0) {
      progress.observations.push(engine.visits);
      if (target < phase.untilMs) return false;
      progress.hasCollapsed = this.mayCollapse && findCollapse(this.plan, engine.timeSeries()) !== null;
      return true;
    }
    if (isBeforeMeasuring) {
      engine.startMeasuring();
      progress.isMeasuring = true;
      return false;
    }
    return !phase.isLast || this.finish(progress, engine.record());
  }

  /** Returns false if the run must be replayed first. */
  private finish(progress: ReplicationProgress, record: ReplicationRecord): boolean {
    const { plan } = this;
    const collapse = findCollapse(plan, record);
    progress.engine = null;
    progress.record = collapse === null ? record : { ...record, collapse };
    // A scenario has no steady state, and its metrics must show what the faults did.
    if (collapse === null || isTransient(plan)) return true;
    // A detected warm-up scales with the length of the run, which the collapse has cut short.
    const fromMs = Math.min(
      record.warmUpMs,
      plan.warmUpMs === "found" ? collapse.atMs * FIRST_CHECK_FRACTION : Number.POSITIVE_INFINITY,
    );
    progress.record = { ...progress.record, beforeCollapse: null };
    if (fromMs >= collapse.atMs) return true;
    const engine = new Replication({ ...plan, tracedRequests: 0 }, progress.replication, this.start);
    progress.replay = { engine, fromMs, untilMs: collapse.atMs };
    progress.isMeasuring = false;
    return false;
  }
}

function advanceReplay(progress: ReplicationProgress, maxEvents: number): boolean {
  const { replay, record, isMeasuring } = progress;
  if (replay === null || record === null) return true;
  const { engine, fromMs, untilMs } = replay;
  const hasReachedTarget = engine.advance(isMeasuring ? untilMs : fromMs, maxEvents);
  progress.events = record.events + engine.events;
  if (!hasReachedTarget) return false;
  if (isMeasuring) {
    progress.record = { ...record, beforeCollapse: engine.record() };
    progress.replay = null;
  } else {
    engine.startMeasuring();
    progress.isMeasuring = true;
  }
  return isMeasuring;
}

/** Returns the next time to pause: to take a sample, to start measuring, or to end the phase. */
function nextStop(
  { observations, isMeasuring }: ReplicationProgress,
  { measureFromMs, untilMs, observeEveryMs }: RunPhase,
): number {
  if (observeEveryMs > 0) return Math.min(untilMs, (observations.length + 1) * observeEveryMs);
  return measureFromMs === null || isMeasuring ? untilMs : measureFromMs;
}
