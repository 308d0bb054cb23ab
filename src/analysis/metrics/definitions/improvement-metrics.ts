import { exact } from "#src/core/engine/model/accuracy.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { formatImprovementUnits } from "../text/availability-text.ts";
import { metricsOf } from "./metric-definition.ts";

const byDerivative = exact(
  "Importance from one pass over the binary decision diagram",
  "Birnbaum 1969; Rausand and Høyland 2004, ch. 5",
);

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
