import { useMemo } from "react";
import { catalog } from "#library/catalog.ts";
import { traceSequence } from "#src/analysis/compile/trace-routing.ts";
import { designWithRow } from "#src/analysis/paths/split-by-service.ts";
import { findRow } from "#src/core/results/journey-rows.ts";
import { type JourneySequence, mapCalls } from "#src/core/results/journey-sequence.ts";
import { shouldShowMetrics } from "#src/editor/session/metrics-visibility.ts";
import { useDesign, useSession } from "#src/editor/ui-store/use-session.ts";

/**
 * Returns the calls of a journey or row in the current design. Latencies are null if metrics are hidden, or until
 * changed calls are solved. Returns null if the design doesn't compile.
 */
export function useJourneySequence(journeyId: string): JourneySequence | null {
  const design = useDesign();
  const isCurrent = useSession(({ reportRevision, modelRevision }) => reportRevision === modelRevision);
  const solved = useSession((state) =>
    shouldShowMetrics(state) ? findRow(state.report?.journeys, journeyId)?.flow?.sequence : undefined,
  );
  return useMemo(() => {
    if (solved !== undefined && isCurrent) return solved;
    const traced = traceSequence(designWithRow(design, journeyId), catalog, journeyId);
    // Like other metrics, the last latencies stay until the next ones arrive.
    return solved !== undefined && traced !== null && shapeOf(solved) === shapeOf(traced) ? solved : traced;
  }, [design, isCurrent, journeyId, solved]);
}

function shapeOf({ items }: JourneySequence): string {
  return JSON.stringify(mapCalls(items, () => ({ latency: null })));
}
