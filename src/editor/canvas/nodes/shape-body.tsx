import type { ReactElement } from "react";
import { shapeMarks, shapeTextBox } from "#src/analysis/appearance/marks/box-marks.ts";
import { canvasPalette } from "#src/analysis/appearance/palette.ts";
import type { DesignNode } from "#src/core/design/document.ts";
import type { Backdrop } from "#src/core/design/geometry/backdrops.ts";
import type { Size } from "#src/core/design/geometry/box.ts";
import { textSizes } from "#src/core/design/geometry/layout-text.ts";
import { plainText } from "#src/core/design/text/markdown.ts";
import { joinNonEmpty } from "#src/core/util/collections.ts";
import { Marks } from "../marks.tsx";
import { descriptionId } from "../react-flow-nodes.ts";
import { NodeTextEditor, type NodeTextField } from "../text/node-text-editor.tsx";
import styles from "./card.module.css";

interface ShapeBodyProps extends Size {
  readonly node: DesignNode;
  readonly editing: NodeTextField | null;
  readonly textSide: Backdrop["textSide"] | undefined;
}

export function ShapeBody({ node, width, height, editing, textSide }: ShapeBodyProps): ReactElement {
  const { textSize = "small", align = "center" } = node;
  const box = { x: 0, y: 0, width, height };
  const marks = shapeMarks(node, box, canvasPalette, textSide);
  const style = {
    width: shapeTextBox(node, box).width,
    fontSize: node.fontSize ?? textSizes[textSize],
    textAlign: align,
  };
  return (
    <>
      <span id={descriptionId(node.id)} hidden>
        {joinNonEmpty([node.name && plainText(node.name), node.shape, node.description], ", ")}
      </span>
      <svg className={styles["marks"]} aria-hidden="true">
        <Marks marks={editing ? marks.slice(0, 1) : marks} />
      </svg>
      {editing && <NodeTextEditor node={node} field={editing} style={style} />}
    </>
  );
}
