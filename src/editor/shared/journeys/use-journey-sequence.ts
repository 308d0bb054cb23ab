import { useMemo } from "react";
import { catalog } from "#library/catalog.ts";
import { traceSequence, withCallIndices } from "#src/analysis/compile/trace-routing.ts";
import { asJourney, type EditedJourney } from "#src/analysis/editing/journeys/as-journey.ts";
import type { Design } from "#src/core/design/document.ts";
import { journeyIdOf } from "#src/core/design/ids.ts";
import { listedCalls } from "#src/core/design/route.ts";
import { findRow } from "#src/core/results/journey-rows.ts";
import { type JourneySequence, mapCalls } from "#src/core/results/journey-sequence.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import { shouldShowMetrics } from "#src/editor/session/metrics-visibility.ts";
import { useDesign, useSession } from "#src/editor/ui-store/use-session.ts";

/**
 * Returns a journey's calls in the current design, so that their indices are safe to edit by. Latencies are null if
 * metrics are hidden, or until changed calls are solved. Returns null if the design doesn't compile. A row's sequence
 * refers to the design and journey that `asJourney` returns, because that is what an edit changes.
 */
export function useJourneySequence(journeyId: string): JourneySequence | null {
  const design = useDesign();
  const isCurrent = useSession(({ reportRevision, modelRevision }) => reportRevision === modelRevision);
  const reported = useSession((state) =>
    shouldShowMetrics(state) ? findRow(state.report?.journeys, journeyId)?.flow?.sequence : undefined,
  );
  return useMemo(() => {
    const edited = asJourney(design, journeyId);
    const own = reported && (edited.design === design ? reported : renumbered(reported, design, edited));
    const solved = own && withCallIndices(edited.design, catalog, own);
    if (solved !== undefined && isCurrent) return solved;
    const traced = traceSequence(edited.design, catalog, edited.journeyId);
    // Like other metrics, the last latencies stay until the next ones arrive.
    return solved !== undefined && traced !== null && shapeOf(solved) === shapeOf(traced) ? solved : traced;
  }, [design, isCurrent, journeyId, reported]);
}

/** Drops the call indices at the callers whose lists change when a row becomes a journey. */
function renumbered(row: JourneySequence, design: Design, edited: EditedJourney): JourneySequence {
  const before = design.journeys.get(journeyIdOf(row.journey)) ?? {};
  const after = edited.design.journeys.get(edited.journeyId) ?? {};
  const items = mapCalls(row.items, ({ caller }) =>
    sameJson(listedCalls(before, caller), listedCalls(after, caller)) ? {} : { callIndex: null },
  );
  return { ...row, journey: edited.journeyId, items };
}

function shapeOf({ items }: JourneySequence): string {
  return JSON.stringify(mapCalls(items, () => ({ latency: null })));
}
