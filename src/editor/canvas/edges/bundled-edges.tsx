import { memo, useMemo } from "react";
import { useShallow } from "zustand/react/shallow";
import { simulatedEdgeAppearance } from "#src/core/metrics/appearance/simulation-appearance.ts";
import { shouldShowMetrics } from "#src/editor/session/metrics-visibility.ts";
import { blastRadiusSlice, comparisonSlice, presentationSlice } from "#src/editor/ui-store/canvas-slices.ts";
import { playbackSlice } from "#src/editor/ui-store/playback.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { classNames } from "#src/editor/widgets/class-names.ts";
import { useCanvas, useCanvasTools } from "../canvas-context.ts";
import { edgeReport, nodeReport } from "../nodes/report-by-id.ts";
import { CanvasPortal } from "../portals.tsx";
import type { FlowEdge } from "../react-flow-nodes.ts";
import { useUnitsPerPixel } from "../react-flow-viewport.ts";
import { computeCanvasEdgeAppearance, isEdgeOffSlide, isUnchangedEdge } from "./canvas-edge-appearance.ts";
import styles from "./edge.module.css";
import { type BundleStyle, type EdgeBundle, groupIntoBundles, headsPath, linesPath } from "./edge-bundles.ts";
import { widthStyle } from "./edge-line.tsx";

/** Renders many edges as a few SVG paths when zoomed out. Screen readers get the edges from the canvas outline. */
export const BundledEdges = memo(function BundledEdges({ edges }: { readonly edges: readonly FlowEdge[] }) {
  const { canvas, session } = useCanvasTools();
  const report = useSession((state) => state.report);
  const hasMetrics = useSession(shouldShowMetrics);
  const live = useUi(playbackSlice, (state) => state.live);
  const cutEdges = useUi(blastRadiusSlice, (blast) => blast?.cutEdges);
  const comparison = useUi(comparisonSlice);
  const slide = useUi(presentationSlice);
  const { design } = session.store.getState();
  const edgeStyles = new Map<string, BundleStyle>();
  for (const { id, source, target, data, selected = false } of edges) {
    if (data === undefined) continue;
    const staticStyle = computeCanvasEdgeAppearance(
      design,
      data.record,
      hasMetrics,
      edgeReport(report, id),
      nodeReport(report, target),
    );
    const edgeStyle = simulatedEdgeAppearance(
      staticStyle,
      live?.nodes.get(target),
      cutEdges?.has(id) === true || live?.cutEdges.has(id) === true,
    );
    const isDimmed = isUnchangedEdge(comparison, id, target) || isEdgeOffSlide(slide, source, target);
    edgeStyles.set(id, { ...edgeStyle, isDimmed, isSelected: selected });
  }
  return (
    <CanvasPortal>
      <svg className={styles["bundles"]} aria-hidden="true" data-bundled={edgeStyles.size}>
        {groupIntoBundles(edgeStyles, canvas.getState().routes).map(({ key, edgeStyle, ids }) => (
          <BundleShape key={key} edgeStyle={edgeStyle} ids={ids} />
        ))}
      </svg>
    </CanvasPortal>
  );
});

function BundleShape({ edgeStyle, ids }: Omit<EdgeBundle, "key">) {
  const routes = useCanvas(
    useShallow((state) => ids.map((id) => state.routes.get(id)).filter((route) => route !== undefined)),
  );
  const unitsPerPixel = useUnitsPerPixel();
  const lines = useMemo(() => linesPath(routes), [routes]);
  const heads = useMemo(
    () => headsPath(routes, edgeStyle.width, unitsPerPixel),
    [routes, edgeStyle.width, unitsPerPixel],
  );
  return (
    <g
      className={classNames(
        styles["edge"],
        styles[edgeStyle.state],
        edgeStyle.isDimmed && styles["aside"],
        edgeStyle.isSelected && styles["selected"],
      )}
      style={widthStyle(edgeStyle.width)}
    >
      {edgeStyle.isSelected ? <path className={styles["halo"]} d={lines} /> : null}
      <path className={classNames(styles["line"], styles[edgeStyle.strokeStyle])} d={lines} />
      {edgeStyle.strokeStyle === "double" ? <path className={styles["core"]} d={lines} /> : null}
      <path className={styles[edgeStyle.strokeStyle === "dotted" ? "line" : "filledHead"]} d={heads} />
    </g>
  );
}
