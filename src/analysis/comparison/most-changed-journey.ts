import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { findRow, rowsAndSloTotals } from "#src/core/results/journey-rows.ts";
import { idsOf, maxBy, unique } from "#src/core/util/collections.ts";

export type JourneyMetric = "latency" | "availability";

/** A p99 or an unavailability that differs by a smaller factor isn't worth pointing out. */
const notableFactor = 1.1;

/** Returns the IDs of the rows that the designs' journey tables have. */
export function comparedJourneyIds(reports: readonly AnalysisReport[]): readonly string[] {
  return unique(reports.flatMap((report) => idsOf(rowsAndSloTotals(report))));
}

/** Returns the ID of the row whose metric differs by the largest factor, unless none differs notably. */
export function mostChangedJourney(reports: readonly AnalysisReport[], metric: JourneyMetric): string | undefined {
  function spreadOf(id: string): number {
    const values = reports.flatMap(({ journeys }) => {
      const journey = findRow(journeys, id);
      if (journey === undefined || journey.offeredPerSecond === 0) return [];
      return metric === "latency" ? (journey.latencyMs.p99 ?? Number.MAX_VALUE) : 1 - journey.availability;
    });
    return Math.max(...values) / Math.min(...values);
  }
  const notable = comparedJourneyIds(reports).filter((id) => spreadOf(id) > notableFactor);
  return maxBy(notable, spreadOf);
}
