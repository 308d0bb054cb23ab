import { catalog } from "#library/catalog.ts";
import { computeInstancePlan } from "#src/analysis/planning/instances/plan-instances.ts";
import { describeStep } from "#src/analysis/planning/scaling/describe-step.ts";
import { planScaling } from "#src/analysis/planning/scaling/plan-scaling.ts";
import type { ScalingPlan } from "#src/analysis/planning/scaling/scaling-plan.ts";
import { throwInvalidValue, unwrapOrThrow } from "#src/api/design-error.ts";
import { formatPlanSummary, isPlanMet } from "#src/api/plan-summary.ts";
import { printDesign } from "#src/api/print-design.ts";
import { checkScalingLoad, formatScalingSummary, isScalingPlanMet } from "#src/api/scaling-summary.ts";
import type { Design } from "#src/core/design/document.ts";
import { analyticModelNote } from "./format-responses.ts";
import { runCancelable, type ToolArguments, type ToolContext, type ToolResponse } from "./tool.ts";

export async function planDesign(design: Design, args: ToolArguments, context: ToolContext): Promise<ToolResponse> {
  if (args.steps === true || args.step !== undefined) {
    checkScalingLoad(args);
    const planned = await runCancelable(planScaling(design, catalog, args), args, context);
    return formatScalingResponse(design, unwrapOrThrow(planned), args.step);
  }
  const plan = unwrapOrThrow(computeInstancePlan(design, catalog, args));
  return {
    lines: [analyticModelNote, formatPlanSummary(design, plan)],
    data: {
      passed: isPlanMet(plan),
      load: plan.load,
      monthlyCost: plan.after.monthlyCost,
      changes: plan.changes.map(({ node, from, to, settings }) => ({ node, from, to, ...(settings && { settings }) })),
      ...(plan.unitChanges.length > 0 && { unitChanges: plan.unitChanges }),
    },
  };
}

function formatScalingResponse(design: Design, plan: ScalingPlan, stepNumber: number | undefined): ToolResponse {
  const chosen =
    stepNumber === undefined
      ? undefined
      : (plan.steps[stepNumber - 1] ??
        throwInvalidValue("step", `is ${stepNumber}`, `a step number from 1 to ${plan.steps.length}`));
  const steps = plan.steps.map((step) => {
    const { title, bottleneck } = describeStep(step, plan);
    return { fromLoad: step.fromLoad, toLoad: step.toLoad, bottleneck, change: title, monthlyCost: step.monthlyCost };
  });
  const hint =
    chosen === undefined
      ? 'To get a step\'s design file, pass its number in "step".'
      : `The design of step ${stepNumber} has today's traffic, so analyze it with "load": ${chosen.toLoad}.`;
  const lines = [formatScalingSummary(design, plan), "", hint, analyticModelNote];
  const monthlyCost = steps.at(-1)?.monthlyCost ?? null;
  const data = { passed: isScalingPlanMet(plan), load: plan.load, monthlyCost, steps };
  const attachment = chosen && printDesign(chosen.design);
  return attachment ? { lines, data: { ...data, design: JSON.parse(attachment) }, attachment } : { lines, data };
}
