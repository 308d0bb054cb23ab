import { type KeyboardEvent, type PointerEvent, useRef, useState } from "react";
import { describeEffect, formatEffectLabel, formatEffectTiming } from "#src/analysis/what-if/format-effect.ts";
import type { Design, Scenario, ScenarioEffect } from "#src/core/design/document.ts";
import { timeTicks } from "#src/core/util/axis-ticks.ts";
import { maxOf } from "#src/core/util/collections.ts";
import { clamp } from "#src/core/util/numbers.ts";
import { classNames } from "#src/editor/widgets/class-names.ts";
import { formatSimulatedTime } from "../simulation-text.ts";
import { withTimes } from "./scenario-edits.ts";
import styles from "./scenario-timeline.module.css";
import { layoutTimelineBars, snapMs, type TimelineBar } from "./scenario-timeline-bars.ts";

interface ScenarioTimelineProps {
  readonly design: Design;
  readonly scenario: Scenario;
  /** The duration that the timeline spans. */
  readonly runMs: number;
  readonly selectedIndex: number | null;
  readonly onSelect: (index: number) => void;
  /** Omit to make the timeline read-only. */
  readonly onChange?: (index: number, effect: ScenarioEffect) => void;
}

interface Drag {
  readonly index: number;
  readonly handle: "whole" | "end";
  readonly fromX: number;
  readonly effect: ScenarioEffect;
  /** The dragged effect with its new timing. Null until the pointer moves. */
  result: ScenarioEffect | null;
}

/**
 * Shows a scenario's effects on a timeline. Click an effect to select it, and drag it or use the arrow keys to move it.
 */
export function ScenarioTimeline({
  design,
  scenario,
  runMs,
  selectedIndex,
  onSelect,
  onChange,
}: ScenarioTimelineProps) {
  const track = useRef<HTMLDivElement>(null);
  const drag = useRef<Drag | null>(null);
  /** Suppresses the click that follows a drag. */
  const wasDragged = useRef(false);
  const [preview, setPreview] = useState<{ readonly index: number; readonly effect: ScenarioEffect } | null>(null);
  const effects = (scenario.effects ?? []).map((effect, index) => (preview?.index === index ? preview.effect : effect));
  const bars = layoutTimelineBars(effects, runMs);
  const lanes = maxOf(bars, (bar) => bar.lane + 1, 1);

  function computeDraggedEffect(event: PointerEvent): ScenarioEffect | null {
    const width = track.current?.getBoundingClientRect().width ?? 0;
    if (drag.current === null || width === 0) return null;
    const { handle, fromX, effect } = drag.current;
    const shiftMs = ((event.clientX - fromX) / width) * runMs;
    const atMs = effect.atMs ?? 0;
    if (handle === "whole")
      return withTimes(effect, snapMs(Math.min(atMs + shiftMs, runMs), runMs), effect.forMs ?? null);
    const end = atMs + (effect.forMs ?? runMs - atMs) + shiftMs;
    return withTimes(effect, atMs, end >= runMs ? null : Math.max(snapMs(end - atMs, runMs), snapMs(1_000, runMs)));
  }

  function onPointerDown(event: PointerEvent, index: number, handle: Drag["handle"]): void {
    const effect = effects[index];
    if (event.button !== 0 || onChange === undefined || effect === undefined) return;
    event.stopPropagation();
    event.currentTarget.setPointerCapture(event.pointerId);
    drag.current = { index, handle, fromX: event.clientX, effect, result: null };
    wasDragged.current = false;
  }

  function onPointerMove(event: PointerEvent): void {
    const effect = computeDraggedEffect(event);
    if (drag.current === null || effect === null || Math.abs(event.clientX - drag.current.fromX) <= 2) return;
    drag.current.result = effect;
    setPreview({ index: drag.current.index, effect });
  }

  function onPointerUp(): void {
    // Read the ref, because the preview state may not include the last pointer moves yet.
    const { index = 0, result = null } = drag.current ?? {};
    if (result !== null) {
      wasDragged.current = true;
      onChange?.(index, result);
    }
    drag.current = null;
    setPreview(null);
  }

  function onKeyDown(event: KeyboardEvent, index: number): void {
    const effect = effects[index];
    const direction = event.key === "ArrowRight" ? 1 : event.key === "ArrowLeft" ? -1 : 0;
    if (direction === 0 || effect === undefined || onChange === undefined) return;
    event.preventDefault();
    const step = (runMs <= 20_000 ? 100 : 1_000) * (event.shiftKey ? 10 : 1);
    const atMs = clamp((effect.atMs ?? 0) + direction * step, 0, runMs);
    onChange(index, withTimes(effect, atMs, effect.forMs ?? null));
  }

  return (
    <div className={styles["strip"]}>
      <div ref={track} className={styles["track"]} style={{ height: lanes * 26 + 4 }}>
        {bars.map((bar) => {
          const effect = effects[bar.index];
          if (effect === undefined) return null;
          return (
            <Bar
              key={bar.index}
              bar={bar}
              text={formatEffectLabel(design, effect)}
              timing={formatEffectTiming(effect)}
              description={describeEffect(design, effect)}
              isSelected={bar.index === selectedIndex}
              isMovable={onChange !== undefined}
              onSelect={() => {
                if (!wasDragged.current) onSelect(bar.index);
                wasDragged.current = false;
              }}
              onPointerDown={(event, handle) => onPointerDown(event, bar.index, handle)}
              onPointerMove={onPointerMove}
              onPointerUp={onPointerUp}
              onKeyDown={(event) => onKeyDown(event, bar.index)}
            />
          );
        })}
        {bars.length === 0 ? <span className={styles["none"]}>No effects yet</span> : null}
      </div>
      <div className={styles["axis"]} aria-hidden="true">
        {timeTicks(0, runMs / 1000, 6).map((seconds) => (
          <span key={seconds} style={{ left: `${(seconds * 100_000) / runMs}%` }}>
            {seconds === 0 ? "0" : formatSimulatedTime(seconds)}
          </span>
        ))}
      </div>
    </div>
  );
}

interface BarProps {
  readonly bar: TimelineBar;
  readonly text: string;
  readonly timing: string;
  readonly description: string;
  readonly isSelected: boolean;
  readonly isMovable: boolean;
  readonly onSelect: () => void;
  readonly onPointerDown: (event: PointerEvent, handle: Drag["handle"]) => void;
  readonly onPointerMove: (event: PointerEvent) => void;
  readonly onPointerUp: () => void;
  readonly onKeyDown: (event: KeyboardEvent) => void;
}

function Bar(props: BarProps) {
  const { bar, text, timing, description, isSelected, isMovable } = props;
  return (
    <button
      type="button"
      className={classNames(
        styles["bar"],
        bar.isInstant && styles["moment"],
        isSelected && styles["chosen"],
        isMovable && styles["movable"],
      )}
      style={{ left: `${bar.start * 100}%`, width: `${(bar.end - bar.start) * 100}%`, top: bar.lane * 26 + 3 }}
      aria-label={`${text}, ${timing}`}
      aria-pressed={isSelected}
      title={`${description}, ${timing}`}
      onClick={props.onSelect}
      onPointerDown={(event) => props.onPointerDown(event, "whole")}
      onPointerMove={props.onPointerMove}
      onPointerUp={props.onPointerUp}
      onPointerCancel={props.onPointerUp}
      onKeyDown={props.onKeyDown}
    >
      <span className={styles["words"]}>{text}</span>
      {isMovable && !bar.isInstant ? (
        <span
          className={styles["grip"]}
          aria-hidden="true"
          onPointerDown={(event) => props.onPointerDown(event, "end")}
        />
      ) : null}
    </button>
  );
}
