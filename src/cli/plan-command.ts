import { catalog } from "#library/catalog.ts";
import { computeInstancePlan } from "#src/analysis/planning/instances/plan-instances.ts";
import { planScaling } from "#src/analysis/planning/scaling/plan-scaling.ts";
import { unwrapOrThrow } from "#src/api/design-error.ts";
import { planJson, scalingStepsJson } from "#src/api/json/plan-json.ts";
import { formatPlanSummary, isPlanMet } from "#src/api/plan-summary.ts";
import { formatScalingSummary, isScalingPlanMet } from "#src/api/scaling-summary.ts";
import type { Design } from "#src/core/design/document.ts";
import { exitCodeFor, InvalidInputError } from "./cli-errors.ts";
import type { ImportFlags } from "./import-options.ts";
import { withProgress } from "./progress.ts";
import { withDesign } from "./read-design.ts";
import { formatJson, type OutputFlags, type Print, textWidth } from "./standard-streams.ts";

interface PlanCommandOptions extends ImportFlags, OutputFlags {
  readonly load: number;
  readonly headroom: number;
  readonly steps?: boolean;
  readonly reduce?: boolean;
}

/**
 * Prints the minimum instance counts for a design, or its scaling plan. Returns exit code 1 if `check` is set and the
 * plan misses a goal.
 */
export async function plan(file: string, options: PlanCommandOptions, print: Print): Promise<number> {
  return withDesign(file, options, (design) => exitCodeFor(!printPlan(design, options, print) && options.check));
}

/** Returns true if the plan meets its goals. */
function printPlan(design: Design, options: PlanCommandOptions, print: Print): boolean {
  const { load, headroom } = options;
  const planInstances = () =>
    unwrapOrThrow(
      computeInstancePlan(design, catalog, {
        load,
        headroom,
        mayReduce: options.reduce === true,
      }),
    );
  if (options.steps !== true) {
    const instancePlan = planInstances();
    print(options.json ? formatJson(planJson(instancePlan)) : formatPlanSummary(design, instancePlan));
    return isPlanMet(instancePlan);
  }
  if (load < 1) throw new InvalidInputError([`--load is ${load}; expected at least 1 with --steps`]);
  const scalingPlan = unwrapOrThrow(withProgress("Plan trials", planScaling(design, catalog, { load, headroom })));
  print(
    options.json
      ? formatJson({ ...planJson(planInstances()), ...scalingStepsJson(scalingPlan) })
      : formatScalingSummary(design, scalingPlan, { width: textWidth(), today: new Date() }),
  );
  return isScalingPlanMet(scalingPlan);
}
