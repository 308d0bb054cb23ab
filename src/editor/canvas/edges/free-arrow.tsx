import type { NodeProps } from "@xyflow/react";
import { type CSSProperties, memo, type ReactNode, useState } from "react";
import { useShallow } from "zustand/react/shallow";
import { arrowAppearance, arrowMarks } from "#src/analysis/appearance/marks/arrow-marks.ts";
import { canvasPalette } from "#src/analysis/appearance/palette.ts";
import { attachedItemId } from "#src/core/design/annotations.ts";
import type { LineChanges } from "#src/core/design/commands/adjust-line.ts";
import type { Annotation, Position } from "#src/core/design/document.ts";
import { centerOf, offsetBetween, roundPoint, translate, zeroPoint } from "#src/core/design/geometry/box.ts";
import { roundedPath } from "#src/core/design/geometry/edge-routing.ts";
import { arrowBoxes, arrowLabel } from "#src/core/design/geometry/free-arrow.ts";
import { type Polyline, pointAt } from "#src/core/design/geometry/polyline.ts";
import { boundingBoxOf } from "#src/core/design/geometry/scene.ts";
import { absolutePosition } from "#src/core/design/queries.ts";
import { drawnNodeOf } from "#src/core/design/style/shape-annotations.ts";
import { useIsUnchanged } from "#src/editor/shared/journeys/journey-highlight.ts";
import { useIsReadOnly } from "#src/editor/ui-store/use-session.ts";
import { classNames } from "#src/editor/widgets/class-names.ts";
import { useCanvas, useCanvasTools } from "../canvas-context.ts";
import { constrainAngle } from "../constrain.ts";
import { EdgeAnchor } from "../edge-anchor.tsx";
import { Marks } from "../marks.tsx";
import { descriptionId, type AnnotationNode as Flow } from "../react-flow-nodes.ts";
import { useUnitsPerPixel } from "../react-flow-viewport.ts";
import { InlineTextEditor } from "../text/inline-text-editor.tsx";
import { resolveArrowRoute } from "./arrow-nodes.ts";
import { type Attachment, arrowAttachmentAt } from "./attachments.ts";
import edgeStyles from "./edge.module.css";
import { lineProps, scaleVariables } from "./edge-line.tsx";
import styles from "./free-arrow.module.css";
import { dragLine } from "./line-gestures.ts";
import { BendHandle, Handle, LabelHandle, SideTargets } from "./line-handles.tsx";

/** An annotation arrow or line that isn't a call. It follows the items that it's attached to. */
export const FreeArrowNode = memo(function FreeArrowNode({ id, data, selected, dragging }: NodeProps<Flow>) {
  const { record } = data;
  const { text = "", heads, labelAt = 0.5, ends = [] } = record;
  // Only the arrow's own box and those at its ends affect it.
  const [ownBox] = useCanvas(
    useShallow(({ boxes }) => [id, ...ends.map(attachedItemId)].map((item = "") => boxes.get(item))),
  );
  const { boxes, groups } = useCanvasTools().canvas.getState();
  const isEditing = useCanvas((state) => state.renaming === id);
  const isDimmed = useIsUnchanged(id);
  const isEditable = !useIsReadOnly() && record.locked !== true;
  const unitsPerPixel = useUnitsPerPixel();
  const route = resolveArrowRoute(record, boxes, (end) => drawnNodeOf(groups.design, end));
  if (route === null || ownBox === undefined) return null;
  const { points } = route;
  // During a drag, the arrow's box moves before its saved position does, so use its saved bounds as the origin.
  const { x, y } = dragging ? boundingBoxOf(arrowBoxes(record, points)) : ownBox;
  const path = roundedPath(points);
  const anchor = pointAt(points, labelAt);
  const label = arrowLabel(record, points, unitsPerPixel);
  const handleProps = { line: record, route, labelBoxes: label ? [label.box] : [] };
  const typeLabel = heads === "none" ? "Line" : "Arrow";
  return (
    <div className={styles["arrow"]} style={scaleVariables(unitsPerPixel) as CSSProperties}>
      <span id={descriptionId(id)} hidden>
        {text === "" ? typeLabel : `${typeLabel}: ${text}`}
      </span>
      <EdgeAnchor />
      <svg className={styles["drawing"]} aria-hidden="true">
        <g
          className={classNames(
            edgeStyles["edge"],
            selected && edgeStyles["selected"],
            isDimmed && edgeStyles["dimmed"],
          )}
          transform={`translate(${-x} ${-y})`}
          {...lineProps(arrowAppearance(record))}
        >
          <path className={edgeStyles["halo"]} d={path} />
          <Marks
            marks={arrowMarks(isEditing ? { ...record, text: "" } : record, points, canvasPalette, unitsPerPixel)}
          />
          <path className={edgeStyles["hit"]} d={path} />
          {isEditable && label ? <LabelHandle {...handleProps} anchor={anchor} /> : null}
          {isEditable && selected ? (
            <>
              {route.chord ? <BendHandle {...handleProps} /> : null}
              <EndHandle id={id} points={points} index={0} isPinned={"sourceSide" in record} />
              <EndHandle id={id} points={points} index={1} isPinned={"targetSide" in record} />
            </>
          ) : null}
        </g>
      </svg>
      {isEditing ? (
        <div className={styles["text"]} style={{ left: anchor.x - x, top: anchor.y - y }}>
          <InlineTextEditor record={record} className={styles["editor"]} />
        </div>
      ) : null}
    </div>
  );
});

interface EndHandleProps extends Pick<Annotation, "id"> {
  readonly points: Polyline;
  readonly index: 0 | 1;
  readonly isPinned: boolean;
}

/** Drags one end of an arrow and attaches it to the item there. With Shift, it constrains the angle instead. */
function EndHandle({ id, points, index, isPinned }: EndHandleProps): ReactNode {
  const tools = useCanvasTools();
  const [target, setTarget] = useState<Attachment>();
  const [name, otherSide] = index === 0 ? (["source", "targetSide"] as const) : (["target", "sourceSide"] as const);
  const at = pointAt(points, index);

  function changesAt(offset: Position, { shiftKey }: PointerEvent): LineChanges {
    const [{ design }, canvas] = [tools.session.getState(), tools.canvas.getState()];
    const arrow = design.annotations.get(id);
    // An unpinned end turns around the center of its item.
    const otherId = arrow?.[otherSide] ? undefined : arrow?.ends?.map(attachedItemId)[1 - index];
    const otherBox = canvas.boxes.get(otherId ?? "");
    const pivot = otherBox ? centerOf(otherBox) : pointAt(points, 1 - index);
    const pointer = translate(at, offset);
    const found = shiftKey ? undefined : arrowAttachmentAt(canvas, pointer, pivot);
    setTarget(found);
    const point = offsetBetween(
      absolutePosition(design, id) ?? zeroPoint,
      shiftKey ? constrainAngle(pivot, pointer) : pointer,
    );
    return {
      ends: arrow?.ends?.with(index, found ? { at: found.id } : roundPoint(point)),
      [`${name}Side`]: found?.side,
    };
  }

  const drag = { id, label: "Move arrow endpoint", changesAt, onEnd: () => setTarget(undefined) };
  return (
    <>
      {target ? <SideTargets {...target} /> : null}
      <Handle name={name} at={at} isPinned={isPinned} onPointerDown={(event) => dragLine(tools, event, drag)} />
    </>
  );
}
