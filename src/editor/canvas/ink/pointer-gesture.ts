import type { Position } from "#src/core/design/document.ts";
import { distanceBetween } from "#src/core/design/geometry/box.ts";
import { consumeEvent, isWithin } from "#src/editor/widgets/dom-events.ts";
import { listen } from "#src/editor/widgets/listen.ts";
import { clientPoint } from "../focus.ts";
import { rejectPalms } from "./palm-rejection.ts";

/** A tool's handlers for one pointer gesture. Positions are in client pixels. */
export interface GestureHandler {
  start(point: Position): void;
  /** `isConstrained` is true while Shift is held. */
  move(point: Position, isConstrained: boolean): void;
  /** `isCommitted` is false if Escape or a second finger canceled the gesture. */
  end(isCommitted: boolean): void;
}

interface GestureOptions {
  /**
   * Returns true for events that the canvas should handle instead. The middle button and a second finger always go to
   * the canvas.
   */
  readonly shouldIgnore: (event: PointerEvent) => boolean;
  /**
   * If true, the canvas also receives the events and the tool starts only when the pointer moves, so a click still
   * selects.
   */
  readonly isShared?: boolean;
  /** If true, one finger doesn't pan the viewport, even if `isShared` passes the events to the canvas. */
  readonly blocksPanning?: boolean;
}

/** Movement in pixels at which a click becomes a drag. */
const dragThreshold = 4;

/** Routes an element's pointer gestures to a tool before the canvas sees them. Returns a cleanup function. */
export function captureGestures(
  frame: HTMLElement,
  handler: GestureHandler,
  { shouldIgnore, isShared = false, blocksPanning = false }: GestureOptions,
): () => void {
  const stop = new AbortController();
  const options = { capture: true, signal: stop.signal };
  let activePointerId: number | null = null;
  /** Start point of a gesture that hasn't reached the drag threshold. */
  let pendingStart: Position | null = null;
  let isCaptured = false;
  const fingers = new Set<number>();

  function finish(isCommitted: boolean): void {
    if (activePointerId === null) return;
    activePointerId = null;
    if (pendingStart === null) {
      if (isCommitted) suppressNextClick();
      handler.end(isCommitted);
    }
    pendingStart = null;
  }

  rejectPalms(frame, stop.signal);
  frame.addEventListener(
    "pointerdown",
    (event) => {
      if (event.pointerType === "touch") fingers.add(event.pointerId);
      // Touches that came before the stylus were the palm.
      if (event.pointerType === "pen") fingers.clear();
      // A new pointer cancels the gesture of the previous one.
      finish(false);
      const isOnControl = isWithin(event.target, "button, input, textarea, [role=toolbar]");
      isCaptured = event.button === 0 && fingers.size < 2 && !isOnControl && !shouldIgnore(event);
      if (!isCaptured) return;
      if (!isShared) event.stopPropagation();
      activePointerId = event.pointerId;
      if (isShared) pendingStart = clientPoint(event);
      else handler.start(clientPoint(event));
    },
    options,
  );
  // Also intercept mouse and touch events, because React Flow listens to those instead of pointer events.
  for (const type of ["mousedown", "touchstart", "click", "dblclick"] as const) {
    const isExclusive = !isShared || (blocksPanning && type === "touchstart");
    frame.addEventListener(type, (event) => isCaptured && isExclusive && event.stopPropagation(), options);
  }
  window.addEventListener(
    "pointermove",
    (event) => {
      if (event.pointerId !== activePointerId) return;
      if (pendingStart !== null) {
        if (distanceBetween(pendingStart, clientPoint(event)) < dragThreshold) return;
        handler.start(pendingStart);
        pendingStart = null;
      }
      const steps = event.getCoalescedEvents();
      for (const step of steps.length === 0 ? [event] : steps) handler.move(clientPoint(step), event.shiftKey);
    },
    options,
  );
  for (const type of ["pointerup", "pointercancel"] as const) {
    window.addEventListener(
      type,
      (event) => {
        fingers.delete(event.pointerId);
        if (event.pointerId === activePointerId) finish(type === "pointerup");
      },
      options,
    );
  }
  document.addEventListener(
    "keydown",
    (event) => {
      if (event.key !== "Escape" || activePointerId === null) return;
      consumeEvent(event);
      finish(false);
    },
    options,
  );
  return () => {
    finish(false);
    stop.abort();
  };
}

/**
 * Suppresses the click that follows a gesture, so that it doesn't select anything, even if the tool has been
 * deactivated.
 */
function suppressNextClick(): void {
  const stopListening = listen(window, "click", (event) => event.stopPropagation(), true);
  setTimeout(stopListening);
}
