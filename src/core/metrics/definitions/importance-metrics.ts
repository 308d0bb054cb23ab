import type { ImportanceMeasures } from "#src/core/engine/reliability/importance-measures.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { formatDurationMs, formatMoney, formatMultiple, formatNumber, formatPercent } from "#src/core/util/format.ts";
import { formatImprovementUnits } from "../text/availability-text.ts";
import { findReportedNode } from "./element-lookup.ts";
import type { Explanation, ExplanationContext } from "./explanation.ts";
import { buildExplanation, exact, type MetricDefinition } from "./metric-definition.ts";

const byDerivative = exact(
  "Importance from one pass over the binary decision diagram",
  "Birnbaum 1969; Rausand and Høyland 2004, ch. 5",
);
const failureSettings = ["instances", "standbys", "mtbfHours", "mttrMinutes", "failureDetectionMs", "promotionMs"];

export const importanceMetrics = {
  birnbaum: {
    title: "Birnbaum importance",
    shortTitle: "Birnbaum",
    unit: "share",
    digits: 2,
    read: ({ birnbaum }) => birnbaum,
    formula:
      "I = Q with the component down − Q with the component up, the probability that this component determines the outcome",
    substituted: ({ birnbaum }) =>
      `This component alone determines whether any requests fail ${formatPercent(birnbaum)} of the time`,
  },
  criticality: {
    title: "criticality",
    shortTitle: "Criticality",
    unit: "share",
    digits: 2,
    read: ({ criticality }) => criticality,
    formula:
      "1 − (Q if the component never fails) / Q, the fraction of the time with any impact that its failures cause",
    substituted: ({ criticality, riskReductionWorth }) =>
      riskReductionWorth === null
        ? "This component's failures cause every outage."
        : `${formatPercent(criticality)} = 1 − 1 / ${formatNumber(riskReductionWorth)}`,
  },
  riskAchievementWorth: {
    title: "risk achievement worth",
    shortTitle: "Impact if down",
    unit: "multiple",
    digits: 2,
    read: ({ riskAchievementWorth }) => riskAchievementWorth,
    formula: "(Q if the component is always down) / Q",
    substituted: ({ riskAchievementWorth }) =>
      `${formatMultiple(riskAchievementWorth)} the time with any impact if this component is always down`,
  },
  riskReductionWorth: {
    title: "risk reduction worth",
    shortTitle: "Impact if always up",
    unit: "divisor",
    nullText: "none",
    read: ({ riskReductionWorth }) => riskReductionWorth,
    formula: "Q / (Q if the component never fails)",
    substituted: ({ riskReductionWorth }) =>
      riskReductionWorth === null
        ? "There are no outages if this component never fails."
        : `${formatMultiple(riskReductionWorth)} less time with any impact if this component never fails`,
  },
} as const satisfies Readonly<Record<keyof ImportanceMeasures, MetricDefinition<ImportanceMeasures>>>;

/**
 * Explains a node's importance for overall availability. Returns null if the node doesn't exist or no exact result is
 * available.
 */
export function explainImportance(
  context: ExplanationContext,
  id: string,
  name: keyof typeof importanceMetrics,
): Explanation | null {
  const component = findReportedNode(context, id);
  const importance = component?.report.importance ?? null;
  if (component === null || importance === null) return null;
  return buildExplanation<ImportanceMeasures>(context, importanceMetrics[name], {
    ...component,
    row: importance,
    values: [
      {
        symbol: "q",
        meaning: `unavailability of ${component.name}`,
        value: formatPercent(1 - component.report.availability),
      },
      {
        symbol: "Q",
        meaning: "probability that any requests fail",
        value: formatPercent(1 - context.report.outages.availability),
      },
      { symbol: "I", meaning: "Birnbaum importance", value: formatPercent(importance.birnbaum) },
    ],
    settings: failureSettings,
    exactness: byDerivative,
  });
}

type Improvement = AnalysisReport["outages"]["improvements"][number];

const formatSavedDowntime = ({ downtimeSavedMinutesPerYear }: Improvement) =>
  formatDurationMs(downtimeSavedMinutesPerYear * 60_000, { digits: 2 });

export const improvementMetrics = {
  downtimeSavedMinutesPerYear: {
    title: ({ setting }) => `time with any impact saved by one more ${setting.slice(0, -1)}`,
    shortTitle: "Saved per year",
    unit: "minutes",
    digits: 2,
    read: ({ downtimeSavedMinutesPerYear }) => downtimeSavedMinutesPerYear,
    formula: "I · (q − q with one more unit) × 365.25 days, because that time is linear in each component's uptime",
    substituted: (improvement, { report }) => {
      const { monthlyCost } = improvement;
      const currentDowntime = formatDurationMs(report.outages.downtimeMinutesPerYear * 60_000, { digits: 2 });
      const price =
        monthlyCost === null ? "The cost is unknown." : `The extra cost is ${formatMoney(monthlyCost)}/month.`;
      return `With ${formatImprovementUnits(improvement)}, time with any impact drops by ${formatSavedDowntime(improvement)} from ${currentDowntime} per year. ${price}`;
    },
  },
  monthlyCost: {
    title: ({ setting }) => `cost of one more ${setting.slice(0, -1)}`,
    shortTitle: "Monthly cost",
    unit: "money",
    digits: 2,
    nullText: "no price",
    read: ({ monthlyCost }) => monthlyCost,
    formula: "monthly cost with one more unit − current monthly cost",
    substituted: (improvement) =>
      improvement.monthlyCost === null
        ? "The price is unknown."
        : `${formatMoney(improvement.monthlyCost)}/month for ${formatSavedDowntime(improvement)} less time with any impact per year`,
    settings: ["billing", "cpusPerInstance", ...failureSettings],
    exactness: exact("Quantity × unit price", "Price list"),
  },
} as const satisfies Readonly<Record<string, MetricDefinition<Improvement>>>;

/** Explains the benefit or cost of adding one unit to a node. Returns null if the report has no such improvement. */
export function explainImprovement(
  context: ExplanationContext,
  id: string,
  name: keyof typeof improvementMetrics,
): Explanation | null {
  const component = findReportedNode(context, id);
  const found = context.report.outages.improvements.find(({ node }) => node === id);
  const importance = component?.report.importance ?? null;
  if (component === null || found === undefined || importance === null) return null;
  const metric: MetricDefinition<Improvement> = improvementMetrics[name];
  return buildExplanation(context, metric, {
    ...component,
    row: found,
    values: [{ symbol: "I", meaning: "Birnbaum importance", value: formatPercent(importance.birnbaum) }],
    settings: failureSettings,
    exactness: byDerivative,
  });
}
