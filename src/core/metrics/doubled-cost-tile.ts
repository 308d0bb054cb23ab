import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { formatMoney } from "#src/core/util/format.ts";
import { emptyTile, type MetricTile } from "./metric-tile.ts";

const label = "At 2× traffic";

/** Returns the tile for the monthly cost at twice the report's load. */
export function doubledCostTile({ cost: { monthlyTotal, doubledMonthlyTotal } }: AnalysisReport): MetricTile {
  if (monthlyTotal === null || doubledMonthlyTotal === null) return emptyTile(label, "No prices yet");
  const extra = doubledMonthlyTotal - monthlyTotal;
  return {
    label,
    value: formatMoney(doubledMonthlyTotal),
    unit: "",
    status: "info",
    detail: extra > 0 ? `${formatMoney(extra)} more per month` : "Same cost",
    description:
      "Includes the usage and the instances that twice the load needs. Components that can't scale out keep their size.",
  };
}
