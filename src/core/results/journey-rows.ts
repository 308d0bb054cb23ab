import { journeyIdOf } from "#src/core/design/ids.ts";
import { findById } from "#src/core/util/collections.ts";
import type { AnalysisReport, JourneyReport } from "./analysis-report.ts";

interface WithServices<Row> {
  readonly id: string;
  readonly services?: readonly Row[];
}

/** Returns the rows of the journey table: a journey's services if it branches, and otherwise the journey itself. */
export function rowsOf<Row>(journeys: readonly (Row & WithServices<NoInfer<Row>>)[]): readonly Row[] {
  return journeys.flatMap((journey): readonly Row[] => journey.services ?? [journey]);
}

/** Like `rowsOf`, but a journey that branches also stays, before its rows, if its total has an SLO. */
export function rowsAndSloTotals({
  journeys,
  verdict,
}: Pick<AnalysisReport, "journeys" | "verdict">): readonly JourneyReport[] {
  const hasSlo = (id: string): boolean => verdict.slos.some((slo) => slo.type !== "budget" && slo.journey === id);
  return journeys.flatMap((journey) =>
    journey.services && hasSlo(journey.id) ? [journey, ...journey.services] : rowsOf<JourneyReport>([journey]),
  );
}

/** Finds the result of a journey or of one of its rows. */
export function findRow<Row extends { readonly id: string }>(
  journeys: readonly (Row & WithServices<NoInfer<Row>>)[] | undefined,
  id: string | null,
): Row | undefined {
  const journey = id === null ? undefined : findById(journeys, journeyIdOf(id));
  return journey?.id === id ? journey : findById(journey?.services, id);
}
