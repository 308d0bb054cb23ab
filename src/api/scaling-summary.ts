import type { Design } from "#src/core/design/document.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { describeScalingPlan, describeStep, describeStop } from "#src/core/planning/scaling/describe-step.ts";
import type { ScalingOptions, ScalingPlan } from "#src/core/planning/scaling/scaling-plan.ts";
import { formatPercent } from "#src/core/util/format.ts";
import { throwInvalidValue } from "./design-error.ts";
import type { ScalingSteps } from "./types.ts";

/** A scaling plan starts at today's peak, so it can't end below it. */
export function checkScalingLoad({ load = 1 }: ScalingOptions): void {
  if (load < 1) throwInvalidValue("load", `is ${load}`, "at least 1 for a plan with steps");
}

/** True if the plan reaches its load within every SLO and the budget. */
export function isScalingPlanMet(plan: ScalingPlan): boolean {
  return (
    plan.stop === null &&
    plan.steps.every(
      (step) =>
        ["instances", "architecture"].includes(step.change.type) && describeStep(step, plan).overBudget === null,
    )
  );
}

/** Returns the fields that a scaling plan adds to the JSON form of an instance plan. */
export function scalingFieldsOf(plan: ScalingPlan): ScalingSteps {
  const stopText = describeStop(plan);
  return {
    steps: plan.steps.map((step) => {
      const { title, bottleneck } = describeStep(step, plan);
      return {
        ...step,
        bottleneck: step.bottleneck && { ...step.bottleneck, description: bottleneck ?? "" },
        change: { ...step.change, title },
        design: JSON.parse(printDesignFile(step.design)),
      };
    }),
    stop: plan.stop &&
      stopText && { ...plan.stop, bottleneck: { ...plan.stop.bottleneck, description: stopText.bottleneck } },
  };
}

interface SummaryLayout {
  /** Lines wrap at this many characters. By default, they don't wrap. */
  readonly width?: number;
  /** Turns the time until a step into a month. */
  readonly today?: Date;
}

const labelWidth = 16;

/** Formats a scaling plan as text, with one block of labeled facts per step. */
export function formatScalingSummary(design: Design, plan: ScalingPlan, layout: SummaryLayout = {}): string {
  const { width = Number.POSITIVE_INFINITY, today } = layout;
  const formatFact = (label: string, ...values: readonly (string | null)[]): readonly string[] =>
    values
      .filter((value) => value !== null)
      .flatMap((value, index) => wrapLine(`   ${index === 0 ? label : ""}`.padEnd(labelWidth), value, width));
  // A constraint usually applies to every later step too, so show it only once.
  const shownReasons = new Set<string>();
  const formatRuledOut = (reasons: readonly string[]): readonly string[] => {
    const unseen = reasons.filter((reason) => !shownReasons.has(reason));
    for (const reason of unseen) shownReasons.add(reason);
    return formatFact("Ruled out", ...unseen);
  };
  const steps = plan.steps.flatMap((step, index) => {
    const text = describeStep(step, plan, today);
    const heading = ["", ...wrapLine(`${index + 1}. `, text.title, width)];
    if (step.change.type === "add-traffic") return [...heading, ...wrapLine("   ", text.bottleneck ?? "", width)];
    const isDated = text.date !== null && step.bottleneck !== null;
    return [
      ...heading,
      ...formatFact("Load", `${text.loadRange} peak${isDated ? `, needed ${text.date}` : ""}`),
      ...formatFact(step.bottleneck?.type === "cost" ? "Reason" : "Bottleneck", text.bottleneck),
      ...formatFact("Sizes", ...text.sizes),
      ...formatFact("Cost", text.cost, text.overBudget),
      ...formatFact("p99 latency", text.p99),
      ...formatFact("Trade-off", ...text.tradeOffs),
      ...formatFact("Assumptions", ...text.assumptions),
      ...formatFact("Runner-up", text.runnerUp),
      ...formatRuledOut(text.ruledOut),
    ];
  });
  const stop = describeStop(plan, today);
  return [
    ...wrapLine("", `Scaling plan for ${design.name} (utilization target: ${formatPercent(1 - plan.headroom)})`, width),
    ...wrapLine("", describeScalingPlan(plan), width),
    ...steps,
    ...(stop === null
      ? []
      : [
          "",
          stop.title,
          ...formatFact("Bottleneck", stop.bottleneck),
          ...formatFact("Reason", stop.reason),
          ...formatRuledOut(stop.ruledOut),
        ]),
  ].join("\n");
}

/** Wraps text at spaces, and indents the later lines to the end of the prefix. */
function wrapLine(prefix: string, text: string, width: number): readonly string[] {
  const [first = "", ...words] = text.split(" ");
  const lines: string[] = [];
  let line = prefix + first;
  for (const word of words) {
    if (line.length + 1 + word.length <= width) line += ` ${word}`;
    else {
      lines.push(line);
      line = " ".repeat(prefix.length) + word;
    }
  }
  return [...lines, line];
}
