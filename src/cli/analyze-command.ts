import { askQuestions, formatQuestions } from "#src/api/ask-questions.ts";
import { measurementsField } from "#src/api/prepare.ts";
import { solvedStateOf } from "#src/api/solved-state.ts";
import { analyzeGuesses, formatGuesses, reportGuesses } from "#src/core/assumptions/report-guesses.ts";
import { formatTrafficWarnings } from "#src/core/assumptions/traffic-warnings.ts";
import { comparisonTable } from "#src/core/calibration/format-comparison.ts";
import { findModelGaps } from "#src/core/compile/refinement/find-model-gaps.ts";
import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { describeGuessedRoutes, withRouteNote } from "#src/core/editing/journeys/guessed-routes.ts";
import { describeAssumedMachines } from "#src/core/metrics/assumed-machines.ts";
import { bottleneckRows } from "#src/core/metrics/bottleneck-rows.ts";
import { costHeadline, formatBudgetStatus } from "#src/core/metrics/cost-text.ts";
import { costLineTitle, costOwnerName, formatCostLine } from "#src/core/metrics/definitions/cost-metrics.ts";
import { nodeMetrics } from "#src/core/metrics/definitions/node-metrics.ts";
import { formatThroughput } from "#src/core/metrics/headline-metrics.ts";
import { journeySloVerdict } from "#src/core/metrics/journey-slo-verdict.ts";
import { describeReplicatedArrivals } from "#src/core/metrics/replicated-arrivals.ts";
import { describeRefinement } from "#src/core/metrics/text/describe-refinement.ts";
import { describeUnsolved } from "#src/core/metrics/text/describe-unsolved.ts";
import {
  describeLimitWithoutScaling,
  describePartialCoverage,
  formatHeadline,
  formatSlo,
  missedSlos,
} from "#src/core/metrics/text/format-verdict.ts";
import { isVendorScaled } from "#src/core/metrics/text/resource-text.ts";
import { formatNodeUtilization } from "#src/core/metrics/text/utilization-text.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { isHeldBack } from "#src/core/results/loads-report.ts";
import { likelyRanges } from "#src/core/uncertainty/likely-ranges.ts";
import { descending } from "#src/core/util/collections.ts";
import { formatCount, formatMultiple, inSentence, NO_VALUE } from "#src/core/util/format.ts";
import type { SolvedState } from "#src/core/what-if/affected-subgraph.ts";
import { type Blocks, table, titled } from "#src/io/report/document.ts";
import { dataTable, metricCells } from "#src/io/report/tables/data-table.ts";
import { journeyColumns, peakBacklogColumns } from "#src/io/report/tables/latency-tables.ts";
import { shardTable } from "#src/io/report/tables/shard-table.ts";
import { writeText } from "#src/io/report/write-text.ts";
import { exitCodes, InvalidInputError } from "./cli-errors.ts";
import { formatFindingLines } from "./finding-lines.ts";
import type { ImportFlags } from "./import-options.ts";
import { streamJsonLines } from "./json-lines.ts";
import { withDesign } from "./read-design.ts";
import { reportCliError } from "./report-error.ts";
import { printToStderr } from "./standard-streams.ts";
import { formatUncertaintyLines } from "./uncertainty-lines.ts";

export interface AnalyzeOptions extends ImportFlags {
  readonly load: number;
  readonly scale?: boolean;
  readonly scenario?: string;
  readonly check?: boolean;
  readonly strict?: boolean;
  readonly all?: boolean;
  readonly json?: boolean;
}

/** Analyzes every file, even if one fails, and returns the highest exit code. */
export async function analyzeAll(
  files: readonly string[],
  options: AnalyzeOptions,
  print: (text: string) => void,
): Promise<number> {
  if (options.json === true && files.length > 1)
    throw new InvalidInputError([`--json accepts one file, but got ${files.length}`]);
  let exitCode: number = exitCodes.done;
  for (const [index, file] of files.entries()) {
    if (files.length > 1) print(`${index === 0 ? "" : "\n"}${file}`);
    try {
      exitCode = Math.max(exitCode, await analyze(file, options, print));
    } catch (error) {
      exitCode = Math.max(exitCode, reportCliError(error));
    }
  }
  return exitCode;
}

/** Prints the analysis of a file. Returns exit code 1 if `check` or `strict` is set and the design fails the check. */
export async function analyze(file: string, options: AnalyzeOptions, print: (text: string) => void): Promise<number> {
  return withDesign(file, options, (design) => printAnalysis(file, design, options, print));
}

/** Loads the simulator only if the design needs it. Loading code is a sixth of a typical run. */
async function reportToShow(state: SolvedState): Promise<AnalysisReport> {
  const gaps = findModelGaps(state.analysis, state.report.load);
  if (gaps.length === 0) return state.report;
  const { refinedReport, refineMetrics } = await import("#src/core/analysis/refined-report.ts");
  return refinedReport(state, refineMetrics(state, { gaps }));
}

async function printAnalysis(
  file: string,
  design: Design,
  options: AnalyzeOptions,
  print: (text: string) => void,
): Promise<number> {
  // Only the JSON report needs request paths and the full set of metrics.
  const state = solvedStateOf(design, options, options.json === true ? {} : { pathsOf: [], isBrief: true });
  const report = await reportToShow(state);
  if (options.json === true) {
    const { analysisJson } = await import("#src/api/analysis-json.ts");
    for (const lines of streamJsonLines(analysisJson(state, report, design))) print(lines);
  } else {
    print(await formatSummary(state, report, options.all === true));
    const [headings, rows] = comparisonTable(design, measurementsField(design).measurements ?? []);
    if (rows.length > 0)
      print(["", ...writeText(titled(2, "Predicted and measured", table(headings, rows)))].join("\n"));
  }
  const { strict = false, check = false } = options;
  const coverage = describePartialCoverage(design, report.verdict);
  if (coverage && strict) printToStderr(`${file}: error: ${coverage} Add the missing traffic or connections.`);
  else if (coverage && check) printToStderr(`${file}: warning: ${coverage} Use --strict to fail the check.`);
  const fails = !report.verdict.passed || (strict && coverage !== null);
  return (check || strict) && fails ? exitCodes.targetMissed : exitCodes.done;
}

const maxGuessRows = 20;

const maxBillRows = 5;

/** Lists the most expensive items as arithmetic. */
function formatBill({ design }: SolvedState, report: AnalysisReport, showAll: boolean): readonly string[] {
  const rows = report.cost.lines
    .filter(({ monthlyCost }) => monthlyCost)
    .toSorted(descending(({ monthlyCost }) => monthlyCost ?? 0))
    .map((line) => `  ${costOwnerName(design, line)}, ${inSentence(costLineTitle(line))}: ${formatCostLine(line)}`);
  if (showAll || rows.length <= maxBillRows + 1) return rows;
  return [...rows.slice(0, maxBillRows), `  Use --all to list ${rows.length - maxBillRows} more items.`];
}

function componentTable(design: Design, { nodes }: AnalysisReport): Blocks {
  const hasHeldBack = nodes.some(isHeldBack);
  const rows = nodes
    .filter(({ capacityPerSecond }) => capacityPerSecond !== null)
    .map((node) => {
      const { cell, columns } = metricCells(nodeMetrics, node, { of: "node", id: node.id });
      return {
        Component: nodeName(design, node.id),
        ...columns("arrivalsPerSecond"),
        ...(hasHeldBack && columns("demandPerSecond")),
        Utilization: cell("utilization", { text: formatNodeUtilization(design, node) }),
        ...columns("waitMs.mean", "residenceMs.p99", "headroom"),
        "Instances for 70%": isVendorScaled(design.nodes.get(node.id)) ? NO_VALUE : cell("instancesNeeded"),
        ...columns("monthlyCost"),
        Limit: node.limitingResource ?? "",
      };
    });
  return dataTable("Components", rows);
}

const targetLabels = { met: "met", missed: "MISSED", "not evaluated": "NOT EVALUATED", none: "none set" } as const;

/** `report` is the refined report. Trials compare their results with the analytic one in `state`. */
async function formatSummary(state: SolvedState, report: AnalysisReport, showAll: boolean): Promise<string> {
  const { design } = state;

  const unsolved = describeUnsolved(design, report);
  const lines = [
    ...(unsolved === null ? [] : [`${unsolved.summary}. ${unsolved.cause}.`]),
    `${design.name} at ${formatMultiple(report.load)} peak load`,
  ];
  if (unsolved === null) lines.push(formatHeadline(design, report, "at this load"));
  const withoutScaling = describeLimitWithoutScaling(design, report);
  if (withoutScaling !== "") lines.push(withoutScaling);
  if (report.withScaling !== undefined && report.load !== (design.sizingLoad ?? 1))
    lines.push("Auto-sized counts are those for peak load. Add --scale to size them for this load.");
  const guessedRoutes = describeGuessedRoutes(design, report);
  if (guessedRoutes !== "") lines.push(guessedRoutes);
  const missed = missedSlos(report.verdict);
  if (missed.length > 1 && !report.verdict.overloaded)
    lines.push(...missed.slice(1).map((slo) => `Also missed: ${formatSlo(design, slo)}.`));
  const bottlenecks = bottleneckRows(design, report, 3)
    .filter((row) => row.saturatesAtPerSecond !== null)
    .map(
      ({ name, saturatesAtPerSecond }, index) =>
        `${name} ${index === 0 ? "saturates at" : "at"} ${formatThroughput(report, saturatesAtPerSecond)}`,
    );
  if (bottlenecks.length > 0) lines.push(`Bottlenecks: ${bottlenecks.join(", then ")}.`);
  const likely = likelyRanges(state, { shown: report, isForText: true });
  const budget = formatBudgetStatus(design, report);
  lines.push(
    `${costHeadline(design, report)}.${budget === null ? "" : ` ${budget}`}`,
    ...formatBill(state, report, showAll),
    ...formatUncertaintyLines(state, report, likely, showAll),
    "",
  );
  lines.push(
    ...writeText(
      dataTable(
        "Journeys",
        report.journeys.map((journey) => ({
          ...journeyColumns(design, report, journey, "offeredPerSecond", "completedPerSecond", "p50", "p95", "p99"),
          SLOs: withRouteNote(targetLabels[journeySloVerdict(journey)], design, journey.id),
        })),
      ),
    ),
    ...(report.journeys.some(({ errorRate, latencyMs }) => (errorRate ?? 0) > 0.01 && latencyMs.p99 !== null)
      ? ["Latencies cover only successful requests, so they can fall if slow requests time out."]
      : []),
    "",
    ...writeText(componentTable(design, report)),
    ...report.nodes.flatMap((node) => describeReplicatedArrivals(design, report, node) ?? []),
  );
  const refinement = describeRefinement(design, report);
  if (refinement.length > 0) lines.push("", ...refinement);
  const backlogs = report.nodes.flatMap(({ id, peakBacklog }) =>
    peakBacklog ? { "Backlog in a peak": nodeName(design, id), ...peakBacklogColumns({ id, ...peakBacklog }) } : [],
  );
  if (backlogs.length > 0) lines.push("", ...writeText(dataTable("Backlogs", backlogs)));
  const autoSized = report.nodes.filter((node) => node.autoSized);
  const counts = autoSized.map(({ id, instances }) => `${nodeName(design, id)} × ${formatCount(instances)}`);
  if (counts.length > 0) lines.push("", `Auto-sized instances: ${counts.join(", ")}.`);
  lines.push(...describeAssumedMachines(design, report));
  const shards = report.data.sharding.flatMap((sharding) => shardTable(design, sharding));
  if (shards.length > 0) lines.push("", ...writeText(shards));
  const warnings = formatTrafficWarnings(design);
  if (warnings.length > 0) lines.push("", ...warnings);
  const questions = formatQuestions(design, askQuestions(state, likely), "To answer one, add its text to the design.");
  if (questions.length > 0) lines.push("", ...questions);
  const guesses = formatGuesses(
    // Each guess takes a solve to test, and the questions already cover those that matter.
    showAll ? analyzeGuesses(state, report) : reportGuesses(design, report, {}),
    showAll ? Number.POSITIVE_INFINITY : maxGuessRows,
    "Use --all to list them.",
  );
  if (guesses.length > 0) lines.push("", ...guesses);
  lines.push(...formatFindingLines(report.risks, showAll));
  if (state.whatIfEffects.length > 0)
    lines.push(...(await import("./risk-change-lines.ts")).formatRiskChangeLines(state, showAll));
  const accepted = report.risks.filter(({ acknowledged }) => acknowledged !== undefined);
  if (accepted.length > 0)
    lines.push("", ...accepted.map(({ title, acknowledged }) => `Accepted risk: ${title}. ${acknowledged}`));
  if (report.warnings.length > 0) lines.push("", ...report.warnings.map((warning) => `Note: ${warning}`));
  return lines.join("\n");
}
