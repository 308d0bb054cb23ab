import { catalog } from "#library/catalog.ts";
import { journeyCallsOf } from "#src/analysis/compile/journey-calls.ts";
import { reachedBy } from "#src/analysis/metrics/edge-uses.ts";
import type { Design } from "#src/core/design/document.ts";
import { withListedCalls } from "#src/core/design/route.ts";
import { sameJson } from "#src/core/util/same-json.ts";

/** Lists the calls that these journeys made in `before`, at each caller where `after` would change them. */
export function keepJourneyCalls(before: Design, after: Design, journeyIds: readonly string[]): Design {
  const journeys = new Map(after.journeys);
  for (const id of journeyIds)
    for (const caller of reachedBy(before, id)) {
      const [journey, calls] = [journeys.get(id), journeyCallsOf(before, catalog, id, caller)];
      if (journey !== undefined && !sameJson(calls, journeyCallsOf(after, catalog, id, caller)))
        journeys.set(id, withListedCalls(journey, caller, calls));
    }
  return { ...after, journeys };
}
