import { catalog } from "#library/catalog.ts";
import { formatPlanSummary, isPlanMet } from "#src/api/plan-summary.ts";
import { planFormat } from "#src/api/results.ts";
import { formatScalingSummary, isScalingPlanMet, scalingFieldsOf } from "#src/api/scaling-summary.ts";
import type { Problem } from "#src/core/design/document.ts";
import { computeInstancePlan } from "#src/core/planning/instances/plan-instances.ts";
import { planScaling } from "#src/core/planning/scaling/plan-scaling.ts";
import type { Result } from "#src/core/util/result.ts";
import { exitCodes, formatErrorLine, InvalidInputError } from "./cli-errors.ts";
import type { ImportFlags } from "./import-options.ts";
import { withProgress } from "./progress.ts";
import { readDesign } from "./read-design.ts";
import { textWidth } from "./standard-streams.ts";

interface PlanCommandOptions extends ImportFlags {
  readonly load: number;
  readonly headroom: number;
  readonly steps?: boolean;
  readonly reduce?: boolean;
  readonly check?: boolean;
  readonly json?: boolean;
}

/**
 * Prints the minimum instance counts for a design, or its scaling plan. Returns exit code 1 if `check` is set and the
 * plan misses a goal.
 */
export async function plan(file: string, options: PlanCommandOptions, print: (text: string) => void): Promise<number> {
  const design = await readDesign(file, options);
  const { load, headroom } = options;
  const unwrap = <Value>(outcome: Result<Value, readonly Problem[]>): Value => {
    if (!outcome.ok) throw new InvalidInputError(outcome.problem.map((problem) => formatErrorLine(file, problem)));
    return outcome.value;
  };
  const planInstances = () =>
    unwrap(
      computeInstancePlan(design, catalog, {
        load,
        headroom,
        mayReduce: options.reduce === true,
      }),
    );
  const formatJson = (fields: object): string => JSON.stringify({ ...planFormat, ...fields }, null, 2);
  const exitCodeFor = (isMet: boolean) => (options.check === true && !isMet ? exitCodes.targetMissed : exitCodes.done);
  if (options.steps !== true) {
    const instancePlan = planInstances();
    print(options.json === true ? formatJson(instancePlan) : formatPlanSummary(design, instancePlan));
    return exitCodeFor(isPlanMet(instancePlan));
  }
  if (load < 1) throw new InvalidInputError([`--load is ${load}; expected at least 1 with --steps`]);
  const scalingPlan = unwrap(withProgress("Plan trials", planScaling(design, catalog, { load, headroom })));
  print(
    options.json === true
      ? formatJson({ ...planInstances(), ...scalingFieldsOf(scalingPlan) })
      : formatScalingSummary(design, scalingPlan, { width: textWidth(), today: new Date() }),
  );
  return exitCodeFor(isScalingPlanMet(scalingPlan));
}
