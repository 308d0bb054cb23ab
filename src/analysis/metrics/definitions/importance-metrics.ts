import { exact } from "#src/core/engine/model/accuracy.ts";
import type { ImportanceMeasures } from "#src/core/engine/reliability/importance-measures.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { formatImprovementUnits } from "../text/availability-text.ts";
import { metricsOf } from "./metric-definition.ts";

const byDerivative = exact(
  "Importance from one pass over the binary decision diagram",
  "Birnbaum 1969; Rausand and Høyland 2004, ch. 5",
);

export const importanceMetrics = metricsOf<ImportanceMeasures>()({
  birnbaum: {
    title: "Birnbaum importance",
    shortTitle: "Birnbaum",
    unit: "share",
    digits: 2,
    formula: "The probability that any requests fail with this component down − the same with it up",
    exactness: byDerivative,
  },
  criticality: {
    title: "criticality",
    shortTitle: "Criticality",
    unit: "share",
    digits: 2,
    formula: "The fraction of the time with any impact that this component's failures cause",
    exactness: byDerivative,
  },
  riskAchievementWorth: {
    title: "risk achievement worth",
    shortTitle: "Impact if down",
    unit: "multiple",
    digits: 2,
    formula: "time with any impact if this component is always down / current time with any impact",
    exactness: byDerivative,
  },
  riskReductionWorth: {
    title: "risk reduction worth",
    shortTitle: "Impact if always up",
    unit: "divisor",
    nullText: "none",
    formula: "current time with any impact / time with any impact if this component never fails",
    exactness: byDerivative,
  },
});

type Improvement = AnalysisReport["outages"]["improvements"][number];

export const improvementMetrics = metricsOf<Improvement>()({
  downtimeSavedMinutesPerYear: {
    title: (row) => `time with any impact saved with ${formatImprovementUnits(row)}`,
    shortTitle: "Saved per year",
    unit: "minutes",
    digits: 2,
    formula: "the component's Birnbaum importance × the uptime that the new count adds × 365.25 days",
    exactness: byDerivative,
  },
  monthlyCost: {
    title: (row) => `added cost of ${formatImprovementUnits(row)}`,
    shortTitle: "Monthly cost",
    unit: "money",
    digits: 2,
    nullText: "no price",
    formula: "monthly cost with the new count − current monthly cost",
    exactness: exact("Quantity × unit price", "Price list"),
  },
});
