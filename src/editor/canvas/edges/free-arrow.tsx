import type { NodeProps } from "@xyflow/react";
import { type CSSProperties, memo, type PointerEvent, useId } from "react";
import { kindDirectory } from "#library/catalog.ts";
import { updateAnnotation } from "#src/core/design/commands/annotation-commands.ts";
import type { Annotation } from "#src/core/design/document.ts";
import { tipOf } from "#src/core/design/geometry/arrow-heads.ts";
import { boxBetween, offsetBetween, zeroPoint } from "#src/core/design/geometry/box.ts";
import { absolutePosition } from "#src/core/design/queries.ts";
import { useIsUnchanged } from "#src/editor/shared/journeys/journey-highlight.ts";
import { useIsReadOnly } from "#src/editor/ui-store/use-session.ts";
import { classNames } from "#src/editor/widgets/class-names.ts";
import { followPointer } from "#src/editor/widgets/follow-pointer.ts";
import { type CanvasTools, useCanvas, useCanvasTools } from "../canvas-context.ts";
import { EdgeAnchor } from "../edge-anchor.tsx";
import { clientPoint } from "../focus.ts";
import { descriptionId, type AnnotationNode as Flow } from "../react-flow-nodes.ts";
import { useUnitsPerPixel } from "../react-flow-viewport.ts";
import { InlineTextEditor } from "../text/inline-text-editor.tsx";
import { arrowEndAt } from "./arrow-endpoints.ts";
import { resolveArrowSegment } from "./arrow-nodes.ts";
import edgeStyles from "./edge.module.css";
import { ArrowHead, HeadMarker, scaleVariables, stateProps } from "./edge-line.tsx";
import styles from "./free-arrow.module.css";

/**
 * An annotation arrow or line that isn't a call. It's straight, thin, and dotted, has open heads, and follows the items
 * it's attached to.
 */
export const FreeArrowNode = memo(function FreeArrowNode({ id, data, selected, dragging }: NodeProps<Flow>) {
  const tools = useCanvasTools();
  const { record } = data;
  const { text = "", heads = "end", colour: color } = record;
  const boxes = useCanvas((state) => state.boxes);
  const isEditing = useCanvas((state) => state.renaming === id);
  const isDimmed = useIsUnchanged(id);
  const isReadOnly = useIsReadOnly();
  const unitsPerPixel = useUnitsPerPixel();
  const headId = useId();
  const segment = resolveArrowSegment(record, boxes);
  const ownBox = boxes.get(id);
  if (segment === null || ownBox === undefined) return null;
  // During a drag, the arrow's box moves before its saved position does, so use its endpoints as the origin.
  const topLeft = dragging ? boxBetween(...segment) : ownBox;
  const [from, to] = [offsetBetween(topLeft, segment[0]), offsetBetween(topLeft, segment[1])];
  const tips = [heads === "none" ? null : tipOf([from, to]), heads === "both" ? tipOf([to, from]) : null];
  const path = `M${from.x} ${from.y}L${to.x} ${to.y}`;
  const midpoint = { left: (from.x + to.x) / 2, top: (from.y + to.y) / 2 };
  const typeLabel = heads === "none" ? "Line" : "Arrow";
  return (
    <div className={styles["arrow"]} style={scaleVariables(unitsPerPixel) as CSSProperties} data-colour={color}>
      <span id={descriptionId(id)} hidden>
        {text === "" ? typeLabel : `${typeLabel}: ${text}`}
      </span>
      <EdgeAnchor className={styles["anchor"]} />
      <svg
        className={classNames(
          edgeStyles["edge"],
          styles["drawing"],
          selected && edgeStyles["selected"],
          isDimmed && edgeStyles["dimmed"],
        )}
        {...stateProps("normal")}
        aria-hidden="true"
      >
        <path className={edgeStyles["halo"]} d={path} />
        <path className={`${edgeStyles["line"]} ${edgeStyles["dotted"]}`} d={path} />
        <HeadMarker id={headId} shape="open" />
        {tips.map((tip) => (tip === null ? null : <ArrowHead key={tip.degrees} tip={tip} marker={headId} />))}
        <path className={edgeStyles["hit"]} d={path} />
        {selected && !isReadOnly
          ? [from, to].map((point, index) => (
              <circle
                // biome-ignore lint/suspicious/noArrayIndexKey: The index identifies the endpoint.
                key={index}
                className={`nodrag nopan ${edgeStyles["end"]}`}
                cx={point.x}
                cy={point.y}
                r={6 * unitsPerPixel}
                onPointerDown={(event) => dragEnd(tools, record, index, event)}
              />
            ))
          : null}
      </svg>
      {isEditing ? (
        <div className={styles["text"]} style={midpoint}>
          <InlineTextEditor record={record} className={styles["editor"]} />
        </div>
      ) : text === "" ? null : (
        <span className={styles["text"]} style={midpoint} dir="auto">
          {text}
        </span>
      )}
    </div>
  );
});

/** Drags one end of an arrow and attaches it to the item under the pointer, if any. */
function dragEnd({ session, view }: CanvasTools, record: Annotation, index: number, downEvent: PointerEvent): void {
  if (downEvent.button !== 0) return;
  downEvent.stopPropagation();
  const gesture = `end ${index} of ${record.id}`;
  followPointer((event) => {
    const { design } = session.store.getState();
    const current = design.annotations.get(record.id);
    if (current?.ends === undefined) return;
    const client = clientPoint(event);
    const origin = absolutePosition(design, record.id) ?? zeroPoint;

    const end = arrowEndAt(design, current.ends[1 - index], client, offsetBetween(origin, view.toCanvas(client)));
    const annotation = { ...current, ends: current.ends.with(index, end) };
    session.runOrNotify("Move arrow endpoint", updateAnnotation, { annotation, kinds: kindDirectory }, gesture);
  });
}
