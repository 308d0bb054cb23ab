import { type JSX, memo, useEffect, useState } from "react";
import { stepOfEdges } from "#src/analysis/appearance/edge-label.ts";
import { mergedEdgeLabel } from "#src/analysis/appearance/group-appearance.ts";
import type { DesignEdge } from "#src/core/design/document.ts";
import { roundedPath } from "#src/core/design/geometry/edge-routing.ts";
import { joinNonEmpty } from "#src/core/util/collections.ts";
import { formatRate } from "#src/core/util/format.ts";
import { shouldShowMetrics } from "#src/editor/session/metrics-visibility.ts";
import { displayedDesign } from "#src/editor/shared/displayed-groups.ts";
import { comparisonSlice, presentationSlice } from "#src/editor/ui-store/canvas-slices.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { classNames } from "#src/editor/widgets/class-names.ts";
import { useCanvas, useCanvasTools } from "../canvas-context.ts";
import { nameOf } from "../canvas-store.ts";
import { isEdgeOffSlide, isUnchangedEdge } from "../edges/canvas-edge-appearance.ts";
import styles from "../edges/edge.module.css";
import { EdgeLabelEditor } from "../edges/edge-label-editor.tsx";
import { EdgeLabels, StepDisc, useTotalRate } from "../edges/edge-labels.tsx";
import { EdgeLine, lineProps } from "../edges/edge-line.tsx";
import { useLineLookup } from "../edges/use-line-lookup.ts";
import { useVisiblePoints } from "../edges/use-visible-points.ts";
import { descriptionId } from "../react-flow-nodes.ts";
import { groupsHiding } from "./hidden-selection.ts";
import { setGroupsCollapsed } from "./toggle-groups.ts";

interface MergedEdgeProps {
  /** The connection as drawn, with a group at one or both ends. */
  readonly record: DesignEdge;
  readonly selected: boolean;
}

/** Renders the connections between a group and one other item as one line with their summed rate. */
export const MergedEdge = memo(function MergedEdge({ record, selected }: MergedEdgeProps): JSX.Element | null {
  const { id, source, target } = record;
  const { session } = useCanvasTools();
  const edges = useCanvas(({ groups }) => groups.merged.get(id)) ?? [record];
  const route = useCanvas(({ routes }) => routes.get(id));
  const isFar = useCanvas(({ detail }) => detail !== "full");
  const isEditing = useCanvas(({ renaming }) => renaming === id);
  const hasMetrics = useSession(shouldShowMetrics);
  const step = useSession(({ design }) => stepOfEdges(design, edges));
  const lineOf = useLineLookup();
  const isUnchanged = useUi(comparisonSlice, (comparison) =>
    edges.every((edge) => isUnchangedEdge(comparison, edge.id, edge.target)),
  );
  const isOffSlide = useUi(presentationSlice, (slide) => isEdgeOffSlide(slide, source, target));
  const ratedEdges = hasMetrics ? edges : [];
  const rate = useTotalRate(ratedEdges);
  const [isHovered, setIsHovered] = useState(false);
  // A label belongs to one connection, so editing it first shows which.
  const isCollapsed = isEditing && groupsHiding(displayedDesign(session), [id]).length > 0;
  useEffect(() => {
    if (isCollapsed) setGroupsCollapsed(session, groupsHiding(displayedDesign(session), [id]), false);
  }, [isCollapsed, session, id]);
  const points = useVisiblePoints(record, route?.points ?? []);
  if (route === undefined) return null;

  const design = session.getDesign();
  const line = lineOf(record, route.style, edges);
  const label = mergedEdgeLabel(edges, true);
  const ends = `${nameOf(design, source)} to ${nameOf(design, target)}`;
  const isDimmed = isUnchanged || isOffSlide;
  const path = roundedPath(points);
  return (
    <>
      <desc id={descriptionId(id)}>
        {joinNonEmpty(
          [ends, label, step && `step ${step}`, rate !== null && formatRate(rate).replace("/s", " per second")],
          ", ",
        )}
      </desc>
      <g
        className={classNames(styles["edge"], selected && styles["selected"], isDimmed && styles["dimmed"])}
        {...lineProps(line)}
      >
        <path className={styles["halo"]} d={path} />
        <EdgeLine points={points} route={route} isSelected={selected} isDimmed={isDimmed} line={line} />
        <path
          className={styles["hit"]}
          d={path}
          onPointerEnter={() => setIsHovered(true)}
          onPointerLeave={() => setIsHovered(false)}
        />
      </g>
      {step === "" ? null : (
        <StepDisc edge={record} route={route} step={step} isDimmed={isDimmed} isSelected={selected} />
      )}
      {isEditing && !isCollapsed ? (
        <EdgeLabelEditor edge={record} position={route.label} />
      ) : isFar ? null : (
        <EdgeLabels
          edge={record}
          text={label}
          route={route}
          isExpanded={selected || isHovered}
          edges={ratedEdges}
          isDimmed={isDimmed}
        />
      )}
    </>
  );
});
