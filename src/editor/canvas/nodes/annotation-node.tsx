import { type NodeProps, NodeResizer } from "@xyflow/react";
import { memo, Suspense } from "react";
import { annotationLabels } from "#src/core/design/annotations.ts";
import { resizeContainer } from "#src/core/design/commands/resize-container.ts";
import type { Annotation } from "#src/core/design/document.ts";
import { roundPoint } from "#src/core/design/geometry/box.ts";
import { noteLeaderLine } from "#src/core/design/geometry/note-leader-line.ts";
import { capitalize } from "#src/core/util/format.ts";
import { withNoBreakNumbers } from "#src/core/util/no-break-numbers.ts";
import { useIsDimmed } from "#src/editor/shared/journeys/journey-highlight.ts";
import { useIsReadOnly } from "#src/editor/ui-store/use-session.ts";
import { classNames } from "#src/editor/widgets/class-names.ts";
import { FailedOverlay, lazyComponent } from "#src/editor/widgets/lazy-component.tsx";
import styles from "../annotation.module.css";
import { useCanvas, useCanvasTools } from "../canvas-context.ts";
import { EdgeAnchor } from "../edge-anchor.tsx";
import { descriptionId, type AnnotationNode as Flow } from "../react-flow-nodes.ts";
import { InlineTextEditor } from "../text/inline-text-editor.tsx";

const LazyImage = lazyComponent(
  async () => (await import("../images/canvas-image.tsx")).CanvasImage,
  () => <FailedOverlay />,
);

/** Renders a note, text, image, frame, or freehand drawing. Annotations don't affect the analysis. */
export const AnnotationNode = memo(function AnnotationNode({ id, data, selected, width, height }: NodeProps<Flow>) {
  const { canvas, session } = useCanvasTools();
  const isEditing = useCanvas((state) => state.renaming === id);
  const { record } = data;
  const { type, text = "", colour: color, penWidth } = record;
  const title = capitalize(annotationLabels[type]);
  const isDimmed = useIsDimmed(id);
  const isReadOnly = useIsReadOnly();
  return (
    <>
      <span id={descriptionId(id)} hidden>
        {text === "" ? title : `${title}: ${text}`}
      </span>
      <EdgeAnchor className={styles["anchor"]} />
      <div
        className={classNames(
          styles["annotation"],
          styles[type],
          selected && styles["selected"],
          isDimmed && styles["aside"],
        )}
        data-colour={color}
      >
        {record.pinnedTo === undefined ? null : <LeaderLine note={id} node={record.pinnedTo} />}
        {type === "frame" ? (
          <svg className={styles["rim"]} aria-hidden="true">
            <rect width={width ?? 0} height={height ?? 0} rx={4} />
          </svg>
        ) : null}
        {type === "image" ? (
          <Suspense fallback={null}>
            <LazyImage record={record} />
          </Suspense>
        ) : null}
        {type === "freehand" ? (
          <svg className={styles["drawing"]} aria-hidden="true">
            <path d={freehandPath(record)} strokeWidth={penWidth} />
          </svg>
        ) : isEditing ? (
          <InlineTextEditor record={record} className={styles["editor"]} />
        ) : type === "image" ? null : (
          <span className={styles["words"]}>{withNoBreakNumbers(text)}</span>
        )}
      </div>
      {selected && type !== "freehand" && !isReadOnly ? (
        <NodeResizer
          minWidth={48}
          minHeight={20}
          keepAspectRatio={type === "image"}
          handleClassName={styles["resizeHandle"] ?? ""}
          lineClassName={styles["resizeLine"] ?? ""}
          onResizeEnd={(_event, bounds) => {
            const size = { width: Math.round(bounds.width), height: Math.round(bounds.height) };
            const position = roundPoint(bounds);
            session.runOrNotify(`Resize ${annotationLabels[type]}`, resizeContainer, { id, size, position });
            canvas.sync();
          }}
        />
      ) : null}
    </>
  );
});

interface LeaderLineProps {
  readonly note: string;
  readonly node: string;
}

function LeaderLine({ note, node }: LeaderLineProps) {
  // Select the path as a string, so that the line doesn't rerender if the note and its node move together.
  const path = useCanvas(({ boxes }) => {
    const [noteBox, nodeBox] = [boxes.get(note), boxes.get(node)];
    const points = noteBox === undefined || nodeBox === undefined ? null : noteLeaderLine(noteBox, nodeBox);
    if (noteBox === undefined || points === null) return "";
    return points.map(({ x, y }, index) => `${index === 0 ? "M" : "L"}${x - noteBox.x} ${y - noteBox.y}`).join("");
  });
  return path === "" ? null : (
    <svg className={styles["stem"]} aria-hidden="true">
      <path d={path} />
    </svg>
  );
}

function freehandPath({ points = [] }: Annotation): string {
  let path = "";
  for (let index = 0; index + 1 < points.length; index += 2)
    path += `${index === 0 ? "M" : "L"}${points[index]} ${points[index + 1]}`;
  return path;
}
