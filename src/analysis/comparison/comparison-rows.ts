import { excludedComponents } from "#src/analysis/metrics/cost-text.ts";
import {
  bottleneckOf,
  limitsOf,
  maxLoadOf,
  maxThroughputOf,
  noLoadMeetsSlo,
  peakRateOf,
  unlimitedUpTo,
} from "#src/analysis/metrics/headline-metrics.ts";
import { displayedLatencySlo, headlineTiles } from "#src/analysis/metrics/headline-tiles.ts";
import type { MetricTile } from "#src/analysis/metrics/metric-tile.ts";
import { formatJourneyAvailability, formatSloValues, isUnscaled } from "#src/analysis/metrics/text/format-verdict.ts";
import { overloadedNow } from "#src/analysis/metrics/text/lead-sentence.ts";
import { formatShare } from "#src/analysis/metrics/text/outcome-text.ts";
import { lacksLatency, mostFailingRow, selectedOrWorstRow } from "#src/analysis/metrics/worst-journey.ts";
import { formatNameList } from "#src/core/component-api/rules/rule-helpers.ts";
import type { Design } from "#src/core/design/document.ts";
import { journeyLabel, journeyPhrase, nodeName, nodeNames } from "#src/core/design/names.ts";
import { sharesOf } from "#src/core/engine/model/journey-outcome.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { designOutcome } from "#src/core/results/design-outcome.ts";
import { findRow } from "#src/core/results/journey-rows.ts";
import type { SloResult } from "#src/core/results/verdict-report.ts";
import { descending, unique } from "#src/core/util/collections.ts";
import { capitalize, formatCount, NO_VALUE } from "#src/core/util/format.ts";
import { changesTraffic, failsAtLoad, formatOfferedRate } from "./compared-load.ts";
import { comparedJourneyIds, type JourneyMetric, mostChangedJourney } from "./most-changed-journey.ts";
import type { ComparisonCell, ComparisonRow, EvaluatedOption } from "./option-comparison.ts";
import { findSplitConsumers } from "./split-consumers.ts";

/** The baseline, and then the options. */
export type Columns = readonly [EvaluatedOption, ...EvaluatedOption[]];

/** For `badness`, lower is better. Without it, a cell is neither better nor worse. */
export type Reading = ComparisonCell & { readonly badness?: number | undefined };

type ReadCell = (design: Design, report: AnalysisReport, column: EvaluatedOption) => Reading;

/** Returns the rows of the four metrics, the SLOs, and the saved scenarios. The values come from each design's tiles. */
export function comparisonRows(columns: Columns): readonly ComparisonRow[] {
  const [baseline] = columns;
  const reports = columns.flatMap(({ report }) => report ?? []);
  const hasOtherTraffic = columns.some(({ design }) => changesTraffic(baseline.design, design));
  const hasFailures = reports.some((report) => mostFailingRow(report) !== null);
  const hasOverloads = reports.some((report) => overloadedNow(report).length > 0);
  const hasSlos = reports.some(({ verdict }) => verdict.slos.length > 0);
  const rows = [
    hasOtherTraffic && comparisonRow(columns, "Traffic", (_, report) => ({ text: formatOfferedRate(report) })),
    comparisonRow(columns, "Max throughput", (design, report, column) =>
      findSplitConsumers(baseline, column).length > 0 ? { text: "Not comparable" } : throughputCell(design, report),
    ),
    hasOverloads && comparisonRow(columns, "Overloaded components", overloadCell),
    hasFailures && comparisonRow(columns, "Failed requests", failureCell),
    ...journeyRows(columns, "latency"),
    ...journeyRows(columns, "availability"),
    comparisonRow(columns, "Monthly cost", (design, report) => costCell(design, report, columns)),
    hasSlos && comparisonRow(columns, "SLOs met", sloCell),
    ...questionRows(columns),
  ];
  return rows.filter((row) => row !== false);
}

export function comparisonRow(columns: Columns, label: string, read: ReadCell, subject?: string): ComparisonRow {
  const cells = columns.map((column): Reading => {
    const { design, report, unavailableReason = "not computed yet" } = column;
    if (design.nodes.size === 0) return { text: NO_VALUE, note: "Empty design" };
    return report === null ? { text: NO_VALUE, note: capitalize(unavailableReason) } : read(design, report, column);
  });
  return { label, subject, cells: withStatuses(columns, cells) };
}

/** Passing is news only if the baseline fails, and nothing is better or worse under other traffic. */
function withStatuses(columns: Columns, readings: readonly Reading[]): readonly ComparisonCell[] {
  const [baseline] = columns;
  const [base] = readings;
  return readings.map(({ badness = Number.NaN, ...cell }, index) => {
    const isComparable = !changesTraffic(baseline.design, columns[index]?.design ?? baseline.design);
    const isNews = cell.status !== "good" || (base?.status === "bad" && isComparable);
    const difference = isComparable && cell.text !== base?.text ? badness - (base?.badness ?? Number.NaN) : 0;
    const change = difference < 0 ? "better" : difference > 0 ? "worse" : undefined;
    return { ...cell, status: isNews ? cell.status : undefined, change };
  });
}

const statusOf = (isBad: boolean): ComparisonCell["status"] => (isBad ? "bad" : "good");

function tileCell({ value, unit, status, metric, detail }: MetricTile): ComparisonCell {
  if (value === NO_VALUE) return { text: value, note: capitalize(detail.replace(/^, /, "")) };
  return { text: `${value} ${unit}`.trim(), status: statusOf(status === "missed"), metric };
}

function throughputCell(design: Design, report: AnalysisReport): Reading {
  if (maxLoadOf(report) === 0) return { text: noLoadMeetsSlo, status: "bad", badness: 0 };
  const perSecond = maxThroughputOf(report) ?? (unlimitedUpTo(report) === null ? Number.NaN : Number.MAX_VALUE);
  const cell = { ...tileCell(headlineTiles(design, report, null).throughput), badness: -perSecond };
  const { loadLimit } = limitsOf(report);
  if (cell.text === NO_VALUE || loadLimit === null) return cell;
  const limit =
    loadLimit.journey === null
      ? nodeName(design, bottleneckIdOf(report))
      : `the SLO of ${journeyPhrase(design, loadLimit.journey)}`;
  const note = isUnscaled(report) ? `Set by ${limit}, without scaling` : `Set by ${limit}`;
  return { ...cell, note, status: statusOf(failsAtLoad(report)) };
}

function bottleneckIdOf(report: AnalysisReport): string {
  const { cause, node } = limitsOf(report).loadLimit ?? {};
  return (cause === "saturation" ? bottleneckOf(report) : node) ?? "";
}

function overloadCell(design: Design, report: AnalysisReport): Reading {
  const names = nodeNames(design, overloadedNow(report));
  const { length } = names;
  const note = length === 0 ? undefined : formatNameList(names, 2);
  return { text: formatCount(length), note, status: statusOf(length > 0), badness: length };
}

function failureCell(_: Design, report: AnalysisReport): Reading {
  const outcome = designOutcome(report.journeys);
  if (outcome === null) return { text: "Not checked" };
  const { failed } = sharesOf(outcome);
  return { text: formatShare(failed), status: statusOf(mostFailingRow(report) !== null), badness: failed };
}

function costCell(design: Design, report: AnalysisReport, columns: Columns): Reading {
  const tile = headlineTiles(design, report, null).cost;
  const unpriced = columns.map((column) => column.report && excludedComponents(column.report.cost).unpriced.join());
  const badness = unique(unpriced).length === 1 ? (report.cost.monthlyTotal ?? undefined) : undefined;
  return { ...tileCell(tile), badness, ...(tile.status === "missed" && { note: tile.detail }) };
}

function sloCell(_: Design, { verdict: { slos } }: AnalysisReport): Reading {
  if (slos.length === 0) return { text: "None set" };
  const missedCount = slos.filter(({ met }) => !met).length;
  const text = `${slos.length - missedCount} of ${slos.length}`;
  return { text, status: statusOf(missedCount > 0), badness: missedCount };
}

function sloOf(report: AnalysisReport, id: string, metric: JourneyMetric): SloResult | undefined {
  if (metric === "latency") return displayedLatencySlo(report, id);
  return report.verdict.slos.find((slo) => slo.type === metric && slo.journey === id);
}

function formatTarget(slo: SloResult | undefined): string {
  if (slo === undefined) return "No SLO";
  const percentile = slo.type === "latency" && slo.percentile !== 99 ? `p${slo.percentile} ` : "";
  return `${percentile}SLO ${formatSloValues(slo).target}`;
}

function latencyCell(design: Design, report: AnalysisReport, id: string): Reading {
  const cell = tileCell(headlineTiles(design, report, id).latency);
  const journey = findRow(report.journeys, id);
  if (journey === undefined || cell.text === NO_VALUE) return cell;
  const p99 = lacksLatency(report.verdict, journey) ? null : journey.latencyMs.p99;
  return { ...cell, badness: p99 ?? Number.MAX_VALUE };
}

/** Availability counts only outages, so an overload doesn't make it bad. */
function availabilityCell(_: Design, report: AnalysisReport, id: string): Reading {
  const journey = findRow(report.journeys, id);
  if (journey === undefined || report.isUnsolved === true) return { text: NO_VALUE, note: "Not computed" };
  const target = sloOf(report, id, "availability")?.target ?? 0;
  return {
    text: formatJourneyAvailability(report.verdict, journey),
    status: statusOf(journey.availability < target),
    badness: -journey.availability,
    metric: { of: "journey", id, figure: "availability" },
  };
}

function journeyRow(columns: Columns, id: string, metric: JourneyMetric): ComparisonRow {
  const owners = columns.filter(({ report }) => findRow(report?.journeys, id) !== undefined);
  const targets = owners.map(({ report }) => report && formatTarget(sloOf(report, id, metric)));
  const read: ReadCell = (design, report) => {
    if (findRow(report.journeys, id) === undefined) return { text: NO_VALUE, note: "No such journey" };
    if (peakRateOf(report) === 0) return { text: NO_VALUE, note: "No traffic" };
    const cell = (metric === "latency" ? latencyCell : availabilityCell)(design, report, id);
    const slo = sloOf(report, id, metric);
    const missesSlo = cell.status === "bad" && slo !== undefined && /\d/.test(cell.text);
    if (missesSlo) return { ...cell, note: `Misses ${formatTarget(slo)}` };
    return unique(targets).length > 1 ? { ...cell, note: formatTarget(slo) } : cell;
  };
  const { design } = owners.at(-1) ?? columns[0];
  return comparisonRow(columns, metric === "latency" ? "p99 latency" : "Availability", read, journeyLabel(design, id));
}

/** Leads with the journey of each design's tile and the one that differs most. Others get a row if they differ. */
function journeyRows(columns: Columns, metric: JourneyMetric): readonly ComparisonRow[] {
  const reports = columns.flatMap(({ report }) => report ?? []);
  // Only a proposal has an ID. Its tiles appear beside the table, so its journey comes first.
  const ordered = columns.toSorted(descending(({ id }) => Number(id !== undefined)));
  const worst = unique(ordered.flatMap(({ report }) => (report && selectedOrWorstRow(report, null, metric)?.id) ?? []));
  const ranked = unique([...worst, mostChangedJourney(reports, metric)]).filter((id) => id !== undefined);
  // An overload changes many journeys at once, so none of them stands out.
  const leading = worst.length > 1 && reports.some(({ verdict }) => verdict.overloaded) ? worst : ranked;
  const optionReports = columns.slice(1).flatMap(({ report }) => report ?? []);
  // The reader chooses between the options, so the journey that separates them stays in view.
  const primary = [...leading, mostChangedJourney(optionReports, metric)];
  return unique([...ranked, ...comparedJourneyIds(reports)]).flatMap((id) => {
    const row = journeyRow(columns, id, metric);
    const readings = unique(row.cells.map(({ text, note }) => `${text} ${note}`));
    if (readings.length === 1 && !worst.includes(id)) return [];
    return { ...row, isSecondary: !primary.includes(id) && !hasRegression(row) };
  });
}

/** Under other traffic no cell is marked as worse, but one can still start to fail. */
function hasRegression({ cells: [base, ...options] }: ComparisonRow): boolean {
  return options.some(({ change, status }) => change === "worse" || (status === "bad" && base?.status !== "bad"));
}

function questionRows(columns: Columns): readonly ComparisonRow[] {
  const titles = new Map<string, string>();
  for (const { questions = [] } of columns)
    for (const [id, { title }] of questions) if (!titles.has(id)) titles.set(id, title);
  // A saved swap has no row, although an option that removes its target turns it into an empty question.
  const compared = [...titles].filter(([id]) => columns[0].design.scenarios.get(id)?.question?.type !== "swap");
  return compared.map(([id, title]) =>
    comparisonRow(columns, title, (design, _, { questions }): ComparisonCell => {
      const outcome = questions?.get(id);
      const reason = design.scenarios.has(id) ? "Not computed" : "Not saved in this design";
      if (outcome === undefined) return { text: NO_VALUE, note: reason };
      const { title: ownTitle, ...cell } = outcome;
      // An option can edit the question.
      const isEdited = ownTitle !== title && !design.scenarios.get(id)?.deletedTargets;
      return isEdited ? { ...cell, note: ownTitle } : cell;
    }),
  );
}
