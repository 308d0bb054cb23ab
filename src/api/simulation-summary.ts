import type { MetricNameOf, MetricReference } from "#src/analysis/metrics/definitions/explain-metric.ts";
import { formatMetricValue, metricHeadingOf } from "#src/analysis/metrics/definitions/headline-metrics.ts";
import { analyticMetricOf } from "#src/analysis/metrics/simulation/analytic-metric-reference.ts";
import { summarizeCompletion } from "#src/analysis/metrics/simulation/completion-rate.ts";
import { describeTotals } from "#src/analysis/metrics/simulation/describe-totals.ts";
import type { DesignRunReport } from "#src/analysis/metrics/simulation/simulate-design.ts";
import type { ComparisonRow, SimulationComparison } from "#src/analysis/metrics/simulation/simulation-comparison.ts";
import type { Design } from "#src/core/design/document.ts";
import { journeyLabel, nodeName } from "#src/core/design/names.ts";
import type { Measured, SimulationReport } from "#src/core/results/simulation-report.ts";
import { keyBy, unique } from "#src/core/util/collections.ts";
import { formatNumber, formatPercent, formatRate } from "#src/core/util/format.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import { type Blocks, paragraphs, type RichCell, table, titledList } from "#src/io/report/document.ts";
import { dataTable } from "#src/io/report/tables/data-table.ts";
import { writeText } from "#src/io/report/write-text.ts";
import { formatSubject } from "./prepare.ts";

const latencyStats = ["mean", "p50", "p90", "p95", "p99", "p999"] as const;
const rates = ["offeredPerSecond", "completedPerSecond", "errorRate"] as const;
const briefMetrics: readonly string[] = [...rates, "p50", "p99", "utilization"];
const maxEventRows = 20;

const verdictLabels = {
  "within-interval": "agrees",
  "within-joint-interval": "agrees",
  "within-stated-error": "within model error",
  off: "OFF",
  unknown: "",
} as const;

interface Measurement {
  readonly name: string;
  readonly metric: MetricReference;
  readonly measured: Measured;
}

/** Formats simulation results as text, with confidence intervals and the analytic model's predictions. */
export function formatSimulationSummary(design: Design, run: DesignRunReport): string {
  const { report, comparison } = run;
  const { load, replications, seconds, seed, scenario, events, warmUp, happenings } = report;
  const totals = describeTotals(design, report);
  // Sample counts would make equal reasons differ.
  const missing = measurementsOf(design, report).flatMap(({ measured }) => measured.reason?.replace(/, .*/, ".") ?? []);
  return writeText([
    ...paragraphs(
      formatSubject(design, load, scenario),
      summarizeCompletion(design, report),
      `Simulated ${formatQuantity(replications, "run")} of ${formatNumber(seconds)} s with seed ${seed} (${formatNumber(events)} events).`,
      `Warm-up: ${warmUp.inWords}`,
      "± shows the 95% confidence interval.",
    ),
    ...simulationTable(design, run),
    ...table(
      ["Journey", "Error cause", "Error rate"],
      report.journeys.flatMap(({ id, errorRateByCause }) =>
        Object.entries(errorRateByCause).map(([cause, ratio]) => [
          journeyLabel(design, id),
          cause,
          formatPercent(ratio),
        ]),
      ),
    ),
    ...throttlingTable(design, report),
    ...table(
      ["Time (first run)", "Event", "Location", "Amount"],
      happenings
        .slice(0, maxEventRows)
        .map(({ atSeconds, type, node, edge, amount }) => [
          `${formatNumber(atSeconds, { digits: 4 })} s`,
          type,
          node === null ? (edge ?? "") : nodeName(design, node),
          amount === 0 ? "" : formatNumber(amount),
        ]),
    ),
    ...paragraphs(
      happenings.length > maxEventRows ? `${happenings.length - maxEventRows} more events aren't shown.` : "",
      summarizeComparison(comparison),
      ...unique(missing).map((reason) => `Missing values: ${reason}`),
    ),
    ...titledList(
      replications === 1 ? "Totals" : `Totals per run (mean of ${replications} runs)`,
      [...totals.run, ...totals.journeys].map((fact) => fact.join(": ")),
    ),
  ]).join("\n");
}

/** A rate limit can reject most calls while the servers behind it are nearly idle. */
function throttlingTable(design: Design, { nodes }: SimulationReport): Blocks {
  const rows = nodes.flatMap(({ id, rateLimit }) => {
    if (rateLimit === null || rateLimit.passedPerSecond >= rateLimit.askedPerSecond) return [];
    return [[nodeName(design, id), formatRate(rateLimit.askedPerSecond), formatRate(rateLimit.passedPerSecond)]];
  });
  return table(["Rate limited", "Calls", "Admitted"], rows);
}

function measurementsOf(design: Design, { journeys, nodes }: SimulationReport): readonly Measurement[] {
  return [
    ...journeys.flatMap((journey) => {
      const { id, intervals, latencyMs } = journey;
      const name = journeyLabel(design, id);
      const row = (stat: MetricNameOf<"journey"> | "errorRate", measured: Measured): Measurement => ({
        name,
        metric:
          stat === "errorRate" ? { of: "compared-journey", id, figure: stat } : { of: "journey", id, figure: stat },
        measured,
      });
      return [
        ...rates.map((stat) => row(stat, { value: journey[stat], halfWidth95: intervals[stat] })),
        ...latencyStats.map((stat) => row(stat, latencyMs[stat])),
      ];
    }),
    ...nodes
      .filter(({ servers, arrivalsPerSecond }) => servers !== null && arrivalsPerSecond > 0)
      .flatMap(({ id, utilization, intervals, waitMs, residenceMs }): readonly Measurement[] => {
        const name = nodeName(design, id);
        const busy = { value: utilization, halfWidth95: intervals.utilization };
        return [
          { name, metric: { of: "compared-node", id, figure: "utilization" }, measured: busy },
          { name, metric: { of: "node", id, figure: "waitMs.mean" }, measured: waitMs.mean },
          { name, metric: { of: "node", id, figure: "residenceMs.p99" }, measured: residenceMs.p99 },
        ];
      }),
  ];
}

/** Lists each metric's simulated value, confidence interval, and analytic prediction. */
export function simulationTable(design: Design, { report, comparison }: DesignRunReport, isBrief = false): Blocks {
  const comparisons = keyBy(comparison.rows, (row) => JSON.stringify(analyticMetricOf(row)));
  const rows = measurementsOf(design, report)
    .filter(({ metric }) => !isBrief || briefMetrics.includes(metric.figure))
    .map(({ name, metric, measured }) => {
      const { theory = null, verdict = "unknown" } = comparisons.get(JSON.stringify(metric)) ?? {};
      const cell = (value: number | null): RichCell => ({ text: formatMetricValue(metric, value), value });
      const isTooWide = verdict === "unknown" && theory !== null && measured.halfWidth95 !== null;
      return {
        Name: name,
        Metric: metricHeadingOf(metric),
        Simulated: cell(measured.value),
        "±": cell(measured.halfWidth95),
        Analytic: comparison.withoutTheory === null ? cell(theory) : "",
        Result: isTooWide ? "inconclusive" : verdictLabels[verdict],
      };
    });
  return dataTable("Simulated metrics", rows);
}

function summarizeComparison({ rows, withoutTheory }: SimulationComparison): string {
  if (withoutTheory !== null) return `No comparison with the analytic model: ${withoutTheory}`;
  const count = (wanted: ComparisonRow["verdict"]): number => rows.filter(({ verdict }) => verdict === wanted).length;
  const total = rows.length - count("unknown");
  if (total === 0) return "The analytic model has no metrics to compare.";
  return `The analytic model matches ${total - count("off")} of ${total} simulated metrics, within the margin of error.`;
}
