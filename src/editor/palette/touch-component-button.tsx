import { type PointerEvent, useEffect, useRef, useState } from "react";
import { createPortal } from "react-dom";
import type { Position } from "#src/core/design/document.ts";
import { distanceBetween } from "#src/core/design/geometry/box.ts";
import { ComponentTile } from "#src/editor/shared/components/component-tile.tsx";
import { touchDropSlice } from "#src/editor/ui-store/handler-slices.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import styles from "./touch-bar.module.css";

interface TouchComponentButtonProps {
  readonly kind: string;
  readonly label: string;
  /** If true, the button is hidden on phones. */
  readonly isWideOnly: boolean;
  readonly onTap: () => void;
}

/** Movement below this distance, in pixels, counts as a tap. */
const tapThresholdPx = 10;

/** A touch bar button. A tap adds the component after the selected one, and a drag adds it at the drop position. */
export function TouchComponentButton({ kind, label, isWideOnly, onTap }: TouchComponentButtonProps) {
  const session = useSessionCommands();
  const dragStart = useRef<Position | null>(null);
  /** False after a drag, so that the click that follows is ignored. */
  const isTap = useRef(true);
  const [dragged, setDragged] = useState<Position | null>(null);
  const button = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    // Chrome treats a fast drag as a scroll fling, even if nothing scrolls, and then swallows the next tap to stop it.
    const preventFling = (event: TouchEvent) => {
      if (!isTap.current && event.cancelable) event.preventDefault();
    };
    const element = button.current;
    element?.addEventListener("touchmove", preventFling, { passive: false });
    return () => element?.removeEventListener("touchmove", preventFling);
  }, []);
  const positionOf = ({ clientX: x, clientY: y }: PointerEvent) => ({ x, y });
  const end = () => {
    dragStart.current = null;
    setDragged(null);
  };
  return (
    <button
      ref={button}
      type="button"
      className={styles["button"]}
      data-wide={isWideOnly ? "" : undefined}
      onClick={() => {
        if (isTap.current) onTap();
        isTap.current = true;
      }}
      onPointerDown={(event) => {
        dragStart.current = positionOf(event);
        isTap.current = true;
      }}
      onPointerMove={(event) => {
        if (dragStart.current === null) return;
        const position = positionOf(event);
        if (dragged === null && distanceBetween(dragStart.current, position) < tapThresholdPx) return;
        event.currentTarget.setPointerCapture(event.pointerId);
        isTap.current = false;
        setDragged(position);
        uiStore(session).get(touchDropSlice)?.({ kind }, position, false);
      }}
      onPointerUp={(event) => {
        if (dragged !== null) uiStore(session).get(touchDropSlice)?.({ kind }, positionOf(event), true);
        end();
      }}
      onPointerCancel={end}
    >
      <ComponentTile kind={kind} size={24} variant="soft" />
      {label}
      {dragged === null
        ? null
        : createPortal(
            <span
              className={styles["dragged"]}
              style={{ translate: `${dragged.x}px ${dragged.y}px` }}
              aria-hidden="true"
            >
              <ComponentTile kind={kind} size={24} variant="soft" />
              {label}
            </span>,
            document.body,
          )}
    </button>
  );
}
