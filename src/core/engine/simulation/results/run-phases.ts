import type { SimulationPlan } from "../plan.ts";
import { findCommonWarmUp } from "../warm-up.ts";

/**
 * A warm-up or measurement stage. All replications finish it before any starts the next. Times are in ms from time 0.
 */
export interface RunPhase {
  /** The start of the measurement period, or null if it isn't known yet. */
  readonly measureFromMs: number | null;
  readonly untilMs: number;
  readonly isLast: boolean;
  /** How often to sample the number of calls in progress, to detect the end of the warm-up. 0 disables sampling. */
  readonly observeEveryMs: number;
}

/** The warm-up period and the method that determined it. */
export type WarmUpOutcome =
  | { readonly how: "stated"; readonly warmUpMs: number }
  /** A scenario with no steady state, such as an outage, is measured from the start of the run. */
  | { readonly how: "none"; readonly warmUpMs: 0 }
  /** The run was stable from `cutMs` on. Measurement starts later, at the check that detected this (`warmUpMs`). */
  | { readonly how: "found"; readonly warmUpMs: number; readonly cutMs: number }
  | { readonly how: "not-settled"; readonly warmUpMs: number };

/** The number of samples that warm-up detection takes per `durationMs`. */
const OBSERVATIONS = 512;
/** The first warm-up check runs after this fraction of `durationMs`. Each later check doubles the elapsed time. */
export const FIRST_CHECK_FRACTION = 1 / 8;

/** The plan fields that determine a run's phases. */
type RunSchedule = Pick<SimulationPlan, "durationMs" | "warmUpMs" | "timeline">;

/**
 * Determines the warm-up and measurement phases of a run. A fixed warm-up needs only one phase. Otherwise, the run
 * pauses at growing intervals to test whether the number of calls and queued messages in progress, averaged over the
 * replications, has stabilized (the MSER-5 test). Measurement starts then, or after `durationMs` at the latest.
 * Scenarios with no steady state have no warm-up.
 */
export class RunPhases {
  private phase: RunPhase | null;
  private readonly durationMs: number;
  private warmUpOutcome: WarmUpOutcome | null;

  constructor(schedule: RunSchedule) {
    const { durationMs, warmUpMs } = schedule;
    this.durationMs = durationMs;
    if (warmUpMs !== "found" || isTransient(schedule)) {
      this.warmUpOutcome = warmUpMs === "found" ? { how: "none", warmUpMs: 0 } : { how: "stated", warmUpMs };
      this.phase = this.measurementPhase(this.warmUpOutcome.warmUpMs);
    } else {
      this.warmUpOutcome = null;
      this.phase = this.warmUpPhase(durationMs * FIRST_CHECK_FRACTION);
    }
  }

  /** The phase to run next, or null if the run has ended. */
  get current(): RunPhase | null {
    return this.phase;
  }

  /** Null until the end of the warm-up is determined. */
  get warmUp(): WarmUpOutcome | null {
    return this.warmUpOutcome;
  }

  /** An upper bound on the total simulated time. */
  get maxTotalMs(): number {
    return (this.warmUpOutcome?.warmUpMs ?? this.durationMs) + this.durationMs;
  }

  /** The total simulated time if the next check detects the end of the warm-up. */
  get minTotalMs(): number {
    return (this.warmUpOutcome?.warmUpMs ?? this.phase?.untilMs ?? 0) + this.durationMs;
  }

  /**
   * Advances to the next phase after all replications have finished the current one.
   * @param observations Each replication's observations since the start, in replication order. Empty for a
   * replication that has collapsed.
   */
  completePhase(observations: readonly ArrayLike<number>[]): void {
    const { phase } = this;
    if (phase === null) throw new Error("RunPhases: the run has already ended");
    if (phase.isLast) {
      this.phase = null;
      return;
    }
    const { untilMs, observeEveryMs } = phase;
    const healthy = observations.filter(({ length }) => length > 0);
    const warmUp = findCommonWarmUp(healthy);
    // If most runs have collapsed, the rest are about to.
    if (warmUp.kind === "settled" && 2 * healthy.length >= observations.length) {
      this.warmUpOutcome = { how: "found", warmUpMs: untilMs, cutMs: warmUp.discardedObservations * observeEveryMs };
    } else if (untilMs >= this.durationMs || healthy.length === 0) {
      this.warmUpOutcome = { how: "not-settled", warmUpMs: untilMs };
    }
    this.phase = this.warmUpOutcome === null ? this.warmUpPhase(untilMs * 2) : this.measurementPhase(untilMs);
  }

  private warmUpPhase(untilMs: number): RunPhase {
    return { measureFromMs: null, untilMs, isLast: false, observeEveryMs: this.durationMs / OBSERVATIONS };
  }

  private measurementPhase(measureFromMs: number): RunPhase {
    return { measureFromMs, untilMs: measureFromMs + this.durationMs, isLast: true, observeEveryMs: 0 };
  }
}

/**
 * Returns true if the timeline changes the system during the run, so there is no steady state. A cache flush counts.
 */
export function isTransient({ timeline }: Pick<RunSchedule, "timeline">): boolean {
  return timeline.some(({ type, startMs, endMs }) => startMs > 0 || endMs !== null || type === "cold");
}
