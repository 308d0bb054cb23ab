import type { NodeProps } from "@xyflow/react";
import { memo, type ReactNode, Suspense, useEffect, useMemo } from "react";
import { cardScales } from "#src/analysis/appearance/card-layout.ts";
import {
  annotationTextMarks,
  bodyMarks,
  leaderMark,
  textInkOf,
} from "#src/analysis/appearance/marks/annotation-marks.ts";
import { shapeMarks } from "#src/analysis/appearance/marks/box-marks.ts";
import { canvasPalette } from "#src/analysis/appearance/palette.ts";
import { annotationLabels } from "#src/core/design/annotations.ts";
import type { Annotation, DesignNode } from "#src/core/design/document.ts";
import { annotationFontOf, fitsContent, wholeTextScale } from "#src/core/design/geometry/annotation-text.ts";
import { maxTextEms } from "#src/core/design/geometry/fit-text-width.ts";
import { layoutIconLabel, placeIcon } from "#src/core/design/geometry/icon-box.ts";
import { hasLeaderLine, noteLeaderLine } from "#src/core/design/geometry/note-leader-line.ts";
import { shapeNodeOf } from "#src/core/design/style/shape-annotations.ts";
import { isOutlinedShape } from "#src/core/design/style/shapes.ts";
import { plainText } from "#src/core/design/text/markdown.ts";
import { capitalize } from "#src/core/util/format.ts";
import { openTableSource } from "#src/editor/shared/data-model/show-table.ts";
import { useIsDimmed } from "#src/editor/shared/journeys/journey-highlight.ts";
import { classNames } from "#src/editor/widgets/class-names.ts";
import { FailedOverlay, lazyComponent } from "#src/editor/widgets/lazy-component.tsx";
import styles from "../annotation.module.css";
import { useCanvas, useCanvasTools } from "../canvas-context.ts";
import { textLevelOf } from "../detail-levels.ts";
import { EdgeAnchor } from "../edge-anchor.tsx";
import { Marks } from "../marks.tsx";
import { descriptionId, type AnnotationNode as Flow, isArtwork } from "../react-flow-nodes.ts";
import { InlineTextEditor } from "../text/inline-text-editor.tsx";
import { IconCard } from "./icon-card.tsx";
import { Resizer } from "./resizer.tsx";

const LazyImage = lazyComponent(
  async () => (await import("../images/canvas-image.tsx")).CanvasImage,
  () => <FailedOverlay />,
);

/** Renders a note, text, image, frame, or freehand drawing. Annotations don't affect the analysis. */
export const AnnotationNode = memo(function AnnotationNode({
  id,
  data,
  selected,
  width = 0,
  height = 0,
}: NodeProps<Flow>) {
  const { record, textSide } = data;
  const shape = shapeNodeOf(record);
  const hasIcon = shape !== undefined && !isOutlinedShape(shape);
  const { type, text = "" } = record;
  const level = useCanvas(({ renaming, size }) => {
    if (renaming === id) return null;
    return type === "note" ? textLevelOf(size) : "whole";
  });
  const isEditing = level === null;
  // Zoomed out, a note's text grows with the names of components, and stays a little smaller.
  const maxFontSize = cardScales[level ?? "whole"].fontSize - 2;
  const title = capitalize(annotationLabels[type]);
  const isDimmed = useIsDimmed(id);
  // A node renders on every frame of a drag.
  const drawing = useMemo(() => {
    if (record.type === "image") return null;
    const box = { x: 0, y: 0, width, height };
    if (shape !== undefined) {
      const marks = isOutlinedShape(shape) ? shapeMarks(shape, box, canvasPalette, textSide) : [];
      return <Marks marks={isEditing ? marks.slice(0, 1) : marks} />;
    }
    const scale = wholeTextScale(record, box, maxFontSize);
    const words = isEditing ? [] : annotationTextMarks(record, box, canvasPalette, scale);
    return <Marks marks={[...bodyMarks(record, box, canvasPalette), ...words]} />;
  }, [record, shape, textSide, width, height, isEditing, maxFontSize]);
  const description = useMemo(() => plainText(text), [text]);
  return (
    <>
      <span id={descriptionId(id)} hidden>
        {text === "" ? title : `${title}: ${description}`}
      </span>
      <EdgeAnchor />
      <div
        className={classNames(
          styles["annotation"],
          styles[type],
          selected && styles["selected"],
          isArtwork(record) && styles["artwork"],
          isDimmed && styles["aside"],
        )}
      >
        <svg className={styles["picture"]} aria-hidden="true">
          {hasLeaderLine(record) ? <LeaderLine note={record} node={record.pinnedTo} /> : null}
          {drawing}
        </svg>
        {type === "image" ? (
          <Suspense fallback={null}>
            <LazyImage record={record} />
          </Suspense>
        ) : null}
        {hasIcon && !isEditing && <AnnotationIcon node={shape} />}
        {isEditing && <SourceEditor record={record} />}
      </div>
      {selected && !isEditing && type !== "freehand" && <Resizer record={record} />}
    </>
  );
});

/** An icon and its caption, without the metrics and handles of a component. */
function AnnotationIcon({ node }: { readonly node: DesignNode }): ReactNode {
  const label = layoutIconLabel(node, { name: node.name ?? "" });
  const data = { ...label.name, lines: [] };
  const layout = { ...label, icon: placeIcon(node), visible: label.box, data, count: "" };
  return (
    <div aria-hidden="true">
      <IconCard node={node} layout={layout} hasFill={false} isMarked={false} editing={null} metrics={null}>
        {null}
      </IconCard>
    </div>
  );
}

interface LeaderLineProps {
  readonly note: Annotation;
  readonly node: string;
}

function LeaderLine({ note, node }: LeaderLineProps) {
  // Select the path as a string, so that the line doesn't rerender if the note and its node move together.
  const path = useCanvas(({ boxes }) => {
    const [noteBox, nodeBox] = [boxes.get(note.id), boxes.get(node)];
    const points = noteBox === undefined || nodeBox === undefined ? null : noteLeaderLine(noteBox, nodeBox);
    if (noteBox === undefined || points === null) return "";
    return points.map(({ x, y }, index) => `${index === 0 ? "M" : "L"}${x - noteBox.x} ${y - noteBox.y}`).join("");
  });
  return path === "" ? null : <Marks marks={[leaderMark(note, path, canvasPalette)]} />;
}

/** Edits an annotation's Markdown in place. For a table that follows the design, it opens the table's source. */
function SourceEditor({ record }: { readonly record: Annotation }): ReactNode {
  const { canvas, session } = useCanvasTools();
  useEffect(() => {
    if (record.shows === undefined) return;
    canvas.setState({ renaming: null });
    openTableSource(session, record);
  }, [canvas, session, record]);
  if (record.shows !== undefined) return null;
  const { size, lineHeight, isBold } = annotationFontOf(record);
  const style = {
    font: `${isBold ? 600 : 400} ${size}px/${lineHeight}px var(--font)`,
    color: textInkOf(record, canvasPalette),
    textAlign: record.align,
    ...(fitsContent(record) && { width: "max-content", maxWidth: `${maxTextEms}em` }),
  };
  return (
    <div className={styles["source"]} style={style} data-text={record.text}>
      <InlineTextEditor record={record} className={styles["editor"]} />
    </div>
  );
}
