import type { EdgeProps } from "@xyflow/react";
import { memo, useMemo } from "react";
import { useShallow } from "zustand/react/shallow";
import { withChangeColor } from "#src/analysis/appearance/changed-edge.ts";
import { disturbedHitRatio } from "#src/analysis/appearance/edge-appearance.ts";
import { labelAnchor, stepOfEdges } from "#src/analysis/appearance/edge-label.ts";
import { edgeTextOf } from "#src/analysis/appearance/edge-text.ts";
import { lineAppearance } from "#src/analysis/appearance/line-appearance.ts";
import { modeledEdgeOf } from "#src/analysis/assumptions/modeled-edge.ts";
import { isUnusedEdge } from "#src/analysis/metrics/edge-uses.ts";
import type { Design, DesignEdge } from "#src/core/design/document.ts";
import type { EdgeEnd } from "#src/core/design/geometry/edge-ports.ts";
import { type EdgeRoute, roundedPath } from "#src/core/design/geometry/edge-routing.ts";
import { labelBoxes } from "#src/core/design/geometry/place-labels.ts";
import { pointAt } from "#src/core/design/geometry/polyline.ts";
import { joinNonEmpty } from "#src/core/util/collections.ts";
import { memoize } from "#src/core/util/memoize.ts";
import { shouldShowMetrics } from "#src/editor/session/metrics-visibility.ts";
import type { SessionState } from "#src/editor/session/session.ts";
import { journeyHighlightSlice, writesOver } from "#src/editor/shared/journeys/journey-highlight.ts";
import {
  blastRadiusSlice,
  comparisonSlice,
  outlinesSlice,
  presentationSlice,
} from "#src/editor/ui-store/canvas-slices.ts";
import { playbackSlice } from "#src/editor/ui-store/playback.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { classNames } from "#src/editor/widgets/class-names.ts";
import { useCanvas, useCanvasTools } from "../canvas-context.ts";
import type { CanvasState } from "../canvas-state.ts";
import { nameOf } from "../canvas-store.ts";
import { areRenderPropsEqual, descriptionId, type FlowEdge } from "../react-flow-nodes.ts";
import { edgeReport, nodeReport } from "../report-by-id.ts";
import { describeEdgeForScreenReader } from "../text/screen-reader-text.ts";
import { useMarkedChanges } from "../use-marked-changes.ts";
import {
  displayedEdgeState,
  isDownInOutage,
  isDownLive,
  isEdgeOffSlide,
  isUnchangedEdge,
} from "./canvas-edge-appearance.ts";
import { startConnection } from "./connect-gesture.ts";
import styles from "./edge.module.css";
import { EdgeLabelEditor } from "./edge-label-editor.tsx";
import { EdgeLabels, StepDisc, shownLabel } from "./edge-labels.tsx";
import { EdgeLine, lineProps } from "./edge-line.tsx";
import { BendHandle, Handle, LabelHandle } from "./line-handles.tsx";
import { SegmentHandles } from "./segment-handles.tsx";
import { lineWidthsSlice } from "./sync-line-traffic.ts";
import { isBundled } from "./use-edge-bundling.ts";
import { useEdgeHover } from "./use-edge-hover.ts";
import { useVisiblePoints } from "./use-visible-points.ts";

/** Renders a connection. By default, its dashes show the call mode, and its width the traffic. */
export const ConnectionEdge = memo(function ConnectionEdge({ id, data, selected }: EdgeProps<FlowEdge>) {
  const route = useCanvas((state) => state.routes.get(id));
  if (route === undefined || data === undefined) return null;
  return <EdgeBody record={data.record} route={route} selected={selected === true} />;
}, areRenderPropsEqual);

/** Identifies the journeys without their rates, so that typing a rate doesn't render every connection. */
const journeyKeyOf = memoize((journeys: Design["journeys"]): string =>
  JSON.stringify([...journeys.values()].map(({ id, name, route }) => [id, name, route])),
);

/** Selects what a connection shows. None of it changes with the load. */
function sessionFactsOf(state: SessionState, edge: DesignEdge) {
  const { id, source, target } = edge;
  const { design, headline } = state;
  const hasMetrics = shouldShowMetrics(state);
  const modeled = modeledEdgeOf(design, edge);
  const { mode, condition, conditionByJourney, hitRatio } = edgeReport(headline, id) ?? {};
  return {
    hasMetrics,
    isReadOnly: state.saveState.state === "read-only",
    // Among several selected items, a handle would take the drag that's meant to move them all.
    isSoleSelection: state.selectedEdges.has(id) && state.selectedNodes.size + state.selectedEdges.size === 1,
    sourceName: nameOf(design, source),
    targetName: nameOf(design, target),
    isTargetDown: hasMetrics && nodeReport(headline, target)?.availability === 0,
    step: stepOfEdges(design, [edge]),
    // The label depends on these.
    journeys: journeyKeyOf(design.journeys),
    modeled,
    isUnused: isUnusedEdge(design, modeled, edgeReport(headline, id)),
    mode,
    condition,
    conditionByJourney,
    hitRatio,
  };
}

/** Returns where a connection shows the selected journey's rate, or null if it has none. */
function journeyRateDisplay(state: CanvasState, id: string): "label" | "hover" | null {
  const rate = state.journeyRates.get(id);
  if (rate === undefined) return null;
  return rate.isLabeled && shownLabel(state, id) !== undefined ? "label" : "hover";
}

interface EdgeBodyProps {
  readonly record: DesignEdge;
  readonly route: EdgeRoute;
  readonly selected: boolean;
}

function EdgeBody({ record, route, selected }: EdgeBodyProps) {
  const { id, source, target } = record;
  const { session, canvas } = useCanvasTools();
  const facts = useSession(useShallow((state: SessionState) => sessionFactsOf(state, record)));
  const { design, headline: analysis } = session.getState();
  const report = edgeReport(analysis, id);
  const isFar = useCanvas((state) => state.size === "far" || isBundled(state));
  const isInsertTarget = useCanvas((state) => state.insertInto === id);
  const isEditing = useCanvas((state) => state.renaming === id);
  const isDownAtPlayhead = useUi(playbackSlice, ({ live }) => isDownLive(live, record));
  const hitRatio = useUi(playbackSlice, ({ live }) => disturbedHitRatio(report, live));
  const isCutLive = useUi(playbackSlice, ({ live }) => live?.cutEdges.has(id) === true);
  const isDownInPreview = useUi(blastRadiusSlice, (blast) => isDownInOutage(blast, record));
  const isCut = useUi(blastRadiusSlice, (blast) => blast?.cutEdges.has(id) === true) || isCutLive;
  const isOnJourney = useUi(journeyHighlightSlice, (highlight) => highlight?.path?.edgeIds.has(id));
  const hasWrites = useUi(journeyHighlightSlice, (highlight) => writesOver(highlight, id));
  const isOutlined = useUi(outlinesSlice, (lists) => lists.at(-1)?.includes(id) === true);
  const isUnchanged = useUi(comparisonSlice, (comparison) => isUnchangedEdge(comparison, id, target));
  const isOffSlide = useUi(presentationSlice, (slide) => isEdgeOffSlide(slide, source, target));
  const rateDisplay = useCanvas((state) => journeyRateDisplay(state, id));
  const trafficWidth = useUi(lineWidthsSlice, (widths) => widths.get(id));
  const points = useVisiblePoints(record, route.points, isFar);

  const { hasMetrics, step } = facts;
  const isDimmed = isUnchanged || isOffSlide;
  const isDown = isDownInPreview || (isDownAtPlayhead ?? facts.isTargetDown);
  const isHighlighted = isOutlined || (isOnJourney === true && trafficWidth === undefined);
  const state = displayedEdgeState(facts.modeled, isDown, isHighlighted);
  const { label, guess } = edgeTextOf(design, record, report, {
    hasMetrics,
    isQuiet: true,
    hitRatio,
    isCut,
    hasWrites,
    hasJourneyRate: rateDisplay !== null,
  });
  const text = joinNonEmpty([label, guess && `guessed: ${guess}`], ", ");
  const changeType = useMarkedChanges(({ markers }) => markers.get(id)?.changeType);
  const line = useMemo(
    () => lineAppearance(withChangeColor(record, changeType), route.style, state, trafficWidth),
    [record, changeType, route.style, state, trafficWidth],
  );
  const offersRate = hasMetrics && rateDisplay !== "label" && !facts.isReadOnly;
  const { isHovered, hasMoved, hover } = useEdgeHover(offersRate);
  const hasHandles = !isFar && !facts.isReadOnly && (selected || text + step !== "");
  const hasHalo = !isFar || selected;
  const path = hasHalo ? roundedPath(points) : "";
  return (
    <>
      <EdgeDescription
        record={facts.modeled}
        text={joinNonEmpty([text, step && `step ${step}`], ", ")}
        hasMetrics={hasMetrics}
        isOnJourney={isOnJourney === true}
      />
      <g
        className={classNames(
          styles["edge"],
          isOnJourney === true && styles["onJourney"],
          selected && styles["selected"],
          isInsertTarget && styles["dropTarget"],
          isDimmed && styles["dimmed"],
        )}
        {...lineProps(line)}
        {...hover}
      >
        {hasHalo ? <path className={styles["halo"]} d={path} /> : null}
        <EdgeLine points={points} route={route} isSelected={selected} isDimmed={isDimmed} line={line} />
        {isFar ? null : <path className={styles["hit"]} d={path} />}
        {hasHandles ? <EdgeHandles record={record} route={route} selected={facts.isSoleSelection} /> : null}
        {step === "" ? null : (
          <StepDisc edge={record} route={route} step={step} isDimmed={isDimmed} isSelected={selected}>
            {hasHandles && <EdgeHandles record={record} route={route} selected={false} />}
          </StepDisc>
        )}
      </g>
      {isEditing ? (
        <EdgeLabelEditor edge={record} position={canvas.getState().labels.get(id)?.center ?? route.label} />
      ) : isFar ? null : (
        <EdgeLabels
          edge={record}
          text={text}
          route={route}
          isExpanded={selected || isCut || isHovered}
          hover={offersRate && hasMoved ? hover : undefined}
          edges={hasMetrics && !isCut ? [record] : []}
          isSelected={selected}
          isAlert={isCut}
          isDimmed={isDimmed}
        />
      )}
    </>
  );
}

interface EdgeDescriptionProps {
  readonly record: DesignEdge;
  readonly text: string;
  readonly hasMetrics: boolean;
  readonly isOnJourney: boolean;
}

/** The screen reader text. It includes the call rate, so it's the only piece that the load slider rerenders. */
function EdgeDescription({ record, text, hasMetrics, isOnJourney }: EdgeDescriptionProps) {
  useSession(({ headline }) => edgeReport(headline, record.id)?.demandPerSecond);
  const hasRate = useUi(blastRadiusSlice, (blast) => blast === null) && hasMetrics;
  const { design, headline } = useSessionCommands().store.getState();
  const label = joinNonEmpty([text, isOnJourney && "in the selected journey"], ", ");
  return (
    <desc id={descriptionId(record.id)}>
      {describeEdgeForScreenReader(design, record, label, hasRate ? headline : null)}
    </desc>
  );
}

/** Handles for the label and, if the edge is selected, for its middle and ends. */
function EdgeHandles({ record, route, selected }: EdgeBodyProps) {
  const tools = useCanvasTools();
  const { id, source, target } = record;
  const placement = useCanvas((state) => shownLabel(state, id));
  const props = { line: record, route, labelBoxes: placement ? labelBoxes(placement) : [] };
  const MiddleHandles = route.chord ? BendHandle : SegmentHandles;
  const endHandle = (end: EdgeEnd, from: string, fraction: number) => (
    <Handle
      name={end}
      at={pointAt(route.points, fraction)}
      isPinned={`${end}Side` in record}
      onPointerDown={(event) => {
        if (event.button !== 0) return;
        event.stopPropagation();
        startConnection(tools, { from, edge: { id, end } }, event);
      }}
    />
  );
  return (
    <>
      {placement ? <LabelHandle {...props} anchor={labelAnchor(record, route, placement)} /> : null}
      {selected ? (
        <>
          <MiddleHandles {...props} />
          {endHandle("source", target, 0)}
          {endHandle("target", source, 1)}
        </>
      ) : null}
    </>
  );
}
