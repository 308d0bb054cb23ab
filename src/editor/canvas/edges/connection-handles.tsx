import type { CSSProperties, PointerEvent, ReactElement } from "react";
import type { DesignNode } from "#src/core/design/document.ts";
import { distanceBetween } from "#src/core/design/geometry/box.ts";
import { nodeSize } from "#src/core/design/node-sizes.ts";
import { sides } from "#src/core/design/style/style.ts";
import { numberingSlice } from "#src/editor/shared/journeys/numbering-state.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useIsReadOnly, useSession } from "#src/editor/ui-store/use-session.ts";
import { consumeEvent } from "#src/editor/widgets/dom-events.ts";
import { followPointer } from "#src/editor/widgets/follow-pointer.ts";
import { useCanvas, useCanvasTools } from "../canvas-context.ts";
import { clientPoint } from "../focus.ts";
import { useUnitsPerPixel } from "../react-flow-viewport.ts";
import { clickTolerance, startConnection } from "./connect-gesture.ts";
import styles from "./connection-handles.module.css";

/**
 * Four handles and a border that start a connection. They appear on the hovered node, or else on the selected node, but
 * never on both, because handles of adjacent nodes would overlap.
 */
export function ConnectionHandles({ id, selected }: { readonly id: string; readonly selected: boolean }) {
  const isShown = useCanvas(
    ({ connection, isSpaceHeld, hovered, isComponentHovered }) =>
      connection === null && !isSpaceHeld && (hovered === id || (selected && !isComponentHovered)),
  );
  const isSoleSelection = useSession((state) => !selected || state.selectedNodes.size === 1);
  const isReadOnly = useIsReadOnly();
  return isShown && isSoleSelection && !isReadOnly ? <HandleElements id={id} /> : null;
}

function HandleElements({ id }: { readonly id: string }) {
  const tools = useCanvasTools();
  const style = { "--pixel": useUnitsPerPixel() } as CSSProperties;
  const node = useSession(({ diagram }) => diagram.nodes.get(id));
  const canConnect = useSession(({ tool }) => tool === "select" || tool === "arrow");
  // A handle would take the click on a line's end.
  const isNumbering = useUi(numberingSlice, (numbering) => numbering !== null);
  if (node === undefined || !canConnect || isNumbering) return null;
  // A click on the band still selects the node.
  const awaitDrag = (down: PointerEvent): void => {
    let isWaiting = down.button === 0;
    followPointer((move) => {
      if (!isWaiting || distanceBetween(clientPoint(down), clientPoint(move)) <= clickTolerance) return;
      isWaiting = false;
      startConnection(tools, { from: id }, down);
    });
  };
  const startDrag = (event: PointerEvent) => {
    if (event.button !== 0) return;
    consumeEvent(event);
    startConnection(tools, { from: id }, event);
  };
  // Keep the handles out of the tab order, because keyboard users connect with a command.
  return (
    <>
      <svg className={`nodrag nopan ${styles["band"]}`} style={style} aria-hidden="true" onPointerDown={awaitDrag}>
        {outlineOf(node)}
      </svg>
      {sides.map((side) => (
        <button
          key={side}
          type="button"
          tabIndex={-1}
          aria-hidden="true"
          data-side={side}
          className={`nodrag nopan ${styles["dot"]}`}
          style={style}
          onPointerDown={startDrag}
        />
      ))}
    </>
  );
}

function outlineOf({ shape, size: { width, height } = nodeSize }: DesignNode): ReactElement {
  if (shape === "diamond")
    return <polygon points={`${width / 2},0 ${width},${height / 2} ${width / 2},${height} 0,${height / 2}`} />;
  const radius = shape === "ellipse" ? "50%" : 8;
  return <rect width="100%" height="100%" rx={radius} ry={radius} />;
}
