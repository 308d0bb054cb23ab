import { catalog } from "#library/catalog.ts";
import { isAutoSized } from "#src/analysis/compile/auto-size.ts";
import { journeyPeakRate } from "#src/analysis/compile/peak-rates.ts";
import { formatPlannedCost } from "#src/analysis/metrics/cost-text.ts";
import { describeStep, describeStop, formatPlanResult } from "#src/analysis/planning/scaling/describe-step.ts";
import type { PlanMetrics, ScalingPlan } from "#src/analysis/planning/scaling/scaling-plan.ts";
import { nodeName } from "#src/core/design/names.ts";
import { ownerId } from "#src/core/design/replica-set-id.ts";
import { isOverloaded, isThrottled, type NodeLoad, overloadedNowIds } from "#src/core/results/loads-report.ts";
import type { AnswerMark, AnswerRow, WhatIfAnswer } from "#src/core/results/what-if-answer.ts";
import { sumBy, unique } from "#src/core/util/collections.ts";
import { formatCount, formatMultiple, formatRateOf, formatUtilization } from "#src/core/util/format.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { estimateDigits, formatLatency } from "#src/core/util/precision.ts";

/** Words a finished scaling plan as an answer. Its steps build on each other, so they're a list instead of fixes. */
export function growthAnswer(plan: ScalingPlan): WhatIfAnswer {
  const { steps, metrics, load } = plan;
  const texts = steps.map((step) => describeStep(step, plan));
  const stop = describeStop(plan);
  const isOverBudget = texts.some(({ overBudget }) => overBudget !== null);
  const missesSlo = steps.some(({ change }) => change.type === "review-slo");
  const summary = formatPlanResult(plan);
  const limit = plan.stop && "node" in plan.stop.bottleneck ? plan.stop.bottleneck.node : null;
  const design = steps.at(-1)?.design;
  const warning = missesSlo ? "but still misses an SLO." : isOverBudget ? "which exceeds the budget." : "";
  const caveat = design && limit ? `because ${nodeName(design, limit)} can't scale further.` : warning;
  const items = texts.map(({ loadRange, title, cost }) => ({
    text: `${loadRange}: ${title}${cost ? ` (${cost})` : ""}`,
  }));
  return {
    question: { type: "growth", multiple: load },
    outcome: stop ? "bad" : caveat !== "" || metrics === undefined ? "warning" : "good",
    result: `${summary}${caveat === "" ? "." : ","}`,
    reason: caveat,
    rows: metrics ? rowsOf(metrics) : [],
    marks: [...marksOf(plan), ...rateMarksOf(plan)],
    fixes: [],
    lists: [{ title: "Steps", items: [...items, ...(stop ? [{ text: `${stop.title}. ${stop.reason}` }] : [])] }],
    notes: plan.notes.map(({ title, text }) => `${title}: ${text}`),
  };
}

const rounded = (value: number): number => roundToDigits(value, estimateDigits);

function rowsOf({ today, unchanged, planned }: NonNullable<ScalingPlan["metrics"]>): readonly AnswerRow[] {
  const overloadsOf = ({ nodes }: PlanMetrics): number => unique(overloadedNowIds(nodes).map(ownerId)).length;
  const row = (label: string, format: (metrics: PlanMetrics) => string, showsOverload = false): AnswerRow => ({
    label,
    now: { text: format(today) },
    whatIf: { text: format(unchanged), ...(showsOverload && overloadsOf(unchanged) > 0 && { change: "worse" }) },
    withFixes: { text: format(planned) },
  });
  return [
    row("Peak load", ({ ratePerSecond }) => formatRateOf(ratePerSecond)),
    row("Overloaded components", (metrics) => formatCount(overloadsOf(metrics)), true),
    row("p99 latency", (metrics) => (overloadsOf(metrics) > 0 ? "Overloaded" : formatLatency(metrics.p99Ms)), true),
    row("Monthly cost", (metrics) => formatPlannedCost(metrics)),
  ];
}

/** Marks each component that needs more than instances with the load of its first change. */
function marksOf({ steps, metrics, stop }: ScalingPlan): readonly AnswerMark[] {
  const moves = steps.flatMap(({ change }) => change.moves);
  const loadOf = (row: NodeLoad): Pick<AnswerMark, "node" | "utilization" | "scaledTo"> => {
    const { id, demandUtilization, instances } = row;
    const hasScaled = instances != null && instances !== itemById(metrics?.today.nodes ?? [], id)?.instances;
    return { node: id, utilization: demandUtilization, ...(hasScaled && { scaledTo: instances }) };
  };
  const limited = (metrics?.unchanged.nodes ?? []).filter(({ capacityPerSecond }) => capacityPerSecond !== null);
  return limited.map((row): AnswerMark => {
    const { id: node, demandUtilization: utilization } = row;
    const mark = loadOf(row);
    if (stop !== null && "node" in stop.bottleneck && stop.bottleneck.node === node)
      return { ...mark, role: "cause", label: `Limit at ${formatMultiple(stop.load)}` };
    const ownMoves = moves.filter((move) => move.node === node);
    const load = ownMoves.find(({ type }) => type !== "redundancy")?.neededAtLoad;
    if (load !== undefined)
      return { ...mark, role: "cause", label: load > 1 ? `Act before ${formatMultiple(load)}` : "Change now" };
    const drawn = steps.at(-1)?.design.nodes.get(node);
    const kind = catalog.get(drawn?.kind ?? "");
    if (!isOverloaded(row) && !isThrottled(row)) {
      return ownMoves.length > 0
        ? { ...mark, role: "affected", label: "No redundancy" }
        : { ...mark, role: null, label: `${formatUtilization(rounded(utilization))} util` };
    }
    if (kind?.role === "external") return { ...mark, role: "affected", label: "Confirm limit" };
    const isResized = steps.some(({ sizes }) => sizes.some((size) => size.node === node));
    const planned = itemById(metrics?.planned.nodes ?? [], node);
    return (drawn && kind && isAutoSized(drawn, kind)) || (!isResized && stop === null)
      ? { ...(planned ? loadOf(planned) : { node, utilization: null }), role: null, label: "Auto-sized" }
      : { ...mark, role: "affected", label: "Scale out" };
  });
}

/** Marks each client that sends a set rate, and each component without a limit, with its rate at the plan's load. */
function rateMarksOf({ steps, metrics, load }: ScalingPlan): readonly AnswerMark[] {
  const design = steps.at(-1)?.design;
  if (design === undefined || metrics === undefined) return [];
  const journeysByClient = Map.groupBy([...design.journeys.values()], ({ source }) => source);
  return metrics.unchanged.nodes.flatMap(({ id: node, capacityPerSecond, demandPerSecond }) => {
    const journeys = journeysByClient.get(node) ?? [];
    const hasRates = journeys.every(({ ratePerSecond }) => ratePerSecond !== undefined);
    const ratePerSecond = load * sumBy(journeys, (journey) => journeyPeakRate(design, journey)) || demandPerSecond;
    if (capacityPerSecond !== null || !hasRates || ratePerSecond === 0) return [];
    return { node, role: null, label: formatRateOf(ratePerSecond), utilization: null, ratePerSecond };
  });
}
