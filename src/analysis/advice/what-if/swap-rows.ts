import { compareOptions, costDigitsOf } from "#src/analysis/comparison/compare-options.ts";
import { type Columns, comparisonRow, type Reading } from "#src/analysis/comparison/comparison-rows.ts";
import type { OptionComparison } from "#src/analysis/comparison/option-comparison.ts";
import { excludedComponents } from "#src/analysis/metrics/cost-text.ts";
import {
  formatMaxThroughput,
  maxThroughputOf,
  noLoadMeetsSlo,
  unlimitedUpTo,
} from "#src/analysis/metrics/headline-metrics.ts";
import { formatNodeUtilization, loadStateOf } from "#src/analysis/metrics/text/utilization-text.ts";
import type { SolvedState } from "#src/analysis/what-if/solved-state.ts";
import type { Design } from "#src/core/design/document.ts";
import { journeyPhrase, nodeName } from "#src/core/design/names.ts";
import { ownerId } from "#src/core/design/replica-set-id.ts";
import { isBacklogged } from "#src/core/engine/model/journey-outcome.ts";
import type { AnalysisReport, NodeReport } from "#src/core/results/analysis-report.ts";
import { findRow, rowsAndSloTotals } from "#src/core/results/journey-rows.ts";
import { isOverloaded } from "#src/core/results/loads-report.ts";
import type { AnswerMark, AnswerRow } from "#src/core/results/what-if-answer.ts";
import { definedFields, maxBy, sumBy } from "#src/core/util/collections.ts";
import { formatMoney, formatUtilization, NO_VALUE } from "#src/core/util/format.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { type CostPair, formatCostPair, formatLatency } from "#src/core/util/precision.ts";
import { required } from "#src/core/util/required.ts";

/** A swap's states, with the metrics that the overview shows. */
export interface SolvedSwap {
  readonly target: string;
  /** The target, and the replicas and proxies that change with it. */
  readonly changed: readonly string[];
  /** The consumers that would compete for messages that each gets today. */
  readonly splitConsumers: readonly string[];
  readonly before: SolvedState;
  readonly after: SolvedState;
  readonly fixed: SolvedState | null;
}

/** A metric's text, and a value for which lower is better. NaN is neither better nor worse. */
type Measure = readonly [text: string, badness: number];

function readThroughput({ report }: SolvedState): Measure {
  const perSecond = maxThroughputOf(report) ?? (unlimitedUpTo(report) === null ? Number.NaN : Number.MAX_VALUE);
  return [perSecond === 0 ? noLoadMeetsSlo : formatMaxThroughput(report), -perSecond];
}

function readLatency(id: string): (state: SolvedState) => Measure {
  return ({ report }) => {
    const journey = findRow(report.journeys, id);
    const ms = journey?.latencyMs.p99 ?? null;
    if (ms !== null) return [formatLatency(ms, journey?.targets), ms];
    return [journey?.offeredPerSecond ? "Overloaded" : NO_VALUE, Number.MAX_VALUE];
  };
}

function busiestOf({ nodes }: AnalysisReport, id: string): NodeReport | undefined {
  return maxBy(
    nodes.filter((node) => ownerId(node.id) === id),
    (node) => node.demandUtilization,
  );
}

/** Returns the journey through the component whose p99 changes by the largest factor. */
function mostAffectedJourney({ changed, before, after }: SolvedSwap): string | undefined {
  const users = rowsAndSloTotals(before.report).filter(({ breakdown }) =>
    breakdown.some(({ node }) => changed.includes(ownerId(node))),
  );
  return maxBy(users, ({ id, latencyMs }) => {
    const next = findRow(after.report.journeys, id)?.latencyMs.p99 ?? Number.MAX_VALUE;
    return Math.abs(Math.log(next / (latencyMs.p99 ?? Number.MAX_VALUE)));
  })?.id;
}

/** Returns the cost of the changed components, and whether it lacks any price. */
export function ownCostOf({ cost }: AnalysisReport, ids: readonly string[]): { amount: number; isLowerBound: boolean } {
  const lines = cost.lines.filter((line) => line.of === "node" && ids.includes(ownerId(line.id)));
  const isLowerBound = excludedComponents({ ...cost, lines }).unpriced.length > 0;
  return { amount: sumBy(lines, (line) => line.monthlyCost ?? 0), isLowerBound };
}

/** Compares the design with the swap, and with its fixes. The component's own cost and utilization are extra rows. */
export function compareSwap({ target, changed, before, after, fixed }: SolvedSwap, to: string): OptionComparison {
  const columns: Columns = [
    { ...before, name: "Now" },
    { ...after, name: to },
    ...(fixed === null ? [] : [{ ...fixed, name: "With fixes" }]),
  ];
  function readCost(_: Design, report: AnalysisReport): Reading {
    const { amount, isLowerBound } = ownCostOf(report, changed);
    const text = formatMoney(amount);
    if (!isLowerBound) return { text, badness: amount };
    return { text: amount > 0 ? `${text}, excluding unpriced items` : "No price" };
  }
  function readUtilization(design: Design, report: AnalysisReport): Reading {
    const node = busiestOf(report, target);
    if (node === undefined) return { text: NO_VALUE };
    const state = loadStateOf(node);
    // Below its target, a higher utilization is no worse.
    const badness = state === "ok" ? 0 : node.demandUtilization;
    return { text: formatNodeUtilization(design, node), status: isOverloaded(node) ? "bad" : "good", badness };
  }
  const name = nodeName(before.design, target);
  const comparison = compareOptions(columns, before.catalog);
  const ownRows = [
    comparisonRow(columns, "Monthly cost", readCost, name),
    comparisonRow(columns, "Utilization", readUtilization, name),
  ];
  return { ...comparison, rows: [...comparison.rows, ...ownRows] };
}

/** Returns a comparison's rows as the rows of an answer, without the secondary ones. */
export function toAnswerRows({ rows }: OptionComparison): readonly AnswerRow[] {
  return rows
    .filter(({ isSecondary }) => !isSecondary)
    .map(({ label, subject, cells }) => {
      const [now, whatIf, withFixes] = cells.map(({ text, change }) => ({ text, ...definedFields({ change }) }));
      const optional = definedFields({ subject, withFixes });
      return { label, now: required(now, "baseline cell"), whatIf: required(whatIf, "swap cell"), ...optional };
    });
}

/** Describes the change in max throughput, or else in the most affected journey's p99. Null if both are under 5%. */
export function mainChange(swap: SolvedSwap): { readonly text: string; readonly isWorse: boolean } | null {
  const id = mostAffectedJourney(swap) ?? "";
  const stalled = swap.before.report.journeys.find(
    (old) => !isBacklogged(old.outcome) && isBacklogged(itemById(swap.after.report.journeys, old.id)?.outcome ?? null),
  );
  if (stalled) return { text: `overloads ${journeyPhrase(swap.before.design, stalled.id)}`, isWorse: true };
  const metrics = [
    ["max throughput", readThroughput],
    [`the p99 of ${journeyPhrase(swap.before.design, id)}`, readLatency(id)],
  ] as const;
  for (const [name, read] of metrics) {
    const [[from, old], [to, next]] = [read(swap.before), read(swap.after)];
    if (from !== to && Math.abs(next / old - 1) > 0.05 && Math.max(old, next) < Number.MAX_VALUE)
      return {
        text: `${Math.abs(next) > Math.abs(old) ? "raises" : "lowers"} ${name} from ${from} to ${to}`,
        isWorse: next > old,
      };
  }
  return null;
}

export function swapMarks({ changed, before, after }: SolvedSwap, to: string): readonly AnswerMark[] {
  return [...before.design.nodes.keys()].flatMap((id): AnswerMark[] => {
    if (!after.design.nodes.has(id)) return [{ node: id, role: "changed", label: "Removed", utilization: null }];
    const [old, next] = [busiestOf(before.report, id), busiestOf(after.report, id)];
    if (next === undefined || (next.demandUtilization === 0 && !changed.includes(id))) return [];
    const [state, utilization] = [loadStateOf(next), next.demandUtilization];
    const isWorse = state !== "ok" && (old === undefined || ![state, "over"].includes(loadStateOf(old)));
    const load: Pick<AnswerMark, "label" | "state"> =
      next.blockedBy === undefined
        ? { label: `${formatUtilization(utilization)} util` }
        : { label: "Blocked", state: "blocked" };
    if (isWorse && state === "over") return [{ node: id, role: "cause", ...load, utilization }];
    if (changed.includes(id)) return [{ node: id, role: "changed", label: to, utilization }];
    return [{ node: id, role: isWorse ? "affected" : null, ...load, utilization }];
  });
}

export function costPairOf({ before, after, fixed }: SolvedSwap): CostPair {
  const digits = costDigitsOf(before.report, [after.report, ...(fixed ? [fixed.report] : [])]);
  return formatCostPair(before.report.cost.monthlyTotal, after.report.cost.monthlyTotal, digits);
}
