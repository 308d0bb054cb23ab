import type { ReactElement } from "react";
import { totalRate } from "#src/core/appearance/group-appearance.ts";
import type { DesignEdge, Position } from "#src/core/design/document.ts";
import { roundedPath } from "#src/core/design/geometry/edge-routing.ts";
import { leaderLineOf } from "#src/core/design/geometry/place-labels.ts";
import { joinNonEmpty } from "#src/core/util/collections.ts";
import { formatRate, formatRateOf } from "#src/core/util/format.ts";
import { blastRadiusSlice } from "#src/editor/ui-store/canvas-slices.ts";
import { playbackSlice } from "#src/editor/ui-store/playback.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { classNames } from "#src/editor/widgets/class-names.ts";
import { useCanvas } from "../canvas-context.ts";
import { EdgeLabelPortal } from "../portals.tsx";
import { edgeReport } from "../report-by-id.ts";
import styles from "./edge.module.css";
import { rateSlot } from "./sync-edge-labels.ts";

interface LabelTextProps {
  readonly text: string;
  /** The connections whose rates add up to the label's rate. Empty if it has none. */
  readonly edges: readonly DesignEdge[];
}

interface EdgeLabelsProps extends LabelTextProps {
  readonly id: string;
  readonly midpoint: Position;
  /** Shows `text` and the rate on one line, even if they don't fit. Keyboard focus does the same. */
  readonly isExpanded: boolean;
  readonly isAlert: boolean;
  readonly isDimmed: boolean;
}

/** A connection's label, as `syncEdgeLabels` wrapped and placed it. */
export function EdgeLabels(props: EdgeLabelsProps): ReactElement | null {
  const { id, text, edges, midpoint, isAlert, isDimmed } = props;
  const placement = useCanvas(({ detail, labels }) => (detail === "full" ? labels.get(id) : undefined));
  const isExpanded = useCanvas(({ focusedEdge }) => focusedEdge === id) || props.isExpanded;
  if (placement === undefined && !isExpanded) return null;
  const { x, y } = placement?.center ?? midpoint;
  const leader = placement === undefined || isDimmed ? null : leaderLineOf(placement);
  const scale = isExpanded ? "var(--pixel, 1)" : placement?.shape.scale;
  const lines = placement?.shape.lines.map((line) => (
    <div key={line}>{line.startsWith(rateSlot) ? <LineWithRate text={line} edges={edges} /> : line}</div>
  ));
  return (
    <>
      {leader === null ? null : <path className={styles["leader"]} d={roundedPath(leader)} />}
      <EdgeLabelPortal>
        <div
          className={classNames(styles["label"], isExpanded && styles["expanded"], isDimmed && styles["dimmed"])}
          style={{ transform: `translate(-50%, -50%) translate(${x}px, ${y}px) scale(${scale})` }}
          data-label-of={id}
          data-state={isAlert ? "over" : undefined}
          translate="no"
          dir="auto"
        >
          {isExpanded ? <ExpandedText text={text} edges={edges} /> : lines}
        </div>
      </EdgeLabelPortal>
    </>
  );
}

/** Returns the summed rate of connections at the playhead, or else in the analysis. A what-if answer has none. */
export function useTotalRate(edges: readonly DesignEdge[]): number | null {
  const analyzed = useSession(({ headline }) => totalRate(edges, (id) => edgeReport(headline, id)?.callsPerSecond));
  const simulated = useUi(playbackSlice, ({ live }) => totalRate(edges, (id) => live?.edgeRates.get(id)));
  return useUi(blastRadiusSlice, (blast) => blast === null) ? (simulated ?? analyzed) : null;
}

function LineWithRate({ text, edges }: LabelTextProps): string {
  return text.replace(rateSlot, formatRate(useTotalRate(edges)));
}

function ExpandedText({ text, edges }: LabelTextProps): string {
  const rate = useTotalRate(edges);
  return joinNonEmpty([text, rate !== null && formatRateOf(rate)], ", ");
}
