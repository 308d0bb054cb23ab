import { type KeyboardEvent, type PointerEvent, type ReactNode, useId, useRef, useState } from "react";
import { clamp } from "#src/core/util/numbers.ts";
import { classNames } from "./class-names.ts";
import { consumeEvent } from "./dom-events.ts";
import styles from "./resizable-pane.module.css";

interface ResizablePaneProps {
  readonly label: string;
  /** The screen edge that the pane is docked to. The resize handle is on the opposite edge of the pane. */
  readonly side: "left" | "right" | "bottom";
  /** `size`, `min`, and `max` are in pixels. */
  readonly size: number;
  readonly min: number;
  readonly max: number;
  readonly collapsed?: boolean;
  /** Called with the size to persist when a drag ends, and after each keyboard resize. */
  readonly onSizeCommit: (size: number) => void;
  /** If set, the user can collapse the pane with Enter, a double-click, or a drag below half its minimum size. */
  readonly onCollapsedChange?: (collapsed: boolean) => void;
  readonly children: ReactNode;
}

const KEY_STEP = 16;

export function ResizablePane({
  label,
  side,
  size,
  min,
  max,
  collapsed = false,
  onSizeCommit,
  onCollapsedChange,
  children,
}: ResizablePaneProps) {
  const id = useId();
  const [dragged, setDragged] = useState<number | null>(null);
  const drag = useRef<{ readonly from: number; readonly size: number } | null>(null);
  const horizontal = side !== "bottom";
  const direction = side === "left" ? 1 : -1;
  const displayedSize = collapsed ? 0 : (dragged ?? size);

  function limit(requestedSize: number): number {
    return Math.round(clamp(requestedSize, min, max));
  }

  function onPointerMove(event: PointerEvent): void {
    if (drag.current === null) return;
    const moved = (horizontal ? event.clientX : event.clientY) - drag.current.from;
    const requestedSize = drag.current.size + direction * moved;
    const shouldCollapse = onCollapsedChange !== undefined && requestedSize < min / 2;
    if (shouldCollapse !== collapsed) onCollapsedChange?.(shouldCollapse);
    setDragged(limit(requestedSize));
  }

  function onPointerEnd(): void {
    if (drag.current === null) return;
    drag.current = null;
    if (dragged !== null && !collapsed && dragged !== size) onSizeCommit(dragged);
    setDragged(null);
  }

  function onKeyDown(event: KeyboardEvent): void {
    const grow = { left: "ArrowRight", right: "ArrowLeft", bottom: "ArrowUp" }[side];
    const shrink = { left: "ArrowLeft", right: "ArrowRight", bottom: "ArrowDown" }[side];
    const step = KEY_STEP * (event.shiftKey ? 4 : 1);
    let next: number | null = null;
    if (event.key === grow) next = limit(size + step);
    else if (event.key === shrink) next = limit(size - step);
    else if (event.key === "Home") next = min;
    else if (event.key === "End") next = max;
    else if (event.key === "Enter" && onCollapsedChange !== undefined) onCollapsedChange(!collapsed);
    else return;
    consumeEvent(event);
    if (next === null) return;
    if (collapsed) onCollapsedChange?.(false);
    if (next !== size) onSizeCommit(next);
  }

  return (
    <aside
      id={id}
      aria-label={label}
      className={classNames(styles["pane"], styles[side], collapsed && styles["collapsed"])}
      style={horizontal ? { width: displayedSize } : { height: displayedSize }}
    >
      {/* biome-ignore lint/a11y/useSemanticElements: a resize handle is a focusable separator, and <hr> isn't interactive. */}
      <div
        role="separator"
        tabIndex={0}
        className={styles["handle"]}
        data-dragging={dragged !== null}
        aria-label={`Resize ${label.toLowerCase()}`}
        aria-controls={id}
        aria-orientation={horizontal ? "vertical" : "horizontal"}
        aria-valuemin={0}
        aria-valuemax={max}
        aria-valuenow={displayedSize}
        onPointerDown={(event) => {
          if (event.button !== 0) return;
          event.currentTarget.setPointerCapture(event.pointerId);
          drag.current = { from: horizontal ? event.clientX : event.clientY, size: displayedSize };
        }}
        onPointerMove={onPointerMove}
        onPointerUp={onPointerEnd}
        onPointerCancel={onPointerEnd}
        onDoubleClick={() => onCollapsedChange?.(!collapsed)}
        onKeyDown={onKeyDown}
      />
      {collapsed ? null : <div className={styles["content"]}>{children}</div>}
    </aside>
  );
}
