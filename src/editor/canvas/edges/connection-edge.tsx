import type { EdgeProps } from "@xyflow/react";
import { memo, useState } from "react";
import type { DesignEdge, Position } from "#src/core/design/document.ts";
import { type EdgeRoute, roundedPath } from "#src/core/design/geometry/edge-routing.ts";
import type { LabelPlacement } from "#src/core/design/geometry/place-labels.ts";
import { simulatedEdgeAppearance } from "#src/core/metrics/appearance/simulation-appearance.ts";
import { formatRate } from "#src/core/util/format.ts";
import { shouldShowMetrics } from "#src/editor/session/metrics-visibility.ts";
import { blastRadiusSlice, comparisonSlice, presentationSlice } from "#src/editor/ui-store/canvas-slices.ts";
import { playbackSlice } from "#src/editor/ui-store/playback.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useIsReadOnly, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { classNames } from "#src/editor/widgets/class-names.ts";
import { useCanvas, useCanvasTools } from "../canvas-context.ts";
import { nameOf } from "../canvas-store.ts";
import { edgeReport, nodeReport } from "../nodes/report-by-id.ts";
import { EdgeLabelPortal } from "../portals.tsx";
import { areRenderPropsEqual, descriptionId, type FlowEdge } from "../react-flow-nodes.ts";
import { describeEdgeForScreenReader } from "../text/screen-reader-text.ts";
import { computeCanvasEdgeAppearance, isEdgeOffSlide, isUnchangedEdge, splitLabel } from "./canvas-edge-appearance.ts";
import type { ChipShape } from "./chip-shapes.ts";
import { startConnection } from "./connect-gesture.ts";
import styles from "./edge.module.css";
import { EdgeChip } from "./edge-chip.tsx";
import { EdgeLabelEditor } from "./edge-label-editor.tsx";
import { EdgeLine, widthStyle } from "./edge-line.tsx";
import { SegmentHandles } from "./segment-handles.tsx";

/**
 * Renders a connection. Width shows the request rate, line style shows the call mode, and color shows the target's load
 * state.
 */
export const ConnectionEdge = memo(function ConnectionEdge({
  id,
  source,
  target,
  data,
  selected,
}: EdgeProps<FlowEdge>) {
  const route = useCanvas((state) => state.routes.get(id));
  const labelPlacement = useCanvas((state) => state.labels.get(id));
  const isFar = useCanvas((state) => state.detail !== "full");
  const hasMetrics = useSession(shouldShowMetrics);
  // Rerender if either end is renamed, because the screen reader text includes both names.
  useSession(({ design }) => nameOf(design, source));
  useSession(({ design }) => nameOf(design, target));
  const liveTarget = useUi(playbackSlice, (state) => state.live?.nodes.get(target));
  const isCutLive = useUi(playbackSlice, (state) => state.live?.cutEdges.has(id) === true);
  const isCut = useUi(blastRadiusSlice, (blast) => blast?.cutEdges.has(id) === true) || isCutLive;
  const isUnchanged = useUi(comparisonSlice, (displayProps) => isUnchangedEdge(displayProps, id, target));
  const isOffSlide = useUi(presentationSlice, (slide) => isEdgeOffSlide(slide, source, target));
  const isPresenting = useUi(presentationSlice, (slide) => slide !== null);
  const isDimmed = isUnchanged || isOffSlide;
  const isReadOnly = useIsReadOnly();
  const isInsertTarget = useCanvas((state) => state.insertInto === id);
  const isEditing = useCanvas((state) => state.renaming === id);
  if (route === undefined || data === undefined) return null;
  const displayProps = {
    labelPlacement,
    isFar,
    hasMetrics,
    liveTarget,
    isCut,
    isDimmed,
    isReadOnly,
    isInsertTarget,
    isEditing,
  };
  const hasChips = hasMetrics && !isPresenting;
  return (
    <EdgeBody record={data.record} route={route} selected={selected === true} hasChips={hasChips} {...displayProps} />
  );
}, areRenderPropsEqual);

interface EdgeBodyProps {
  readonly record: DesignEdge;
  readonly route: EdgeRoute;
  readonly selected: boolean;
  readonly labelPlacement: LabelPlacement<ChipShape> | undefined;
  readonly isFar: boolean;
  readonly hasMetrics: boolean;
  readonly hasChips: boolean;
  readonly liveTarget: Parameters<typeof simulatedEdgeAppearance>[1];
  readonly isCut: boolean;
  readonly isDimmed: boolean;
  readonly isReadOnly: boolean;
  readonly isInsertTarget: boolean;
  readonly isEditing: boolean;
}

/** Rerenders on every step of the load slider, so it subscribes only to its own metrics. */
function EdgeBody(props: EdgeBodyProps) {
  const { record, route, selected, labelPlacement, isFar, hasMetrics, liveTarget, isCut, isDimmed } = props;
  const { isReadOnly, isInsertTarget, isEditing, hasChips } = props;
  const { id, source, target } = record;
  const { store } = useSessionCommands();
  const report = useSession((state) => edgeReport(state.report, id));
  const targetReport = useSession((state) => nodeReport(state.report, target));
  const [isHovered, setIsHovered] = useState(false);
  const [isChipOpen, setIsChipOpen] = useState(false);
  const { design } = store.getState();
  const appearance = simulatedEdgeAppearance(
    computeCanvasEdgeAppearance(design, record, hasMetrics, report, targetReport),
    liveTarget,
    isCut,
  );
  const isOpen = selected || isHovered || isCut;
  const rate = isOpen && hasMetrics && report !== undefined ? formatRate(report.callsPerSecond) : "";
  const split = hasChips ? splitLabel(design, record, report) : null;
  const labelText = [split?.label ?? appearance.label, rate].filter((text) => text !== "").join(", ");
  const hasHalo = !isFar || selected;
  const path = hasHalo ? roundedPath(route.points) : "";
  const accessibleLabel =
    split === null ? appearance.label : [split.label, `guessed: ${split.chip}`].filter(Boolean).join(", ");
  const center = labelPlacement?.center ?? route.label;
  const chip = labelPlacement?.shape.chip;
  // If the chip with inferred values doesn't fit, show it only while the edge is selected or the chip is open.
  const showsChip =
    split !== null && !isFar && !isEditing && !isDimmed && (chip !== undefined || selected || isChipOpen);
  const chipHeight = showsChip ? (chip?.height ?? 24) : 0;
  const chipY = center.y - ((labelPlacement?.shape.height ?? chipHeight) - chipHeight) / 2;
  const labelHeight = Math.max(
    (labelPlacement?.shape.height ?? 0) - chipHeight,
    19 * (labelPlacement?.shape.scale ?? 1),
  );
  const description = describeEdgeForScreenReader(
    design,
    record,
    accessibleLabel,
    hasMetrics ? store.getState().report : null,
  );
  return (
    <>
      <desc id={descriptionId(id)}>{description}</desc>
      <g
        className={classNames(
          styles["edge"],
          styles[appearance.state],
          (selected || (showsChip && isChipOpen)) && styles["selected"],
          isInsertTarget && styles["into"],
          isDimmed && styles["aside"],
        )}
        style={widthStyle(isInsertTarget ? appearance.width + 2 : appearance.width)}
      >
        {hasHalo ? <path className={styles["halo"]} d={path} /> : null}
        <EdgeLine points={route.points} appearance={appearance} />
        {isFar ? null : (
          <path
            className={styles["hit"]}
            d={path}
            onPointerEnter={() => setIsHovered(true)}
            onPointerLeave={() => setIsHovered(false)}
          />
        )}
        {selected && !isFar && !isReadOnly ? (
          <>
            <SegmentHandles edge={record} points={route.points} />
            <EndHandles id={id} source={source} target={target} points={route.points} />
          </>
        ) : null}
      </g>
      {showsChip ? (
        <EdgeChip
          id={id}
          subject={`${nameOf(design, source)} → ${nameOf(design, target)}`}
          label={split.chip}
          text={chip?.lines.join("\n") ?? split.chip}
          x={center.x}
          y={chipY}
          scale={chip === undefined ? "var(--pixel, 1)" : String(chip.scale)}
          onOpenChange={setIsChipOpen}
        />
      ) : null}
      {isEditing ? (
        <EdgeLabelEditor edge={record} position={center} />
      ) : labelText === "" || isFar ? null : (
        <EdgeLabel
          position={showsChip ? { x: center.x, y: chipY + (chipHeight + labelHeight) / 2 } : center}
          lines={isOpen ? [labelText] : labelPlacement?.shape.lines}
          scale={isOpen ? "var(--pixel, 1)" : String(labelPlacement?.shape.scale ?? 1)}
          className={classNames(styles["label"], isOpen && styles["open"], isDimmed && styles["aside"])}
        />
      )}
    </>
  );
}

interface EdgeLabelProps {
  readonly position: Position;
  readonly lines: readonly string[] | undefined;
  readonly scale: string;
  readonly className: string | undefined;
}

function EdgeLabel({ position, lines, scale, className }: EdgeLabelProps) {
  if (lines === undefined || lines.length === 0) return null;
  return (
    <EdgeLabelPortal>
      <div
        className={className}
        style={{ transform: `translate(-50%, -50%) translate(${position.x}px, ${position.y}px) scale(${scale})` }}
        translate="no"
        dir="auto"
      >
        {lines.map((line) => (
          <div key={line}>{line}</div>
        ))}
      </div>
    </EdgeLabelPortal>
  );
}

interface EndHandlesProps {
  readonly id: string;
  readonly source: string;
  readonly target: string;
  readonly points: readonly Position[];
}

/** Handles for dragging either end of the selected edge to another node. */
function EndHandles({ id, source, target, points }: EndHandlesProps) {
  const tools = useCanvasTools();
  const ends = [
    { end: "source", from: target, at: points[0] },
    { end: "target", from: source, at: points.at(-1) },
  ] as const;
  return ends.map(({ end, from, at: position }) =>
    position === undefined ? null : (
      <circle
        key={end}
        className={`nopan ${styles["end"]}`}
        cx={position.x}
        cy={position.y}
        r={6}
        onPointerDown={(event) => {
          if (event.button !== 0) return;
          event.stopPropagation();
          startConnection(tools, { from, edge: { id, end } }, event);
        }}
      />
    ),
  );
}
