import { usesStation } from "#src/core/engine/flow/program-walk.ts";
import { assertNever } from "#src/core/util/assert-never.ts";
import { maxOf, sum, sumBy } from "#src/core/util/collections.ts";
import { spend } from "#src/core/util/work-budget.ts";
import { calleesFirst } from "../flow/callees-first.ts";
import type { AnalysisModel, Program } from "../model/analysis-model.ts";

/** Compute cost per request handler, charged against the solver's work budget. */
const STEPS_PER_ROUTINE = 100;

/** Defines the quantity that `programSum` adds up, such as time or visits. */
interface SumRules {
  /** Returns a step's own value, excluding nested steps. A call adds its network time multiplied by `networkMs`. */
  step(step: Program): number;
  readonly networkMs: number;
  join(branches: readonly number[]): number;
  /** If true, computes the worst case. If false, computes the expected value, assuming no failures. */
  readonly isWorstCase: boolean;
}

/**
 * Returns a function that sums a quantity over a request handler's steps and synchronous callees. A call loop counts
 * once.
 */
export function programSum(model: AnalysisModel, rules: SumRules): (program: Program) => number {
  const totals = new Map<number, number>();
  const { isWorstCase } = rules;
  const oneOf = (options: readonly (readonly [number, number])[]): number =>
    isWorstCase
      ? maxOf(options, ([, value]) => value, 0)
      : sumBy(options, ([probability, value]) => probability * value);
  // Process callees first to avoid stack overflow on long call chains.
  const sumCallees = (start: number): void => {
    const routines = calleesFirst(model, start, totals);
    spend(STEPS_PER_ROUTINE * routines.length);
    for (const routine of routines) totals.set(routine, 0);
    for (const routine of routines) {
      const program = model.routines[routine]?.program;
      if (program !== undefined) totals.set(routine, totalOf(program));
    }
  };
  const sumCall = (call: number): number => {
    const { routine = -1, networkMs = 0 } = model.calls[call] ?? {};
    if (!totals.has(routine)) sumCallees(routine);
    return rules.networkMs * networkMs + (totals.get(routine) ?? 0);
  };
  const totalOf = (program: Program): number => {
    switch (program.op) {
      case "sequence":
        return sumBy(program.steps, totalOf);
      case "hold":
        return rules.step(program) + totalOf(program.body);
      case "call":
        return sumCall(program.call);
      case "parallel":
        return rules.join(program.branches.map(totalOf));
      case "choice":
        return oneOf(program.options.map(({ probability, step }) => [probability, totalOf(step)]));
      case "route":
        return oneOf(program.options.map(({ fraction, step }) => [fraction, totalOf(step)]));
      case "repeat":
        return (isWorstCase ? Math.ceil(program.meanCalls) : program.meanCalls) * totalOf(program.step);
      case "lookup":
        return oneOf([
          [program.hitRatio, sumCall(program.callOnHit) + totalOf(program.hit)],
          [1 - program.hitRatio, sumCall(program.callOnMiss) + totalOf(program.miss)],
        ]);
      case "fallback":
        return totalOf(program.attempt) + (isWorstCase ? totalOf(program.otherwise) : 0);
      case "work":
      case "delay":
      case "send":
      case "reject":
      case "limit":
        return rules.step(program);
      default:
        return assertNever(program, "sum");
    }
  };
  return totalOf;
}

/** Returns a function that counts how often one run of a request handler uses a resource, on average or at most. */
export function visitCounter(
  model: AnalysisModel,
  station: number,
  isWorstCase: boolean,
): (program: Program) => number {
  const step = (program: Program): number => Number(usesStation(program) && program.station === station);
  return programSum(model, { step, networkMs: 0, join: sum, isWorstCase });
}
