import type { PointerEventHandler, ReactNode } from "react";
import type { Position } from "#src/core/design/document.ts";
import { type Box, translate } from "#src/core/design/geometry/box.ts";
import type { EdgeRoute } from "#src/core/design/geometry/edge-routing.ts";
import { fractionNear, pointAt } from "#src/core/design/geometry/polyline.ts";
import { sides } from "#src/core/design/style/style.ts";
import { useCanvasTools } from "../canvas-context.ts";
import { type Attachment, sideCenter } from "./attachments.ts";
import styles from "./edge.module.css";
import { bendOf, bentTo, dragLine, handleFraction } from "./line-gestures.ts";

interface HandleProps {
  readonly name: "source" | "target" | "bend";
  readonly at: Position;
  readonly isPinned?: boolean;
  readonly onPointerDown: PointerEventHandler;
}

/** `lineActions` has the keyboard equivalents of dragging a handle. */
export function Handle({ name, at, isPinned, onPointerDown }: HandleProps): ReactNode {
  return (
    <g className={`nodrag nopan ${styles["handle"]}`} data-line-handle={name} onPointerDown={onPointerDown}>
      <circle cx={at.x} cy={at.y} r={10} className={styles["grip"]} />
      <circle cx={at.x} cy={at.y} r={5} className={styles["dot"]} data-pinned={isPinned} />
    </g>
  );
}

interface LineHandleProps {
  readonly line: { readonly id: string };
  readonly route: EdgeRoute;
  readonly labelBoxes: readonly Box[];
}

export function BendHandle({ line, route, labelBoxes }: LineHandleProps): ReactNode {
  const tools = useCanvasTools();
  const fraction = handleFraction(route.points, labelBoxes);
  // Away from its middle, a parabola moves by only this part of the bend.
  const leverage = 4 * fraction * (1 - fraction);
  const changesAt = ({ x, y }: Position) => bentTo(bendOf(route, { x: x / leverage, y: y / leverage }));
  return (
    <Handle
      name="bend"
      at={pointAt(route.points, fraction)}
      onPointerDown={(event) => dragLine(tools, event, { id: line.id, label: "Bend line", changesAt })}
    />
  );
}

/** An invisible area that drags a label along its line. `anchor` is the label's point on the line. */
export function LabelHandle({ line, route, labelBoxes, anchor }: LineHandleProps & { anchor: Position }): ReactNode {
  const tools = useCanvasTools();
  const changesAt = (offset: Position) => ({
    labelAt: Math.round(1000 * fractionNear(route.points, translate(anchor, offset))) / 1000,
  });
  return (
    <path
      className={`nodrag nopan ${styles["handle"]}`}
      d={labelBoxes.map(({ x, y, width, height }) => `M${x} ${y}h${width}v${height}H${x}Z`).join("")}
      onPointerDown={(event) => dragLine(tools, event, { id: line.id, label: "Move label", changesAt })}
    />
  );
}

/** Marks the sides that a dragged end can be pinned to. */
export function SideTargets({ box, side: active }: Pick<Attachment, "box" | "side">): ReactNode {
  return sides.map((side) => {
    const { x, y } = sideCenter(box, side);
    return <circle key={side} cx={x} cy={y} r={5} className={styles["dot"]} data-pinned={side === active} />;
  });
}
