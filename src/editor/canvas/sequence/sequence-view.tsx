import { type ReactElement, useLayoutEffect, useMemo, useState } from "react";
import { layoutSequence } from "#src/analysis/appearance/sequence/layout-sequence.ts";
import { journeyIdAfter } from "#src/analysis/editing/rates/row-to-journey.ts";
import { designWithRow } from "#src/analysis/paths/split-by-service.ts";
import { journeyLabel } from "#src/core/design/names.ts";
import { findRow } from "#src/core/results/journey-rows.ts";
import { type JourneySequence, mapCalls, sequenceCalls } from "#src/core/results/journey-sequence.ts";
import { shouldShowMetrics } from "#src/editor/session/metrics-visibility.ts";
import { useSelectedRow } from "#src/editor/shared/journeys/selected-row.ts";
import { useJourneySequence } from "#src/editor/shared/journeys/use-journey-sequence.ts";
import { useIsSimulating } from "#src/editor/ui-store/playback.ts";
import { useDesign, useSession } from "#src/editor/ui-store/use-session.ts";
import { EmptyState } from "#src/editor/widgets/empty-state.tsx";
import styles from "./sequence.module.css";
import { SequenceSheet } from "./sequence-sheet.tsx";

/** A wide sequence shrinks to fit, down to this scale. A wider one would be hard to read, so it scrolls. */
const minZoom = 0.8;

/** Shows the selected journey as a sequence diagram, in place of the diagram. */
export function SequenceView(): ReactElement | null {
  const journeyId = useSelectedRow();
  // The selected call and the focus stay when an edit makes a row a journey.
  const key = useSession(({ design }) => journeyIdAfter(design, journeyId ?? ""));
  return journeyId === null ? null : <JourneySequenceView key={key} journeyId={journeyId} />;
}

function JourneySequenceView({ journeyId }: { readonly journeyId: string }): ReactElement {
  const stored = useDesign();
  const design = designWithRow(stored, journeyId);
  const problem = useSession(({ analysisProblems }) => analysisProblems[0]?.message);
  // The latencies describe the analysis, which a simulation's failures would contradict.
  const isSimulating = useIsSimulating();
  const showMetrics =
    useSession((state) => shouldShowMetrics(state) && findRow(state.report?.journeys, journeyId) !== undefined) &&
    !isSimulating;
  const nodes = useSession(({ report }) => (showMetrics ? report?.nodes : undefined));
  const sequence = useSteadySequence(journeyId);
  const [expanded, setExpanded] = useState<ReadonlySet<string>>(new Set());
  const [scroller, setScroller] = useState<HTMLElement | null>(null);
  const [width, setWidth] = useState(0);
  useLayoutEffect(() => {
    if (scroller === null) return;
    const measure = (): void => setWidth(scroller.clientWidth);
    const observer = new ResizeObserver(measure);
    observer.observe(scroller);
    measure();
    return () => observer.disconnect();
  }, [scroller]);
  const layout = useMemo(
    () => sequence && layoutSequence(design, sequence, { width, showMetrics, nodes, expanded, isInteractive: true }),
    [design, sequence, width, showMetrics, nodes, expanded],
  );
  const fit = layout === null ? 1 : width / layout.width;
  const zoom = fit < minZoom ? 1 : fit;
  return (
    <section className={styles["view"]} aria-label={`Sequence of ${journeyLabel(stored, journeyId)}`}>
      {layout === null ? (
        <EmptyState title="The design has an error">
          {problem} To see the sequence, undo your last change or fix the error in the diagram.
        </EmptyState>
      ) : (
        <SequenceSheet {...{ design, journeyId, layout, zoom, scroller, setScroller, expanded, setExpanded }} />
      )}
    </section>
  );
}

/** Gives edited calls their last latencies until they're solved again, so that the latency column doesn't blink. */
function useSteadySequence(journeyId: string): JourneySequence | null {
  const sequence = useJourneySequence(journeyId);
  const last = useSession(({ report, reportRevision, modelRevision }) =>
    reportRevision === modelRevision ? undefined : findRow(report?.journeys, journeyId)?.flow?.sequence,
  );
  return useMemo(() => {
    if (sequence === null || sequence.meanMs !== null || last === undefined) return sequence;
    const byEdge = Map.groupBy(sequenceCalls(last.items), ({ edge }) => edge);
    const uses = new Map<string, number>();
    const items = mapCalls(sequence.items, ({ edge }) => {
      const use = uses.get(edge) ?? 0;
      uses.set(edge, use + 1);
      return { latency: byEdge.get(edge)?.[use]?.latency ?? null };
    });
    return { ...last, journey: sequence.journey, source: sequence.source, items };
  }, [sequence, last]);
}
