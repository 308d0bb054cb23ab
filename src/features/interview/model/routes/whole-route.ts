import { catalog } from "#library/catalog.ts";
import { journeyCallsOf } from "#src/analysis/compile/journey-calls.ts";
import { reachedBy } from "#src/analysis/metrics/edge-uses.ts";
import { routableEdges } from "#src/analysis/paths/pass-through-path.ts";
import type { Design } from "#src/core/design/document.ts";
import type { Route } from "#src/core/design/route.ts";

/** Lists all of a journey's calls, including guesses. A component without connections stays unlisted. */
export function wholeRouteOf(design: Design, journeyId: string): Route {
  return [...reachedBy(design, journeyId)]
    .filter((caller) => routableEdges(design, caller).length > 0)
    .map((caller) => ({ caller, calls: journeyCallsOf(design, catalog, journeyId, caller) }));
}
