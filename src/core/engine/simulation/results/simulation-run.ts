import type { SimulationPlan } from "../plan.ts";
import type { ReplicationRecord } from "../replication-record.ts";
import { assertConserved } from "./conservation.ts";
import { Replications } from "./replications.ts";
import { RunPhases, type WarmUpOutcome } from "./run-phases.ts";

export interface RunProgress {
  readonly isMeasuring: boolean;
  /** The completed fraction of the maximum run length, from 0 to 1. It never decreases. */
  readonly done: number;
  /** The simulated time, averaged over the replications. */
  readonly timeMs: number;
  readonly events: number;
  /** The total event count extrapolated from progress so far, or 0 before the run has advanced. */
  readonly expectedEvents: number;
}

export interface RunResult {
  readonly warmUp: WarmUpOutcome;
  /** The measurements of each replication, in replication order. */
  readonly records: readonly ReplicationRecord[];
}

/** Runs all replications on one thread in slices, so that the caller can show progress or cancel between slices. */
export class SimulationRun {
  private readonly phases: RunPhases;
  private readonly replications: Replications;
  private readonly count: number;

  /** @param count The number of replications, 1 or more. */
  constructor(plan: SimulationPlan, count: number) {
    this.count = count;
    this.phases = new RunPhases(plan);
    this.replications = new Replications(
      plan,
      Array.from({ length: count }, (_, replication) => replication),
    );
    if (this.phases.current !== null) this.replications.begin(this.phases.current);
  }

  /** Runs about `maxEvents` events. Returns true if the run has ended and `result` is available. */
  advance(maxEvents: number): boolean {
    const end = this.replications.events + maxEvents;
    for (;;) {
      if (this.phases.current === null) return true;
      const remaining = end - this.replications.events;
      if (remaining <= 0 || !this.replications.advance(remaining)) return false;
      this.phases.completePhase(this.replications.observations);
      if (this.phases.current !== null) this.replications.begin(this.phases.current);
    }
  }

  get progress(): RunProgress {
    const { events, simulatedMs } = this.replications;
    return computeRunProgress(this.phases, this.count, events, simulatedMs);
  }

  /** Throws if the run hasn't ended or its results fail `assertConserved`. */
  get result(): RunResult {
    return buildRunResult(this.phases, this.replications.records());
  }
}

/** Computes a run's progress from totals over all replications, which can run on different threads. */
export function computeRunProgress(phases: RunPhases, count: number, events: number, simulatedMs: number): RunProgress {
  const { current } = phases;
  return {
    isMeasuring: phases.warmUp !== null && simulatedMs > count * phases.warmUp.warmUpMs,
    done: current === null ? 1 : Math.min(1, simulatedMs / (count * phases.maxTotalMs)),
    timeMs: simulatedMs / count,
    events,
    expectedEvents: simulatedMs === 0 ? 0 : (events * count * phases.minTotalMs) / simulatedMs,
  };
}

export function buildRunResult(phases: RunPhases, records: readonly ReplicationRecord[]): RunResult {
  if (phases.current !== null || phases.warmUp === null) throw new Error("The simulation hasn't finished");
  return buildResultFromRecords(phases.warmUp, records);
}

/** Throws if any replication fails `assertConserved`. */
export function buildResultFromRecords(warmUp: WarmUpOutcome, records: readonly ReplicationRecord[]): RunResult {
  for (const record of records) assertConserved(record);
  return { warmUp, records };
}
