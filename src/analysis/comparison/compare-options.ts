import type { Catalog } from "#src/analysis/compile/resolve/resolved-design.ts";
import { excludedComponents } from "#src/analysis/metrics/cost-text.ts";
import { formatMaxThroughput, peakRateOf } from "#src/analysis/metrics/headline-metrics.ts";
import { formatNameList } from "#src/core/component-api/rules/rule-helpers.ts";
import { nodeNames } from "#src/core/design/names.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { joinNonEmpty, maxOf, unique } from "#src/core/util/collections.ts";
import { formatMultiple, formatRateOf } from "#src/core/util/format.ts";
import { joinWithAnd } from "#src/core/util/intl-text.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { estimateDigits, maxCostDigits } from "#src/core/util/precision.ts";
import { compareDesigns } from "./compare-designs.ts";
import { compareRisks } from "./compare-risks.ts";
import { changesTraffic, formatOfferedRate } from "./compared-load.ts";
import type { VersionPair } from "./compared-version.ts";
import { type Columns, comparisonRows } from "./comparison-rows.ts";
import { summarizeLostGuarantees } from "./comparison-text.ts";
import { findLostGuarantees } from "./guarantees/lost-guarantees.ts";
import type { ComparedLoads, ComparedOption, EvaluatedOption, OptionComparison } from "./option-comparison.ts";
import { priceChanges } from "./price-changes.ts";

type Scope = Pick<VersionPair, "listsDetails">;

/** Compares a baseline with its options. Every report must be for the same multiple of peak load. */
export function compareOptions(evaluated: Columns, catalog: Catalog, scope: Scope = {}): OptionComparison {
  const columns = withSharedDigits(evaluated);
  const [baseline, ...options] = columns;
  return {
    loadLabel: describeLoad(columns),
    baselineName: baseline.name,
    baselineLoads: loadsOf(baseline),
    costDigits: baseline.report?.cost.digits,
    options: options.map((option) => compareOption(baseline, option, catalog, scope)),
    rows: comparisonRows(columns),
    notes: [describePeak, describeTraffic, describeOverloads, describeUnpriced].flatMap((describe) =>
      describe(columns),
    ),
  };
}

function compareOption(
  before: EvaluatedOption,
  after: EvaluatedOption,
  catalog: Catalog,
  scope: Scope,
): ComparedOption {
  const { name, id = name, skipped = [], note } = after;
  const { headline, changes } = compareDesigns({ before, after, catalog, ...scope });
  const lostGuarantees = findLostGuarantees(before, after.design, catalog);
  const detail = joinNonEmpty([headline.detail, summarizeLostGuarantees(lostGuarantees)], " ");
  return {
    id,
    name,
    headline: { ...headline, detail },
    loads: loadsOf(after),
    changes: priceChanges(changes, before, after),
    lostGuarantees,
    risks: compareRisks(before, after, catalog),
    skipped,
    note,
  };
}

function loadsOf({ report }: EvaluatedOption): ComparedLoads {
  return report && { nodes: report.nodes, edges: report.edges };
}

/** Adds digits where rounding would hide a difference in max throughput, or contradict the prices of the changes. */
function withSharedDigits(columns: Columns): Columns {
  const [baseline, ...options] = columns;
  const base = baseline.report;
  if (base === null) return columns;
  const reports = options.flatMap(({ report }) => report ?? []);
  const costDigits = costDigitsOf(base, reports);
  const limitDigits = maxOf(reports, (report) => addedLimitDigits(base, report), 0);
  function withDigits(column: EvaluatedOption): EvaluatedOption {
    const { report } = column;
    if (report === null) return column;
    const cost = { ...report.cost, digits: costDigits };
    return { ...column, report: { ...report, cost, ...(limitDigits > 0 && { limitDigits }) } };
  }
  return [withDigits(baseline), ...options.map(withDigits)];
}

/** Returns the digits at which each option's total differs from the baseline's by about the true difference. */
export function costDigitsOf(baseline: AnalysisReport, options: readonly AnalysisReport[]): number {
  return maxOf(options, (option) => pairCostDigits(baseline, option), baseline.cost.digits);
}

function pairCostDigits({ cost: before }: AnalysisReport, { cost: after }: AnalysisReport): number {
  const from = before.monthlyTotal ?? 0;
  const to = after.monthlyTotal ?? 0;
  const maxDigits = maxCostDigits(Math.max(from, to));
  const exact = to - from;
  function isEnough(digits: number): boolean {
    const shown = roundToDigits(to, digits) - roundToDigits(from, digits);
    const matchesChanges = roundToDigits(shown, estimateDigits) === roundToDigits(exact, estimateDigits);
    return matchesChanges && Math.abs(shown - exact) <= maxCostError * Math.abs(exact);
  }
  // Another option can add digits, so the difference must stay close at all of them.
  let digits = maxDigits;
  while (digits > estimateDigits && isEnough(digits - 1)) digits--;
  return Math.max(digits, after.digits);
}

const maxCostError = 0.03;

/** Returns 0 if each design's own digits show the difference. */
function addedLimitDigits(before: AnalysisReport, after: AnalysisReport): number {
  const isHidden = formatMaxThroughput(before) === formatMaxThroughput(after);
  const isShown = formatMaxThroughput(before, maxLimitDigits) !== formatMaxThroughput(after, maxLimitDigits);
  return isHidden && isShown ? maxLimitDigits : 0;
}

const maxLimitDigits = 3;

function withOtherTraffic([baseline, ...options]: Columns): readonly EvaluatedOption[] {
  return options.filter(({ design }) => changesTraffic(baseline.design, design));
}

function describeLoad(columns: Columns): string {
  const [report] = columns.flatMap((column) => column.report ?? []);
  const load = report?.load ?? 1;
  if (report && peakRateOf(report) > 0 && withOtherTraffic(columns).length === 0)
    return `At ${formatOfferedRate(report)}`;
  return load === 1 ? "At peak load" : `At ${formatMultiple(load)} peak`;
}

const namesOf = (columns: readonly EvaluatedOption[]): string => joinWithAnd(columns.map(({ name }) => `“${name}”`));

function describePeak(columns: Columns): readonly string[] {
  const [{ report }] = columns;
  if (report === null || report.load === 1 || peakRateOf(report) === 0) return [];
  return withOtherTraffic(columns).length > 0 ? [] : [`The peak load is ${formatRateOf(peakRateOf(report))}.`];
}

function describeTraffic(columns: Columns): readonly string[] {
  const changed = withOtherTraffic(columns);
  if (changed.length === 0 || columns.some(({ design }) => design.journeys.size === 0)) return [];
  return [
    `The traffic differs in ${namesOf(changed)}. Each column's latency, cost, and risks are for its own traffic.`,
  ];
}

function describeOverloads(columns: Columns): readonly string[] {
  const isOverloaded = columns.some(({ report }) => report?.verdict.overloaded);
  const hasQuestions = columns.some(({ questions }) => questions?.size);
  const subject = hasQuestions ? "Availability and outages assume" : "Availability assumes";
  return isOverloaded ? [`${subject} that any overload is fixed.`] : [];
}

/** Names the components without a price. One that only some designs have makes them look cheaper. */
function describeUnpriced(columns: Columns): readonly string[] {
  const unpriced = columns.flatMap(({ design, report, name }) =>
    report === null ? [] : { design, name, ids: excludedComponents(report.cost).unpriced },
  );
  const isShared = (id: string): boolean => unpriced.every(({ ids }) => ids.includes(id));
  return unique(
    unpriced.flatMap(({ design, name, ids }, index) => {
      const shared = nodeNames(design, index === 0 ? ids.filter(isShared) : []);
      const own = nodeNames(
        design,
        ids.filter((id) => !isShared(id)),
      );
      return [
        shared.length > 0 && `The costs exclude ${formatNameList(shared)}.`,
        own.length > 0 && `The cost of “${name}” has no price for ${formatNameList(own)}.`,
      ].filter((note) => note !== false);
    }),
  );
}
