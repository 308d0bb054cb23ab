import type { SimulationPlan } from "../plan.ts";
import { Replications } from "./replications.ts";
import { RunPhases } from "./run-phases.ts";
import { buildResultFromRecords, type RunProgress, type RunResult } from "./run-result.ts";

/** Runs all replications on one thread in slices, so that the caller can show progress or cancel between slices. */
export class SimulationRun {
  private readonly phases: RunPhases;
  private readonly replications: Replications;
  private readonly count: number;

  /** @param count The number of replications, 1 or more. */
  constructor(plan: SimulationPlan, count: number) {
    this.count = count;
    this.phases = new RunPhases(plan);
    this.replications = new Replications(plan, count);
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
    const { current, minTotalMs, maxTotalMs } = this.phases;
    const timeMs = simulatedMs / this.count;
    return {
      done: current === null ? 1 : Math.min(1, timeMs / maxTotalMs),
      timeMs,
      events,
      expectedEvents: timeMs === 0 ? 0 : (events * minTotalMs) / timeMs,
    };
  }

  /** Throws if the run hasn't ended or its results fail `assertConserved`. */
  get result(): RunResult {
    const { current, warmUp } = this.phases;
    if (current !== null || warmUp === null) throw new Error("The simulation hasn't finished");
    return buildResultFromRecords(warmUp, this.replications.records());
  }
}
