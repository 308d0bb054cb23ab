import {
  describeScalingPlan,
  describeStep,
  describeStop,
  groupMoves,
  type StepText,
} from "#src/analysis/planning/scaling/describe-step.ts";
import type { ScalingStep, SizeRange } from "#src/analysis/planning/scaling/scaling-plan.ts";
import { formatUnits } from "#src/core/component-api/captions.ts";
import { descending, joinNonEmpty } from "#src/core/util/collections.ts";
import { inSentence, NO_VALUE } from "#src/core/util/format.ts";
import { type Blocks, type Cell, caption, heading, list, sizedTable, strong, text } from "../document.ts";
import type { ReportContext, RowLimit } from "../report-context.ts";

/** Planning takes longer than the rest of a report, and its time grows faster than the design's size. */
const maxPlannedComponents = 30;

const whereToFind = 'Use "What if… > Traffic grows" or "plimsoll plan --steps"';

const isCrowded = (limit: RowLimit): boolean => limit(10) < 10;

/** Explains why a report has no scaling plan. Returns null if it should have one. */
export function scalingOmission({
  design,
  catalog,
  whatIfEffects,
}: Pick<ReportContext, "design" | "catalog" | "whatIfEffects">): string | null {
  if (whatIfEffects.length > 0) return "Omitted for a what-if scenario.";
  const components = [...design.nodes.values()].filter(({ kind }) => catalog.get(kind)?.isContainer !== true);
  return components.length > maxPlannedComponents
    ? `Omitted, because the design has more than ${maxPlannedComponents} components. ${whereToFind} to compute it.`
    : null;
}

/** A saved growth question already has a plan, whatever the design's size. Returns null if there's none. */
function savedSteps({ answers }: ReportContext, limit: RowLimit): Blocks | null {
  const saved = [...(answers?.values() ?? [])].find((each) => each.ok && each.value.question.type === "growth");
  if (!saved?.ok) return null;
  const { result, reason, lists } = saved.value;
  const steps = lists.flatMap(({ items }) => items.map((item) => item.text));
  return [
    ...text(`${result} ${reason}`.trim()),
    ...list(steps.slice(0, limit(8))),
    ...caption(steps.length > limit(8) ? `The full report lists all ${steps.length} steps.` : ""),
  ];
}

/** Lists the plan's steps. Its assumptions are in the Assumptions section. */
export function scalingSection(context: ReportContext, limit: RowLimit, isFull: boolean): Blocks {
  const { scalingPlan: plan, writtenOn } = context;
  const title = heading(2, "Scaling plan");
  if (plan === undefined) {
    const omission = isFull ? scalingOmission(context) : null;
    const blocks = savedSteps(context, limit) ?? text(omission ?? "");
    return blocks.length === 0 ? [] : [title, ...blocks];
  }
  // The verdict already says that there's no traffic.
  if (plan.steps[0]?.change.type === "add-traffic") return [];
  // Page one already shows the SLOs that no scaling change meets.
  const planned = plan.steps.filter(({ change }) => change.type !== "review-slo");
  const ignoredCount = plan.steps.length - planned.length;
  const textOf = (step: ScalingStep): StepText =>
    describeStep(withChangedSizesFirst(step), plan, new Date(`${writtenOn}T12:00`));
  const hasChanges = planned.some(({ change, sizes }) => change.moves.length + sizes.length > 0);
  const shown = planned.slice(0, limit(8));
  const otherCount = planned.length - shown.length;
  const stop = describeStop(plan);
  const summary = [
    describeScalingPlan({ ...plan, steps: planned }),
    planned.map(textOf).find(({ overBudget }) => overBudget !== null)?.overBudget ?? [],
    ignoredCount === 0 ? [] : `It ignores ${formatUnits(ignoredCount, "SLO")} that no scaling change can meet.`,
  ];
  return [
    title,
    ...text(summary.flat().join(" ")),
    ...sizedTable(
      [
        ["Load", 58],
        ["Change", 172],
        ["Reason and trade-off", 160],
        ["Monthly cost", 80, "number"],
        ["p99", 44, "number"],
      ],
      hasChanges ? shown.map((step) => stepRow(step, textOf(step), limit)) : [],
    ),
    ...caption(otherCount > 0 ? `${whereToFind} to see ${formatUnits(otherCount, "more step")}.` : ""),
    ...(stop === null ? [] : text(strong("Why it stops:"), ` ${stop.bottleneck} ${stop.reason}`)),
    ...caption(
      plan.notes
        .slice(0, isCrowded(limit) ? 0 : limit(3))
        .map((note) => `${note.title}: ${note.text}`)
        .join(" "),
    ),
  ];
}

/** Only the first few sizes fit, so they start with the components that the step changes. */
function withChangedSizesFirst(step: ScalingStep): ScalingStep {
  const isChanged = ({ node }: SizeRange) => Number(step.change.moves.some((move) => move.node === node));
  return { ...step, sizes: step.sizes.toSorted(descending(isChanged)) };
}

/** The largest change heads the row, and is the only one whose trade-off fits. */
function stepRow(step: ScalingStep, { title, sizes, ...text }: StepText, limit: RowLimit): readonly Cell[] {
  const [main, ...others] = groupMoves(step);
  const also = others.map((group) => inSentence(group.title)).join("; ");
  const scales = sizes.length > limit(3) ? `Scales ${formatUnits(sizes.length, "component")}, including ` : "";
  const note = [also && `Also ${also}.`, sizes.length > 0 && `${scales}${sizes.slice(0, limit(3)).join("; ")}.`];
  return [
    { text: text.loadRange, note: text.date ?? "" },
    { text: main?.title ?? title, isStrong: true, note: joinNonEmpty(note, " ") },
    { text: text.bottleneck ?? "", note: main?.moves[0]?.tradeOff ?? "" },
    text.cost?.replace("/month", "") ?? NO_VALUE,
    text.p99 ?? NO_VALUE,
  ];
}
