import { ChevronLeft, ChevronRight, Eye, MessageSquareText, Pause, Play, Spline, StickyNote } from "lucide-react";
import { memo, type PointerEvent, type RefObject, useEffect, useMemo, useRef } from "react";
import { useStore } from "zustand";
import type { Action } from "#src/editor/session/actions.ts";
import { useOutline } from "#src/editor/ui-store/canvas-slices.ts";
import { useActions, useRegisteredActions } from "#src/editor/ui-store/use-session.ts";
import { SegmentedControl } from "#src/editor/widgets/fields/segmented-control.tsx";
import { IconButton } from "#src/editor/widgets/icon-button.tsx";
import { listen } from "#src/editor/widgets/listen.ts";
import { isComposing, matchShortcut } from "#src/editor/widgets/shortcuts.ts";
import type { TimelineEntry } from "#src/features/interview/model/report/timeline-entries.ts";
import { phaseAt, phaseSpansUntil } from "#src/features/interview/model/round/interview-round.ts";
import { minuteOf, phaseTitles } from "#src/features/interview/model/round/phases.ts";
import { playbackSpeeds, type Review, type ReviewState } from "#src/features/interview/state/review.ts";
import { useReview } from "../interview-context.ts";
import styles from "./timeline.module.css";

function timelineActions(review: Review): readonly Action[] {
  const definitions: readonly (readonly [id: string, name: string, keys: readonly string[], run: () => void])[] = [
    ["play", "Play or pause the interview", ["Space"], review.playOrPause],
    ["next", "Go to next step", ["ArrowRight", "ArrowUp"], () => review.step(1)],
    ["before", "Go to previous step", ["ArrowLeft", "ArrowDown"], () => review.step(-1)],
    ["next-phase", "Go to next phase", ["]", "PageUp"], () => review.step(1, "phase")],
    ["phase-before", "Go to previous phase", ["[", "PageDown"], () => review.step(-1, "phase")],
    ["start", "Go to start of interview", ["Home"], () => review.goTo(0)],
    ["end", "Go to end of interview", ["End"], () => review.goTo(Number.POSITIVE_INFINITY)],
  ];
  return definitions.map(([id, name, browserShortcuts, run]) => ({
    id: `timeline-${id}`,
    name,
    group: "view",
    browserShortcuts,
    run,
  }));
}

/**
 * Shortcuts that work while the timeline slider has focus. Sliders normally block letter shortcuts, but this one is
 * focused by default.
 */
const passthroughActionIds = ["write-note", "fit"];

/**
 * Handles playback keys if the timeline or no element has focus, so buttons, fields, and nodes retain their own keys.
 */
function useTimelineKeys(review: Review, slider: RefObject<HTMLElement | null>): void {
  useRegisteredActions(useMemo(() => timelineActions(review), [review]));
  const actions = useActions();
  useEffect(() => {
    function onKeyDown(event: KeyboardEvent): void {
      if (isComposing(event) || (event.target !== slider.current && event.target !== document.body)) return;
      const action = actions.find(({ id, shortcuts, browserShortcuts = shortcuts }) => {
        const isMatch = event.key === " " ? browserShortcuts.includes("Space") : matchShortcut(event, browserShortcuts);
        return isMatch && (id.startsWith("timeline-") || passthroughActionIds.includes(id));
      });
      if (action === undefined) return;
      event.preventDefault();
      event.stopPropagation();
      action.run();
    }
    return listen(window, "keydown", onKeyDown, true);
  }, [actions, slider]);
}

/** A click within this distance of a timeline entry snaps to it. */
const snapPixels = 10;

const asSentence = (text: string) => (/[.?!]$/.test(text) ? text : `${text}.`);

/** The playback slider below the canvas, with tracks for phases, edits, and events. */
export function Timeline() {
  const review = useReview();
  const { atMs, endMs, isPlaying, speed, entries, round } = useStore(review.store);
  const slider = useRef<HTMLDivElement>(null);
  useTimelineKeys(review, slider);
  useEffect(() => {
    // A keyboard user might still be moving through the views with the arrow keys.
    if (document.querySelector(":focus-visible") === null) slider.current?.focus({ preventScroll: true });
  }, []);
  const last = entries.findLast((entry) => entry.atMs <= atMs);
  const currentEntries = entries.filter((entry) => entry.atMs === last?.atMs);
  const text = currentEntries.map((entry) => asSentence(entry.text)).join(" ");
  useOutline(currentEntries.findLast(({ relatedIds }) => relatedIds.length > 0)?.relatedIds);
  const phase = phaseAt(round, atMs);

  function seek({ currentTarget, clientX }: PointerEvent<HTMLElement>): void {
    const { left, width } = currentTarget.getBoundingClientRect();
    const targetMs = (endMs * (clientX - left)) / width;
    const distanceMs = (entry: TimelineEntry) => Math.abs(entry.atMs - targetMs);
    const nearest = entries.reduce((best, entry) => (distanceMs(entry) < distanceMs(best) ? entry : best));
    review.goTo(distanceMs(nearest) <= (endMs * snapPixels) / width ? nearest.atMs : targetMs);
  }

  return (
    <section className={styles["timeline"]} aria-label="Timeline">
      <div className={styles["controls"]}>
        <IconButton label="Previous step" icon={<ChevronLeft />} onClick={() => review.step(-1)} />
        <IconButton
          variant="default"
          label={isPlaying ? "Pause" : "Play"}
          shortcut="Space"
          icon={isPlaying ? <Pause /> : <Play />}
          onClick={review.playOrPause}
        />
        <IconButton label="Next step" icon={<ChevronRight />} onClick={() => review.step(1)} />
        <b>Minute {minuteOf(atMs)}</b>
        <p title={text}>{text}</p>
        <SegmentedControl
          label="Speed"
          value={speed}
          options={playbackSpeeds.map((option) => ({ value: option, label: `${option}×` }))}
          onChange={(value) => review.store.setState({ speed: value })}
        />
      </div>
      <div className={styles["names"]} aria-hidden="true">
        {["Phase", "Edits", "Events"].map((name) => (
          <span key={name}>{name}</span>
        ))}
      </div>
      <div
        ref={slider}
        className={styles["tracks"]}
        role="slider"
        tabIndex={0}
        aria-label="Playback position"
        aria-valuemin={0}
        aria-valuemax={Math.ceil(endMs / 1000)}
        aria-valuenow={Math.ceil(atMs / 1000)}
        aria-valuetext={`${phaseTitles[phase]}, minute ${minuteOf(atMs)}. ${text}`}
        onPointerDown={(event) => {
          event.currentTarget.setPointerCapture(event.pointerId);
          seek(event);
        }}
        onPointerMove={(event) => event.currentTarget.hasPointerCapture(event.pointerId) && seek(event)}
      >
        <div className={styles["phases"]}>
          {phaseSpansUntil(round, endMs)
            .filter(({ fromMs, toMs }) => toMs > fromMs)
            .map((phaseSpan) => (
              <span
                key={phaseSpan.fromMs}
                data-now={phaseSpan.phase === phase}
                style={{
                  left: toPercent(phaseSpan.fromMs, endMs),
                  width: toPercent(phaseSpan.toMs - phaseSpan.fromMs, endMs),
                }}
              >
                {phaseTitles[phaseSpan.phase]}
              </span>
            ))}
        </div>
        <TimelineMarkers entries={entries} endMs={endMs} />
        <i className={styles["head"]} style={{ left: toPercent(atMs, endMs) }} />
      </div>
    </section>
  );
}

const toPercent = (atMs: number, endMs: number): string => `${(100 * atMs) / Math.max(1, endMs)}%`;

const markerIcons = new Map([
  ["question", MessageSquareText],
  ["reveal", Eye],
  ["curve ball", Spline],
  ["note", StickyNote],
]);

const TimelineMarkers = memo(function TimelineMarkers({ entries, endMs }: Pick<ReviewState, "entries" | "endMs">) {
  const markers = entries.map((entry, key) => ({ ...entry, key, left: toPercent(entry.atMs, endMs) }));
  return (
    <>
      <div className={styles["steps"]}>
        {markers.map(({ key, kind, text, left }) => kind === "step" && <i key={key} title={text} style={{ left }} />)}
      </div>
      <div className={styles["signs"]}>
        {markers.map(({ key, kind, text, left }) => {
          const Icon = markerIcons.get(kind);
          return (
            Icon && (
              <span key={key} title={text} style={{ left }}>
                <Icon aria-hidden="true" />
              </span>
            )
          );
        })}
      </div>
    </>
  );
});
