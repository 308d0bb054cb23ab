import { journeyName, nodeNames } from "#src/core/design/names.ts";
import { availabilityTargetOf } from "#src/core/design/slo-targets.ts";
import { periodDays } from "#src/core/engine/sizing/availability-estimates.ts";
import { formatAssumedMachines } from "#src/core/metrics/assumed-machines.ts";
import { bottleneckRows } from "#src/core/metrics/bottleneck-rows.ts";
import { formatCostExclusions, formatTotalCost } from "#src/core/metrics/cost-text.ts";
import { costMetrics } from "#src/core/metrics/definitions/cost-metrics.ts";
import { designMetrics } from "#src/core/metrics/definitions/design-metrics.ts";
import type { DynamicText, MetricDefinition } from "#src/core/metrics/definitions/metric-definition.ts";
import { outageMetrics } from "#src/core/metrics/definitions/outage-metrics.ts";
import { downtimeCauses } from "#src/core/metrics/downtime-causes.ts";
import {
  formatMaxThroughput,
  formatThroughput,
  limitsOf,
  maxThroughputOf,
  unlimitedUpTo,
} from "#src/core/metrics/headline-metrics.ts";
import { formatDowntime, formatLoadCaveat } from "#src/core/metrics/text/availability-text.ts";
import {
  describeLimitWithoutScaling,
  formatLimitCause,
  formatLoadLimit,
  upperBoundPrefix,
} from "#src/core/metrics/text/format-verdict.ts";
import { selectedOrWorstJourney } from "#src/core/metrics/worst-journey.ts";
import type { JourneyReport } from "#src/core/results/analysis-report.ts";
import { listedRisks } from "#src/core/risks/listed-risks.ts";
import { formatRiskCount } from "#src/core/risks/open-risks.ts";
import { capitalize, formatDurationMs, formatPercent } from "#src/core/util/format.ts";
import { joinWithAnd } from "#src/core/util/intl-text.ts";
import { formatFix, type KeyRisk } from "../block-format.ts";
import type { ReportContext } from "../report-context.ts";
import { costGroups } from "./costs.ts";

const maxRisks = 3;
const minutesPerYear = periodDays.year * 24 * 60;

interface KeyMetric {
  readonly value: string;
  readonly label: string;
  readonly explanation: string;
  readonly formula?: string;
}

/** Describes max throughput, downtime, and cost in sentences, with their formulas. */
export function keyMetrics(context: ReportContext): readonly KeyMetric[] {
  const { report } = context;
  function describeFormula<Row>({ formula, substituted = "" }: MetricDefinition<Row>, row: Row): string {
    const resolveText = (content: DynamicText<Row>) => (typeof content === "string" ? content : content(row, context));
    return `${capitalize(resolveText(formula))}. ${resolveText(substituted).replace(/\.$/, "")}.`;
  }
  const worst = selectedOrWorstJourney(report, null, "availability");
  return [
    { ...maxThroughputMetric(context), formula: describeFormula(designMetrics.maxThroughput, report) },
    {
      ...downtimeMetric(context, worst),
      formula: describeFormula(outageMetrics.downtimeMinutesPerYear, worst ?? report.outages),
    },
    { ...cost(context), formula: describeFormula(costMetrics.monthlyTotal, report.cost) },
  ];
}

function maxThroughputMetric({ design, report }: ReportContext): KeyMetric {
  const [{ loadLimit }, maxThroughput] = [limitsOf(report), maxThroughputOf(report)];
  const label = "max throughput";
  if (loadLimit === null || !maxThroughput) {
    const value = unlimitedUpTo(report) === null ? "–" : formatMaxThroughput(report);
    return { value, label, explanation: formatLoadLimit(design, report) };
  }
  const value = `${upperBoundPrefix(report)}${formatThroughput(report, maxThroughput)}`;
  const cause = `Limited by ${formatLimitCause(design, report, loadLimit)}.`;
  const [first] = bottleneckRows(design, report, 1);
  if (first === undefined) return { value, label, explanation: cause };
  const saturation =
    `${first.name} saturates at ${formatThroughput(report, first.saturatesAtPerSecond)}. ${describeLimitWithoutScaling(design, report)}`.trimEnd();
  return { value, label, explanation: loadLimit.cause === "saturation" ? saturation : `${cause} ${saturation}` };
}

function downtimeMetric({ design, report }: ReportContext, journey: JourneyReport | null): KeyMetric {
  const label = "downtime per year";
  if (journey === null) return { value: "–", label, explanation: "The design has no traffic yet." };
  const target = availabilityTargetOf(design, design.journeys.get(journey.id));
  const mainCause = downtimeCauses(journey).find(
    (cause) => cause.nodeIds.length > 0 && cause.minutesPerYear > journey.downtimeMinutesPerYear / 2,
  );
  const sentences = [
    report.journeys.length > 1 && `For ${journeyName(design, journey.id)}.`,
    target === undefined
      ? "No availability SLO is set."
      : `The ${formatPercent(target)} SLO allows ${formatDurationMs((1 - target) * minutesPerYear * 60_000, { digits: 2 })}.`,
    mainCause && `Main cause: ${joinWithAnd(nodeNames(design, mainCause.nodeIds))}.`,
    formatLoadCaveat(design, report),
  ];
  return { value: formatDowntime(journey), label, explanation: sentences.filter(Boolean).join(" ") };
}

function cost({ design, report }: ReportContext): KeyMetric {
  const { monthlyTotal } = report.cost;
  const label = "per month";
  if (monthlyTotal === null) return { value: "–", label, explanation: "No component has a price yet." };
  const machines = formatAssumedMachines(report);
  const [mostExpensive] = costGroups({ design, report });
  const explanation =
    mostExpensive === undefined || monthlyTotal === 0
      ? "No component incurs a cost."
      : `The largest cost is ${mostExpensive.name}, at ${formatPercent(mostExpensive.cost / monthlyTotal, { digits: 2 })} of the total${mostExpensive.mostly === "" ? "" : `, mostly for ${mostExpensive.mostly}`}.`;
  return {
    value: formatTotalCost(report.cost),
    label,
    explanation:
      `${explanation}${machines && ` Assumes ${machines}.`} ${formatCostExclusions(design, report)}`.trimEnd(),
  };
}

/** Introduces the key risks with the number of open risks, such as "Top 3 of 5 risks." */
export function formatKeyRisksTitle({ report }: Pick<ReportContext, "report">): string {
  const { length } = listedRisks(report.risks);
  if (length === 0) return "No open risks";
  return length > maxRisks ? `Top ${maxRisks} of ${formatRiskCount(length)}` : formatRiskCount(length);
}

export function keyRisks({ report }: Pick<ReportContext, "report">): readonly KeyRisk[] {
  return listedRisks(report.risks)
    .slice(0, maxRisks)
    .map(({ severity, title, impact, fix, prevention }) => ({
      severity,
      title,
      impact,
      prevention,
      fix: formatFix(fix),
    }));
}
