import type { MetricTiles } from "#src/analysis/metrics/metric-tile.ts";
import { formatHandlers, handledByOf } from "#src/analysis/paths/handled-by.ts";
import type { Design } from "#src/core/design/document.ts";
import { journeyPhrase } from "#src/core/design/names.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { unique } from "#src/core/util/collections.ts";

function isRouteGuessed(design: Design, journeyId: string): boolean {
  return handledByOf(design, journeyId)?.isGuess === true;
}

/** Qualifies a journey's SLO status, as in "met (guessed route)". */
export function withRouteNote(status: string, design: Design, journeyId: string): string {
  return isRouteGuessed(design, journeyId) ? `${status} (guessed route)` : status;
}

/** Returns a sentence about the SLOs that depend on a guessed route, or an empty string. */
export function describeGuessedRoutes(design: Design, { verdict }: Pick<AnalysisReport, "verdict">): string {
  const withSlos = unique(verdict.slos.flatMap((slo) => (slo.type === "budget" ? [] : slo.journey)));
  const [id, ...others] = withSlos.filter((journeyId) => isRouteGuessed(design, journeyId));
  const handledBy = id === undefined ? null : handledByOf(design, id);
  if (id === undefined || handledBy === null) return "";
  if (others.length > 0) return `The SLO results of ${others.length + 1} journeys use guessed routes.`;
  return `The SLO result of ${journeyPhrase(design, id)} uses a guessed route to ${formatHandlers(handledBy)}.`;
}

/** Removes the check mark from a tile whose journey meets its SLO only on a guessed route. */
export function markGuessedRoutes(design: Design, tiles: MetricTiles): MetricTiles {
  const marked = { ...tiles };
  for (const key of ["latency", "availability"] as const) {
    const { metric, status, subject, meetsSlo, description = "" } = tiles[key];
    // An overload elsewhere in the design also removes the check mark, but the tile still names the SLO.
    const isMet = status === "met" || (status === "info" && meetsSlo === true);
    if (metric?.of !== "journey" || (status === "info" && !isMet) || !isRouteGuessed(design, metric.id)) continue;
    marked[key] = {
      ...tiles[key],
      ...(isMet && { status: "info", detail: subject ? ", guessed route" : "Guessed route" }),
      description: `${description} The service that handles this journey is a guess.`.trim(),
    };
  }
  return marked;
}
