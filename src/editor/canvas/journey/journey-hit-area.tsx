import { type MouseEvent, type PointerEvent, useEffect, useRef, useState } from "react";
import type { Position } from "#src/core/design/document.ts";
import { journeyHighlightSlice } from "#src/editor/shared/journeys/journey-highlight.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { hasShortcutModifier } from "#src/editor/widgets/dom-events.ts";
import { useCanvasTools } from "../canvas-context.ts";
import { EdgeLabelPortal } from "../portals.tsx";
import styles from "./journey-hit-area.module.css";
import { findJourneyToggle, type JourneyToggle, toggleConnection } from "./toggle-connection.ts";

/** A click takes effect after this delay, so that a double-click only edits the label. */
const doubleClickMs = 250;

interface JourneyHitAreaProps {
  readonly edgeId: string;
  readonly path: string;
  readonly className: string | undefined;
}

/**
 * A connection's pointer target while a journey is highlighted. A plain mouse click adds the connection to the journey
 * or removes it, but only if the hint that says so is showing. Any other click selects the connection.
 */
export function JourneyHitArea({ edgeId, path, className }: JourneyHitAreaProps) {
  const { session, view } = useCanvasTools();
  const [pointer, setPointer] = useState<Position | null>(null);
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined);
  useEffect(() => () => clearTimeout(timer.current), []);
  // Update the hint after the path changes.
  useUi(journeyHighlightSlice, (highlight) => (pointer === null ? null : highlight));
  const toggle = pointer === null ? null : findJourneyToggle(session, edgeId);

  function track({ pointerType, buttons, clientX, clientY }: PointerEvent): void {
    if (buttons !== 0) return;
    const canEdit = pointerType === "mouse" && session.getState().tool === "select";
    setPointer(canEdit ? view.toCanvas({ x: clientX, y: clientY }) : null);
  }

  function onClick(event: MouseEvent): void {
    const hasModifier = event.shiftKey || hasShortcutModifier(event);
    clearTimeout(timer.current);
    if (toggle === null || toggle.plan.action === null || hasModifier || event.detail > 1) return;
    event.stopPropagation();
    timer.current = setTimeout(() => toggleConnection(session, edgeId), doubleClickMs);
  }

  return (
    <>
      {/* biome-ignore lint/a11y/noStaticElementInteractions: keyboard users select the connection and press J. */}
      <path
        className={className}
        d={path}
        data-toggle={toggle?.plan.action ?? undefined}
        onPointerMove={track}
        onPointerLeave={() => setPointer(null)}
        onClick={onClick}
      />
      {pointer === null || toggle === null ? null : <Hint toggle={toggle} position={pointer} />}
    </>
  );
}

function Hint({ toggle: { plan, journeyName }, position }: { toggle: JourneyToggle; position: Position }) {
  const transform = `translate(${position.x}px, ${position.y}px) scale(var(--pixel, 1)) translate(-50%, 22px)`;
  return (
    <EdgeLabelPortal>
      <div className={styles["hint"]} role="tooltip" style={{ transform }}>
        {plan.action === null ? (
          plan.reason
        ) : (
          <>
            Click to {plan.action === "add" ? "add to" : "remove from"} <b>{journeyName}</b>
          </>
        )}
        <small>{plan.action === null ? "Click" : "Shift+click"} to select the connection</small>
      </div>
    </EdgeLabelPortal>
  );
}
