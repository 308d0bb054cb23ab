import {
  type KeyboardEvent,
  type PointerEvent,
  useEffect,
  useEffectEvent,
  useLayoutEffect,
  useRef,
  useState,
} from "react";
import type { Position } from "#src/core/design/document.ts";
import type { Box, Size } from "#src/core/design/geometry/box.ts";
import { clamp } from "#src/core/util/numbers.ts";
import { isComposing } from "#src/editor/widgets/shortcuts.ts";
import { fitViewport, panViewport, type Viewport, zoomViewport } from "./viewport.ts";

export const zoomStep = 1.3;
/** In pixels. A shorter drag is a click. */
const minDragDistance = 4;
const panKeys: ReadonlyMap<string, Position> = new Map([
  ["ArrowLeft", { x: -80, y: 0 }],
  ["ArrowRight", { x: 80, y: 0 }],
  ["ArrowUp", { x: 0, y: -80 }],
  ["ArrowDown", { x: 0, y: 80 }],
]);

interface ViewportControls {
  readonly pane: Size;
  readonly viewport: Viewport;
  /** Null fits the diagram, now and whenever it or the pane changes size. */
  readonly setViewport: (viewport: Viewport | null) => void;
  readonly handlers: {
    readonly onKeyDown: (event: KeyboardEvent) => void;
    readonly onPointerDown: (event: PointerEvent) => void;
    readonly onPointerMove: (event: PointerEvent) => void;
  };
}

/** Pans and zooms a diagram as on the canvas: by dragging, scrolling, pinching, and with the keyboard. */
export function useViewport(element: HTMLElement | null, bounds: Box): ViewportControls {
  const [pane, setPane] = useState<Size>({ width: 800, height: 600 });
  const [chosen, setViewport] = useState<Viewport | null>(null);
  const fitted = fitViewport(bounds, pane);
  const viewport = chosen ?? fitted;
  const drag = useRef<{ readonly from: Position; readonly viewport: Viewport } | null>(null);

  useLayoutEffect(() => {
    if (element === null) return;
    const observer = new ResizeObserver(() => {
      const { clientWidth: width, clientHeight: height } = element;
      if (width > 0 && height > 0) setPane({ width, height });
    });
    observer.observe(element);
    return () => observer.disconnect();
  }, [element]);

  const onWheel = useEffectEvent((event: WheelEvent, { x, y, width, height }: DOMRect) => {
    event.preventDefault();
    const { deltaX, deltaY, clientX, clientY } = event;
    const pointer = { x: clientX - x - width / 2, y: clientY - y - height / 2 };
    const factor = 2 ** (-clamp(deltaY, -40, 40) / 100);
    setViewport((current) =>
      event.ctrlKey || event.metaKey
        ? zoomViewport(current ?? fitted, factor, pointer)
        : panViewport(current ?? fitted, { x: deltaX, y: deltaY }, bounds),
    );
  });
  useEffect(() => {
    // React's wheel listeners are passive, so they can't keep the browser from zooming the page.
    const listener = (event: WheelEvent) => element !== null && onWheel(event, element.getBoundingClientRect());
    element?.addEventListener("wheel", listener, { passive: false });
    return () => element?.removeEventListener("wheel", listener);
  }, [element]);

  function onKeyDown(event: KeyboardEvent): void {
    if (isComposing(event) || event.ctrlKey || event.metaKey || event.altKey) return;
    const by = panKeys.get(event.key);
    if (by !== undefined) setViewport(panViewport(viewport, by, bounds));
    else if (event.key === "+" || event.key === "=") setViewport(zoomViewport(viewport, zoomStep));
    else if (event.key === "-") setViewport(zoomViewport(viewport, 1 / zoomStep));
    else if (event.key === "0") setViewport(null);
    else return;
    event.preventDefault();
  }

  function onPointerDown({ clientX: x, clientY: y }: PointerEvent): void {
    drag.current = { from: { x, y }, viewport };
  }

  function onPointerMove({ buttons, clientX, clientY, currentTarget, pointerId }: PointerEvent): void {
    if (buttons === 0) drag.current = null;
    if (drag.current === null) return;
    const by = { x: drag.current.from.x - clientX, y: drag.current.from.y - clientY };
    if (!currentTarget.hasPointerCapture(pointerId) && Math.hypot(by.x, by.y) < minDragDistance) return;
    // Capturing the pointer also keeps the drag from ending in a click on a card.
    currentTarget.setPointerCapture(pointerId);
    setViewport(panViewport(drag.current.viewport, by, bounds));
  }

  return { pane, viewport, setViewport, handlers: { onKeyDown, onPointerDown, onPointerMove } };
}
