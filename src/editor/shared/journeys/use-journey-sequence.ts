import { useMemo } from "react";
import { catalog } from "#library/catalog.ts";
import { traceSequence, withCallIndices } from "#src/core/compile/trace-routing.ts";
import { type JourneySequence, mapCalls } from "#src/core/results/journey-sequence.ts";
import { findById } from "#src/core/util/collections.ts";
import { shouldShowMetrics } from "#src/editor/session/metrics-visibility.ts";
import { useDesign, useSession } from "#src/editor/ui-store/use-session.ts";

/**
 * Returns a journey's calls in the current design, so that their indices are safe to edit by. Latencies are null if
 * metrics are hidden, or until changed calls are solved. Returns null if the design doesn't compile.
 */
export function useJourneySequence(journeyId: string): JourneySequence | null {
  const design = useDesign();
  const isCurrent = useSession(({ reportRevision, modelRevision }) => reportRevision === modelRevision);
  const reported = useSession((state) =>
    shouldShowMetrics(state) ? findById(state.report?.journeys, journeyId)?.flow?.sequence : undefined,
  );
  return useMemo(() => {
    const solved = reported && withCallIndices(design, catalog, reported);
    if (solved !== undefined && isCurrent) return solved;
    const traced = traceSequence(design, catalog, journeyId);
    // Like other metrics, the last latencies stay until the next ones arrive.
    return solved !== undefined && traced !== null && shapeOf(solved) === shapeOf(traced) ? solved : traced;
  }, [design, isCurrent, journeyId, reported]);
}

function shapeOf({ items }: JourneySequence): string {
  return JSON.stringify(mapCalls(items, () => ({ latency: null })));
}
