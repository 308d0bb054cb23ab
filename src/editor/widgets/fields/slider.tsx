import { type KeyboardEvent, type PointerEvent, type ReactNode, useRef, useState } from "react";
import { clamp, roundToDigits } from "#src/core/util/numbers.ts";
import { consumeEvent } from "#src/editor/widgets/dom-events.ts";
import styles from "./slider.module.css";
import { positionOf, type SliderScale, valueAt } from "./slider-scale.ts";

interface SliderProps {
  readonly label: string;
  readonly value: number;
  readonly min: number;
  readonly max: number;
  /** Values snap to multiples of this step from `min`. A log slider needs `round` and `nextValue` instead. */
  readonly step?: number;
  readonly scale?: SliderScale;
  /** Rounds the value while the user drags the slider. */
  readonly round?: (value: number) => number;
  readonly nextValue?: (value: number, direction: 1 | -1, large: boolean) => number;
  /** The formatted value for screen readers. */
  readonly valueText?: string;
  /** Called on every change. */
  readonly onChange: (value: number) => void;
  readonly onDragChange?: (isDragging: boolean) => void;
  /** Content that's drawn on the track, under the thumb. */
  readonly children?: ReactNode;
}

export function Slider({
  label,
  value,
  min,
  max,
  step = (max - min) / 100,
  scale = "linear",
  round = (raw) => min + Math.round((raw - min) / step) * step,
  nextValue = (from, direction, large) => from + direction * step * (large ? 10 : 1),
  valueText,
  onChange,
  onDragChange,
  children,
}: SliderProps) {
  const track = useRef<HTMLDivElement>(null);
  const thumb = useRef<HTMLDivElement>(null);
  const [dragging, setDragging] = useState(false);
  const range = { min, max, scale };
  const percent = `${positionOf(value, range) * 100}%`;

  function changeDragging(isDragging: boolean): void {
    setDragging(isDragging);
    onDragChange?.(isDragging);
  }

  function limit(raw: number): number {
    return roundToDigits(clamp(raw, min, max), 12);
  }

  function valueAtPointer(event: PointerEvent): number {
    const box = track.current?.getBoundingClientRect();
    if (box === undefined || box.width === 0) return value;
    return limit(round(valueAt((event.clientX - box.left) / box.width, range)));
  }

  function moveTo(next: number): void {
    if (next !== value) onChange(next);
  }

  function onKeyDown(event: KeyboardEvent): void {
    const large = event.shiftKey || event.key.startsWith("Page");
    let next: number;
    switch (event.key) {
      case "ArrowRight":
      case "ArrowUp":
      case "PageUp":
        next = nextValue(value, 1, large);
        break;
      case "ArrowLeft":
      case "ArrowDown":
      case "PageDown":
        next = nextValue(value, -1, large);
        break;
      case "Home":
        next = min;
        break;
      case "End":
        next = max;
        break;
      default:
        return;
    }
    consumeEvent(event);
    moveTo(limit(next));
  }

  return (
    <div
      className={styles["slider"]}
      data-dragging={dragging}
      onPointerDown={(event) => {
        if (event.button !== 0) return;
        event.preventDefault();
        event.currentTarget.setPointerCapture(event.pointerId);
        thumb.current?.focus();
        changeDragging(true);
        moveTo(valueAtPointer(event));
      }}
      onPointerMove={(event) => {
        if (dragging) moveTo(valueAtPointer(event));
      }}
      onPointerUp={() => changeDragging(false)}
      onPointerCancel={() => changeDragging(false)}
    >
      <div ref={track} className={styles["track"]}>
        <div className={styles["fill"]} style={{ width: percent }} />
        {children}
        <div
          ref={thumb}
          role="slider"
          tabIndex={0}
          className={styles["thumb"]}
          style={{ left: percent }}
          aria-label={label}
          aria-valuemin={min}
          aria-valuemax={max}
          aria-valuenow={value}
          aria-valuetext={valueText}
          aria-orientation="horizontal"
          onKeyDown={onKeyDown}
        />
      </div>
    </div>
  );
}
