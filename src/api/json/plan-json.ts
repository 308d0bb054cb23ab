import type { InstancePlan, PlanMetrics } from "#src/analysis/planning/instances/instance-plan.ts";
import { describeStep, describeStop } from "#src/analysis/planning/scaling/describe-step.ts";
import type {
  Bottleneck,
  PlannedMove,
  ScalingPlan,
  SizeRange,
  ScalingStep as StepReport,
} from "#src/analysis/planning/scaling/scaling-plan.ts";
import { definedFields } from "#src/core/util/collections.ts";
import { printDesign } from "../print-design.ts";
import type { Plan, ScalingBottleneck, ScalingMove, ScalingStep, ScalingSteps } from "../types.ts";
import { verdictJson } from "./verdict-json.ts";

export function planJson(plan: InstancePlan): Plan {
  return {
    format: "plimsoll-plan",
    version: 1,
    changes: plan.changes.map(({ node, from, to, settings }) => ({ node, from, to, settings })),
    unitChanges: plan.unitChanges,
    stuck: plan.stuck.map(({ node, reason }) => ({ node, reason })),
    before: metricsJson(plan.before),
    after: metricsJson(plan.after),
  };
}

function metricsJson({ instances, maxLoad, monthlyCost, verdict }: PlanMetrics): Plan["after"] {
  return { instances, maxLoad, monthlyCost, verdict: verdictJson(verdict) };
}

export function scalingStepsJson(plan: ScalingPlan): ScalingSteps {
  const { steps, stop, notes } = plan;
  return {
    steps: steps.map((step) => stepJson(step, plan)),
    stop: stop && {
      load: stop.load,
      bottleneck: bottleneckJson(stop.bottleneck, describeStop(plan)?.bottleneck),
      reason: stop.reason,
    },
    notes,
  };
}

function stepJson(step: StepReport, plan: ScalingPlan): ScalingStep {
  const text = describeStep(step, plan);
  return {
    fromLoad: step.fromLoad,
    toLoad: step.toLoad,
    neededInDays: step.neededInDays,
    bottleneck: step.bottleneck && bottleneckJson(step.bottleneck, text.bottleneck),
    change: { type: step.change.type, title: text.title, moves: step.change.moves.map(moveJson) },
    sizes: step.sizes.map(sizeJson),
    monthlyCost: step.monthlyCost,
    p99Ms: step.p99Ms,
    ...definedFields({ slowestJourney: step.slowestJourney, checks: step.checks }),
    design: JSON.parse(printDesign(step.design)),
  };
}

function bottleneckJson(bottleneck: Bottleneck, description: string | null | undefined): ScalingBottleneck {
  return {
    type: bottleneck.type,
    ...("node" in bottleneck && { node: bottleneck.node }),
    ...("journey" in bottleneck && { journey: bottleneck.journey }),
    description: description ?? "",
  };
}

function moveJson({ type, node, title, neededAtLoad, tradeOff, assumptions }: PlannedMove): ScalingMove {
  return { type, node, title, neededAtLoad, tradeOff, assumptions };
}

function sizeJson({ node, type, before, from, to, nouns, prerequisite }: SizeRange): ScalingStep["sizes"][number] {
  return { node, type, before, from, to, ...definedFields({ nouns, prerequisite }) };
}
