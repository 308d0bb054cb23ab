import type { CSSProperties, PointerEvent } from "react";
import { useIsReadOnly, useSession } from "#src/editor/ui-store/use-session.ts";
import { useCanvas, useCanvasTools } from "../canvas-context.ts";
import styles from "../nodes/node.module.css";
import { useUnitsPerPixel } from "../react-flow-viewport.ts";
import { startConnection } from "./connect-gesture.ts";

const sides = ["left", "right", "top", "bottom"] as const;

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
  const startDrag = (event: PointerEvent) => {
    if (event.button !== 0) return;
    event.stopPropagation();
    event.preventDefault();
    startConnection(tools, { from: id }, event);
  };
  // Keep the handles out of the tab order, because keyboard users connect with a command.
  return (
    <>
      <svg className={`nodrag nopan ${styles["pull"]}`} style={style} aria-hidden="true" onPointerDown={startDrag}>
        <rect width="100%" height="100%" rx={8} />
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
