import { memo, useMemo, useState } from "react";
import { useShallow } from "zustand/react/shallow";
import { comparisonSlice, presentationSlice } from "#src/editor/ui-store/canvas-slices.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { classNames } from "#src/editor/widgets/class-names.ts";
import { useCanvas, useCanvasTools } from "../canvas-context.ts";
import { CanvasPortal } from "../portals.tsx";
import type { FlowEdge } from "../react-flow-nodes.ts";
import { useUnitsPerPixel } from "../react-flow-viewport.ts";
import { isEdgeOffSlide, isUnchangedEdge } from "./canvas-edge-appearance.ts";
import styles from "./edge.module.css";
import { type BundleStyle, type EdgeBundle, groupIntoBundles, headsPath, linesPath } from "./edge-bundles.ts";
import { lineClassName, lineProps } from "./edge-line.tsx";
import { useLineLookup } from "./use-line-lookup.ts";

/** Renders many edges as a few SVG paths when zoomed out. Screen readers get the edges from the canvas outline. */
export const BundledEdges = memo(function BundledEdges({ edges }: { readonly edges: readonly FlowEdge[] }) {
  const { canvas } = useCanvasTools();
  const lineOf = useLineLookup();
  const comparison = useUi(comparisonSlice);
  const slide = useUi(presentationSlice);
  const edgeStyles = new Map<string, BundleStyle>();
  for (const { id, source, target, data, selected = false } of edges) {
    if (data === undefined) continue;
    const line = lineOf(data.record, canvas.getState().routes.get(id)?.style ?? "solid");
    edgeStyles.set(id, {
      // A bundle has no glow, so its line takes the highlight's color.
      line: line.state === "highlighted" ? { ...line, ink: "brand" } : line,
      isDimmed: isUnchangedEdge(comparison, id, target) || isEdgeOffSlide(slide, source, target),
      isSelected: selected,
    });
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
  // The bundle's key covers every field of the line, so its first value stays valid.
  const [line] = useState(edgeStyle.line);
  const lines = useMemo(() => linesPath(routes, line), [routes, line]);
  const heads = useMemo(() => headsPath(routes, line, unitsPerPixel), [routes, line, unitsPerPixel]);
  return (
    <g
      className={classNames(
        styles["edge"],
        edgeStyle.isDimmed && styles["dimmed"],
        edgeStyle.isSelected && styles["selected"],
      )}
      {...lineProps(line)}
    >
      {edgeStyle.isSelected ? <path className={styles["halo"]} d={lines} /> : null}
      <path className={lineClassName(line)} d={lines} />
      {line.isDouble ? <path className={styles["core"]} d={lines} /> : null}
      <path className={styles[line.headShape === "open" ? "line" : "filledHead"]} d={heads} />
    </g>
  );
}
