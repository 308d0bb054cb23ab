import type { Program } from "../model/analysis-model.ts";
import type { LatencyDistribution } from "../model/latency-distribution.ts";
import { convergenceValues, hasConverged, hasPointwiseTransform } from "./call-loop-outcomes.ts";
import type { CallOutcome } from "./call-outcome.ts";
import { closeLoop, livePlaceholders, momentPlaceholders } from "./loop-distribution.ts";
import { LoopExtrapolation } from "./loop-extrapolation.ts";
import type { Outcome } from "./outcome.ts";
import type { PreparedModel, SolveStep } from "./prepared-model.ts";
import type { StationState } from "./station-types.ts";

/**
 * A call loop that almost always repeats converges slowly, so loops get more iterations. Cycles of blocking calls
 * converge quickly or not at all.
 */
const MAX_LOOP_SWEEPS = 5000;
const MAX_SWEEPS = 200;
const noSteps: Program = { op: "sequence", steps: [] };

/** The parts of `Evaluation` that the iteration reads and updates in place. */
interface RelaxedEvaluation {
  readonly stations: readonly StationState[];
  readonly routines: (Outcome | undefined)[];
  readonly calls: (CallOutcome | undefined)[];
  readonly unconverged: (readonly number[])[];
  outcomeOf(program: Program, routine: number): Outcome;
}

/** Solves one dependency cycle iteratively. Meanwhile, calls within the loop take their latency from `placeholders`. */
export class Relaxation {
  /**
   * True while the iteration tracks only latency means and variances, which is enough for a loop of sequential steps
   * and random choices.
   */
  relaxesMoments = false;
  placeholders: Pick<ReadonlyMap<number, LatencyDistribution>, "get"> = new Map();
  private readonly prepared: PreparedModel;
  private readonly evaluation: RelaxedEvaluation;
  private readonly sweep: (step: SolveStep) => void;

  constructor(prepared: PreparedModel, evaluation: RelaxedEvaluation, sweep: (step: SolveStep) => void) {
    this.prepared = prepared;
    this.evaluation = evaluation;
    this.sweep = sweep;
  }

  /**
   * Reevaluates the cycle in place (Gauss–Seidel iteration) until its latency means, variances, and probabilities
   * converge.
   */
  relax(step: SolveStep): void {
    const { evaluation } = this;
    const members = new Set(step.routines);
    const looping = step.routines.filter((routine) => (this.prepared.loopOf[routine] ?? -1) >= 0);
    const internalCalls = this.prepared.model.calls.flatMap((call, index) =>
      members.has(call.routine) ? [index] : [],
    );
    let before: readonly number[] = [];
    let converged = false;
    // A loop that almost always repeats needs many iterations. Sequential steps and random choices are cheap enough for
    // that, but timeouts, parallel calls, and blocking calls aren't.
    const cheap = looping.length > 0 && looping.every((routine) => hasPointwiseTransform(this.prepared, routine));
    const maxSweeps = cheap ? MAX_LOOP_SWEEPS : MAX_SWEEPS;
    this.relaxesMoments = cheap;
    const extrapolation = new LoopExtrapolation(looping);
    for (let sweep = 0; sweep < maxSweeps && !converged; sweep++) {
      if (cheap && sweep > 0) extrapolation.improve(evaluation.routines);
      this.placeholders = (cheap ? livePlaceholders : momentPlaceholders)(looping, evaluation.routines);
      for (const call of internalCalls) evaluation.calls[call] = undefined;
      this.sweep(step);
      const after = convergenceValues(step, evaluation.stations, evaluation.routines, cheap);
      converged = hasConverged(after, before, cheap ? sweep : 0);
      before = after;
    }
    if (!converged) evaluation.unconverged.push(step.routines);
    this.relaxesMoments = false;
    if (cheap) this.refineLoops(step, looping, internalCalls);
    this.placeholders = new Map();
  }

  /** Replaces a loop's placeholders, which match only mean and variance, with full latency distributions. */
  private refineLoops(step: SolveStep, looping: readonly number[], internalCalls: readonly number[]): void {
    const { evaluation } = this;
    if (looping.some((routine) => (evaluation.routines[routine]?.distribution ?? null) === null)) return;
    const placeholders = momentPlaceholders(looping, evaluation.routines);
    this.placeholders = placeholders;
    for (const call of internalCalls) evaluation.calls[call] = undefined;
    const programOf = (routine: number): Program => this.prepared.model.routines[routine]?.program ?? noSteps;
    const outcomes = new Map(looping.map((routine) => [routine, evaluation.outcomeOf(programOf(routine), routine)]));
    for (const [routine, outcome] of closeLoop(placeholders, outcomes)) evaluation.routines[routine] = outcome;
    this.placeholders = new Map();
    for (const call of internalCalls) evaluation.calls[call] = undefined;
    for (const routine of step.routines) {
      // Reevaluate calls inside the loop so that external callers get the full distributions.
      const outcome = evaluation.outcomeOf(programOf(routine), routine);
      if (!outcomes.has(routine)) evaluation.routines[routine] = outcome;
    }
  }
}
