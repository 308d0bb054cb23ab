import { findUnread } from "#src/analysis/compile/results/find-unread.ts";
import { formatUnread } from "#src/analysis/metrics/text/describe-unread.ts";
import { describeScalingPlan, describeStep, describeStop } from "#src/analysis/planning/scaling/describe-step.ts";
import type {
  ScalingOptions,
  ScalingPlan,
  ScalingStep,
  SizeType,
} from "#src/analysis/planning/scaling/scaling-plan.ts";
import { membersOf } from "#src/analysis/remedies/remedy.ts";
import { formatUnits } from "#src/core/component-api/captions.ts";
import type { Design } from "#src/core/design/document.ts";
import { journeyLabel, nodeName } from "#src/core/design/names.ts";
import { ascending, unique } from "#src/core/util/collections.ts";
import {
  formatCount,
  formatMultiple,
  formatPercent,
  formatRate,
  formatUtilization,
  NO_VALUE,
} from "#src/core/util/format.ts";
import { joinWithAnd } from "#src/core/util/intl-text.ts";
import { table } from "#src/io/report/document.ts";
import { wrapLine, writeText } from "#src/io/report/write-text.ts";
import { throwInvalidValue } from "./design-error.ts";

/** A scaling plan starts at today's peak, so it can't end below it. */
export function checkScalingLoad({ load = 1 }: ScalingOptions): void {
  if (load < 1) throwInvalidValue("load", `is ${load}`, "at least 1 for a plan with steps");
}

/** True if the plan reaches its load within every SLO and the budget. */
export function isScalingPlanMet(plan: ScalingPlan): boolean {
  return (
    plan.stop === null &&
    plan.steps.every(({ design }) => findUnread(design) === null) &&
    plan.steps.every(
      (step) =>
        ["instances", "architecture"].includes(step.change.type) && describeStep(step, plan).overBudget === null,
    )
  );
}

interface SummaryLayout {
  /** Lines wrap at this many characters. By default, they don't wrap. */
  readonly width?: number;
  /** Turns the time until a step into a month. */
  readonly today?: Date;
}

const labelWidth = 16;
const minListedUtilization = 0.01;

/** Formats a scaling plan as text, with one block of labeled facts per step. */
export function formatScalingSummary(design: Design, plan: ScalingPlan, layout: SummaryLayout = {}): string {
  const { width = Number.POSITIVE_INFINITY, today } = layout;
  const formatFact = (label: string, ...values: readonly (string | null)[]): readonly string[] =>
    values
      .filter((value) => value !== null)
      .flatMap((value, index) => wrapLine(`   ${index === 0 ? label : ""}`.padEnd(labelWidth), value, width));
  // A trade-off or a constraint usually applies to later steps too, so show each sentence only once.
  const shown = new Set<string>();
  const formatOnce = (label: string, texts: readonly string[]): readonly string[] => {
    const unseen = texts.map((text) =>
      text.split(/(?<=\.) /).filter((sentence) => !shown.has(sentence) && shown.add(sentence)),
    );
    return formatFact(label, ...unseen.map((sentences) => sentences.join(" ") || null));
  };
  const notices = plan.steps.filter(({ change }) => change.type === "review-slo");
  const firstOverBudget = plan.steps.findIndex((step) => describeStep(step, plan).overBudget !== null);
  const steps = plan.steps.flatMap((step, index) => {
    const text = describeStep(step, plan, today);
    const heading = ["", ...wrapLine(`${index + 1}. `, text.title, width)];
    if (step.change.type === "add-traffic") return [...heading, ...wrapLine("   ", text.bottleneck ?? "", width)];
    if (step.change.type === "review-slo") {
      const group = notices.filter(({ bottleneck }) => bottleneck?.type === step.bottleneck?.type);
      if (group[0] !== step) return [];
      const misses = group.map((each) => describeStep(each, plan).bottleneck ?? "");
      const numbers = group.map((each) => plan.steps.indexOf(each) + 1).join(", ");
      const action = step.bottleneck?.type === "retry-storm" ? "Limit retries" : `Review ${step.bottleneck?.type} SLOs`;
      const title = group.length > 1 ? ["", ...wrapLine(`${numbers}. `, action, width)] : heading;
      return [...title, ...formatOnce("Bottleneck", misses), ...formatOnce("Note", text.tradeOffs)];
    }
    const isDated = text.date !== null && step.bottleneck !== null;
    return [
      ...heading,
      ...formatFact("Load", `${text.loadRange} peak${isDated ? `, needed ${text.date}` : ""}`),
      ...formatFact("Bottleneck", text.bottleneck),
      ...formatFact("Changes", ...text.changes, describeGrowth(step)),
      ...formatFact("Cost", text.cost, index === firstOverBudget ? text.overBudget : null),
      ...formatFact(
        "p99 latency",
        text.p99 && `${text.p99} for the slowest journey (${journeyLabel(step.design, step.slowestJourney ?? "")})`,
      ),
      ...formatOnce("Trade-off", text.tradeOffs),
      ...formatOnce("Assumptions", text.assumptions),
    ];
  });
  const stop = describeStop(plan, today);
  return [
    ...formatUnread(design).flatMap((line) => wrapLine("", line, width)),
    ...wrapLine("", `Scaling plan for ${design.name} (utilization target: ${formatPercent(1 - plan.headroom)})`, width),
    ...wrapLine("", describeScalingPlan(plan), width),
    ...steps,
    ...(stop === null
      ? []
      : ["", stop.title, ...formatFact("Bottleneck", stop.bottleneck), ...formatFact("Reason", stop.reason)]),
    ...formatSizeTable(design, plan),
    ...formatLoadTable(plan),
    ...(plan.notes.length === 0
      ? []
      : ["", "Notes", ...plan.notes.flatMap(({ title, text }) => formatFact(title, text))]),
  ].join("\n");
}

/** Names the components that grow without a move of their own. The table has the counts. */
function describeGrowth({ design, sizes, change }: ScalingStep): string | null {
  const moved = change.moves.filter(({ type }) => type !== "redundancy").flatMap(membersOf);
  const grown = sizes.filter(({ node, before, from, to }) => before > 0 && to > from && !moved.includes(node));
  const names = unique(grown.map(({ node }) => nodeName(design, node)));
  return names.length === 0 ? null : `As load grows, scale ${joinWithAnd(names)} (see Sizes)`;
}

const sizeUnits: Readonly<Partial<Record<SizeType, string>>> = {
  "max-instances": "max instances",
  capacity: "req/s",
  vcpus: "vCPUs each",
  replicas: "read replicas",
  "pool-size": "pool size",
  "rate-limit": "req/s limit",
  bandwidth: "bytes/s",
};

/** Shows each size that changes, today and at the end of each step. */
function formatSizeTable(today: Design, plan: ScalingPlan): readonly string[] {
  const steps = plan.steps.filter(({ sizes }) => sizes.length > 0);
  const design = steps.at(-1)?.design;
  if (design === undefined) return [];
  const ids = [...design.nodes.keys()];
  const ranges = steps
    .flatMap(({ sizes }, column) => sizes.map((size) => ({ ...size, column })))
    .sort(ascending(({ node }) => ids.indexOf(node)));
  const bySize = Map.groupBy(ranges, ({ node, type, nouns }) => `${node} ${type} ${nouns}`);
  const rows = [...bySize.values()].flatMap(([first, ...later]) => {
    if (first === undefined) return [];
    const { node, type, nouns, before, machines } = first;
    const unit = machines ? "machine" : nouns ? (nouns[1] ?? `${nouns[0]}s`) : (sizeUnits[type] ?? type);
    const cellAt = (index: number): string => {
      const exists = (steps[index]?.design ?? today).nodes.has(node);
      const range = [first, ...later].findLast(({ column }) => column <= index);
      const count = machines ? formatUnits(range?.to ?? before, "vCPU") : formatCount(range?.to ?? before);
      return exists ? ((range ? range.machines?.to : machines?.from) ?? count) : NO_VALUE;
    };
    return [[`   ${nodeName(design, node)}: ${unit}`, ...[-1, ...steps.keys()].map(cellAt)]];
  });
  return ["", ...writeText(table(["Sizes", "Today", ...steps.map(({ toLoad }) => formatMultiple(toLoad))], rows))];
}

/** Shows what each component gets at the end of the plan, so that one without a step is visibly checked. */
function formatLoadTable({ steps, metrics }: ScalingPlan): readonly string[] {
  const last = steps.at(-1);
  const nodes = metrics?.planned.nodes.filter(({ demandUtilization }) => demandUtilization >= minListedUtilization);
  if (last === undefined || !nodes?.length) return [];
  const rows = nodes.map(({ id, demandPerSecond, demandUtilization }) => [
    `   ${nodeName(last.design, id)}`,
    formatRate(demandPerSecond),
    formatUtilization(demandUtilization),
  ]);
  return ["", ...writeText(table([`Load at ${formatMultiple(last.toLoad)}`, "Calls", "Utilization"], rows))];
}
