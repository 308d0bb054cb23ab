import { type ReactElement, type ReactNode, useCallback, useEffect, useLayoutEffect, useRef, useState } from "react";
import type { Position } from "#src/core/design/document.ts";
import { type Box, boxBetween, offsetBetween, type Size, segmentsAlong } from "#src/core/design/geometry/box.ts";
import { Toolbar } from "#src/editor/widgets/toolbar.tsx";
import { type CanvasTools, useCanvasTools } from "../canvas-context.ts";
import { findSelectedIdleClient, ratePromptBox } from "../keyboard/rate-prompt.tsx";
import { getObstacleBoxes } from "../placement/drop-positions.ts";
import { useOnMove } from "../react-flow-viewport.ts";
import { boundsOfItems, toScreenBox } from "../reveal-items.ts";
import styles from "./selection-bar.module.css";
import { placeToolbar } from "./toolbar-position.ts";

/** The toolbar appears after this much idle time, so that it doesn't interrupt dragging or clicking. */
const settleMs = 300;

interface FloatingToolbarProps {
  /** The ID of one selected item. The toolbar is placed again if this item moves. */
  readonly anchorId: string;
  readonly label: string;
  readonly children: ReactNode;
}

/** Shows a toolbar next to the selection, once the selection, viewport, and window have stopped moving. */
export function FloatingToolbar({ anchorId, label, children }: FloatingToolbarProps): ReactElement | null {
  const tools = useCanvasTools();
  const bar = useRef<HTMLDivElement>(null);
  const [isSettled, setIsSettled] = useState(false);
  const timer = useRef(0);
  const restart = useCallback(() => {
    window.clearTimeout(timer.current);
    setIsSettled(false);
    timer.current = window.setTimeout(() => setIsSettled(true), settleMs);
  }, []);
  useOnMove(restart);
  useEffect(() => {
    restart();
    const readBounds = (): string => JSON.stringify(boundsOfItems(tools, [anchorId]));
    let bounds = readBounds();
    const stop = tools.canvas.subscribe(() => {
      const before = bounds;
      bounds = readBounds();
      // Stay under the pointer if one of the toolbar's own menus made the change.
      if (bounds !== before && !bar.current?.querySelector("[aria-expanded=true]")) restart();
    });
    window.addEventListener("resize", restart);
    return () => {
      window.clearTimeout(timer.current);
      window.removeEventListener("resize", restart);
      stop();
    };
  }, [tools, anchorId, restart]);
  useLayoutEffect(() => {
    if (!isSettled || bar.current === null) return;
    const { x, y } = computePosition(tools, { width: bar.current.offsetWidth, height: bar.current.offsetHeight });
    bar.current.style.translate = `${Math.round(x)}px ${Math.round(y)}px`;
  }, [tools, isSettled]);
  return isSettled ? (
    <Toolbar ref={bar} aria-label={label} className={styles["bar"]} data-yields="line dock" data-region="style">
      {children}
    </Toolbar>
  ) : null;
}

function computePosition(tools: CanvasTools, bar: Size): Position {
  const { session, canvas, view } = tools;
  const state = session.getState();
  const { frame, covered } = view.measureOverlays();
  const viewport = view.viewport();
  const onScreen = (box: Box): Box => toScreenBox(box, viewport);
  const selection = onScreen(
    boundsOfItems(tools, [...state.selectedNodes, ...state.selectedEdges]) ?? view.visibleArea(),
  );
  const origin = view.frame();
  const details = [...document.querySelectorAll("[data-label-of], [data-group-title], .react-flow button")].map(
    (element) => {
      const box = element.getBoundingClientRect();
      return { ...offsetBetween(origin, box), width: box.width, height: box.height };
    },
  );
  const segments = [...canvas.getState().routes.values()].flatMap(({ points }) => segmentsAlong(points));
  return placeToolbar(selection, bar, frame, {
    overlays: findSelectedIdleClient(state) === null ? covered : [...covered, ratePromptBox(selection)],
    items: [...getObstacleBoxes(tools).map(onScreen), ...details],
    lines: segments.map((segment) => onScreen(boxBetween(...segment))),
  });
}
