import { type ComponentProps, useCallback, useRef } from "react";
import type { ComponentChoice } from "#src/core/component-api/component-search.ts";
import type { Position } from "#src/core/design/document.ts";
import { distanceBetween, overlaps } from "#src/core/design/geometry/box.ts";
import { type ComponentDropTarget, componentDropSlice } from "#src/editor/ui-store/handler-slices.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { consumeEvent } from "#src/editor/widgets/dom-events.ts";

export type ComponentDragProps = Pick<ComponentProps<"button">, "ref" | "onPointerDown" | "onClickCapture">;

interface Drag {
  /** The preview appears at "moving". Until the pointer has left the button, releasing it is still a click. */
  phase: "pressed" | "moving" | "left" | "canceled";
  readonly stop: () => void;
}

const dragThresholdPx = 10;

/**
 * Returns the props of a button from which a mouse, pen, or finger can drag a component onto the canvas. It avoids native
 * drag and drop, after which WebKit omits the next `pointerdown`.
 */
export function useComponentDrag(choice: ComponentChoice, onDrop?: () => void): ComponentDragProps {
  const session = useSessionCommands();
  const drag = useRef<Drag | null>(null);
  return {
    ref: useCallback((button: HTMLButtonElement) => {
      // Chrome treats a fast drag as a scroll fling, even if nothing scrolls, and then swallows the next tap to stop it.
      const preventFling = (event: TouchEvent) => {
        if (drag.current !== null && drag.current.phase !== "pressed" && event.cancelable) event.preventDefault();
      };
      button.addEventListener("touchmove", preventFling, { passive: false });
      return () => {
        button.removeEventListener("touchmove", preventFling);
        drag.current?.stop();
      };
    }, []),
    onPointerDown({ nativeEvent: down, currentTarget: button }) {
      drag.current?.stop();
      const target = uiStore(session).get(componentDropSlice);
      const canDrag = target !== null && down.button === 0 && down.isPrimary;
      drag.current = canDrag ? startDrag(down, { button, choice, target, onDrop }) : null;
    },
    onClickCapture(event) {
      const phase = drag.current?.phase;
      // A drag ends with a click on the button, which has the pointer capture. A keyboard click has a `detail` of 0.
      if (event.detail > 0 && (phase === "left" || phase === "canceled")) event.stopPropagation();
      drag.current?.stop();
      drag.current = null;
    },
  };
}

interface DragOptions {
  readonly button: HTMLElement;
  readonly choice: ComponentChoice;
  readonly target: ComponentDropTarget;
  readonly onDrop: (() => void) | undefined;
}

function startDrag(down: PointerEvent, { button, choice, target, onDrop }: DragOptions): Drag {
  const listeners = new AbortController();
  const options = { capture: true, signal: listeners.signal };
  const drag: Drag = { phase: "pressed", stop };
  const start = positionOf(down);
  const buttonBox = button.getBoundingClientRect();
  const canScroll = down.pointerType !== "mouse" && getComputedStyle(button).touchAction !== "none";

  function stop(): void {
    if (listeners.signal.aborted) return;
    listeners.abort();
    document.documentElement.removeAttribute("data-dragging-component");
    if (drag.phase !== "pressed") target.clearPreview();
  }

  function cancel(): void {
    stop();
    if (drag.phase !== "pressed") drag.phase = "canceled";
  }

  function onMove(event: PointerEvent): void {
    if (event.pointerId !== down.pointerId) return;
    // A context menu or another window can take the `pointerup`.
    if (event.buttons === 0) {
      cancel();
      return;
    }
    const position = positionOf(event);
    if (drag.phase === "pressed") {
      const isScrolling = canScroll && Math.abs(position.y - start.y) > Math.abs(position.x - start.x);
      if (isScrolling || distanceBetween(start, position) < dragThresholdPx) return;
      button.setPointerCapture(event.pointerId);
      drag.phase = "moving";
    }
    if (drag.phase === "moving" && !overlaps(buttonBox, { ...position, width: 1, height: 1 })) {
      document.documentElement.setAttribute("data-dragging-component", "");
      drag.phase = "left";
    }
    target.preview(choice, position);
  }

  function onUp(event: PointerEvent): void {
    if (event.pointerId !== down.pointerId) return;
    // Drop first, while the overlays still let the pointer through to the canvas.
    const isDropped = drag.phase === "left" && target.drop(choice, positionOf(event));
    stop();
    if (isDropped) onDrop?.();
  }

  function onKeyDown(event: KeyboardEvent): void {
    if (event.key !== "Escape" || drag.phase === "pressed") return;
    consumeEvent(event);
    cancel();
  }

  window.addEventListener("pointermove", onMove, options);
  window.addEventListener("pointerup", onUp, options);
  window.addEventListener("pointercancel", ({ pointerId }) => pointerId === down.pointerId && cancel(), options);
  window.addEventListener("keydown", onKeyDown, options);
  return drag;
}

function positionOf({ clientX: x, clientY: y }: PointerEvent): Position {
  return { x, y };
}
