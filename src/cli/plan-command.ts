import { catalog } from "#library/catalog.ts";
import { formatPlanSummary } from "#src/api/plan-summary.ts";
import { planFormat } from "#src/api/results.ts";
import { computeInstancePlan } from "#src/core/planning/instances/plan-instances.ts";
import { exitCodes, formatErrorLine, InvalidInputError } from "./cli-errors.ts";
import type { ImportFlags } from "./import-options.ts";
import { readDesign } from "./read-design.ts";

export interface PlanCommandOptions extends ImportFlags {
  readonly load: number;
  readonly headroom: number;
  readonly reduce?: boolean;
  readonly check?: boolean;
  readonly json?: boolean;
}

/**
 * Prints the minimum instance counts for a design. Returns exit code 1 if `check` is set and the plan misses a goal.
 */
export function plan(file: string, options: PlanCommandOptions, print: (text: string) => void): number {
  const design = readDesign(file, options);
  const { load, headroom } = options;
  const outcome = computeInstancePlan(design, catalog, { load, headroom, mayReduce: options.reduce === true });
  if (!outcome.ok) throw new InvalidInputError(outcome.problem.map((problem) => formatErrorLine(file, problem)));
  const instancePlan = outcome.value;
  print(
    options.json === true
      ? JSON.stringify({ ...planFormat, ...instancePlan }, null, 2)
      : formatPlanSummary(design, instancePlan),
  );
  const isMet = instancePlan.stuck.length === 0 && instancePlan.after.verdict.passed;
  return options.check === true && !isMet ? exitCodes.targetMissed : exitCodes.done;
}
