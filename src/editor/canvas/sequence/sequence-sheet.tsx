import { type ReactElement, useEffectEvent, useLayoutEffect, useRef, useState } from "react";
import type { SequenceLayout, SequenceRow } from "#src/analysis/appearance/sequence/sequence-layout.ts";
import type { Design } from "#src/core/design/document.ts";
import { bottomOf, rightOf } from "#src/core/design/geometry/box.ts";
import { clamp } from "#src/core/util/numbers.ts";
import type { Action } from "#src/editor/session/actions.ts";
import { useComputing } from "#src/editor/shared/use-computing.ts";
import { useRegisteredActions, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { listen } from "#src/editor/widgets/listen.ts";
import { isComposing, matchShortcut } from "#src/editor/widgets/shortcuts.ts";
import { VisuallyHidden } from "#src/editor/widgets/visually-hidden.tsx";
import styles from "./sequence.module.css";
import { runOrExplain, sequenceActions } from "./sequence-actions.ts";
import { ChipButton, ParticipantButtons } from "./sequence-overlays.tsx";
import { SequenceToolbar } from "./sequence-toolbar.tsx";
import { useSequenceImages } from "./use-sequence-images.ts";

interface SequenceSheetProps {
  readonly design: Design;
  readonly journeyId: string;
  readonly layout: SequenceLayout;
  readonly zoom: number;
  readonly scroller: HTMLElement | null;
  readonly setScroller: (element: HTMLElement | null) => void;
  readonly expanded: ReadonlySet<string>;
  readonly setExpanded: (keys: ReadonlySet<string>) => void;
}

/** The images of a sequence, with transparent controls on top. */
export function SequenceSheet({
  design,
  journeyId,
  layout,
  zoom,
  scroller,
  setScroller,
  expanded,
  setExpanded,
}: SequenceSheetProps): ReactElement {
  const session = useSessionCommands();
  const { rows, width, height, headerHeight, latencyX } = layout;
  const isComputing = useComputing();
  const images = useSequenceImages(design, layout);
  const selection = useRowSelection(rows);
  const { selected, select } = selection;
  const actions = sequenceActions(session, journeyId, selected);
  useRegisteredActions(actions);
  useSequenceKeys(rows, selection, actions, scroller);
  useRowFocus(layout, selected, scroller, zoom);
  const toggle = (key: string): void =>
    setExpanded(new Set(expanded.has(key) ? [...expanded].filter((each) => each !== key) : [...expanded, key]));

  const renderRow = (row: SequenceRow): ReactElement => (
    <div
      key={row.key}
      role="option"
      className={styles["row"]}
      style={{ top: row.box.y, height: row.box.height }}
      aria-label={row.spokenText}
      aria-selected={row === selected}
      tabIndex={row === selected ? 0 : -1}
      onFocus={() => row === selected || select(row)}
    />
  );

  return (
    <>
      <div
        ref={setScroller}
        className={styles["scroller"]}
        style={{ scrollPadding: `${headerHeight + 8}px ${width - latencyX}px 8px 0` }}
      >
        <div
          className={styles["sheet"]}
          style={{ width, height, zoom }}
          aria-busy={images.body === undefined || isComputing}
        >
          <div className={styles["header"]} style={{ height: headerHeight }}>
            {images.header && <img alt="" {...images.header} />}
            <ParticipantButtons participants={layout.participants} />
            {images.latencyHeader && (
              <div className={styles["latency"]}>
                <img alt="" {...images.latencyHeader} />
              </div>
            )}
          </div>
          <div className={styles["body"]}>
            <div className={styles["pinned"]}>
              {images.body && <img alt="" {...images.body} style={{ clipPath: pinnedClip(layout) }} />}
            </div>
            {images.body && <img alt="" {...images.body} />}
            {images.latency && (
              <div className={styles["latency"]}>
                <img alt="" {...images.latency} />
              </div>
            )}
          </div>
          {rows.length > 0 && (
            <div role="listbox" aria-label="Calls">
              {rows.map(renderRow)}
            </div>
          )}
          {rows.flatMap((row) =>
            row.chips.map((chip) => (
              <ChipButton
                key={`${row.key} ${chip.toggle ?? chip.text}`}
                chip={chip}
                zoom={zoom}
                isTabStop={row === selected}
                onToggle={toggle}
              />
            )),
          )}
        </div>
      </div>
      <SequenceToolbar />
      <VisuallyHidden>
        {layout.note?.lines.join(" ")}
        {layout.total !== null && <TotalStatus total={layout.total} />}
      </VisuallyHidden>
    </>
  );
}

/** Outlines the step numbers, the title of the async work, and the note. */
function pinnedClip({ participants, after, note, headerHeight, height }: SequenceLayout): string {
  const texts = [after?.title.box, note?.box].map((box) =>
    box ? `M0 ${box.y - headerHeight - 1}H${rightOf(box) + 4}v${box.height + 2}H0Z` : "",
  );
  return `path("M0 0H${(participants[0]?.box.x ?? 0) - 3.5}V${height}H0Z${texts.join("")}")`;
}

/** Announces the total after an edit is solved. The load slider announces its own steps. */
function TotalStatus({ total }: { readonly total: string }): ReactElement {
  const isSolved = useSession(({ reportRevision, modelRevision }) => reportRevision === modelRevision);
  const isAtPeak = useSession(({ load }) => load === 1);
  const [shown, setShown] = useState(total);
  if (isSolved && shown !== total) setShown(total);
  return (
    <span role="status" aria-live={isAtPeak ? "polite" : "off"}>
      Mean latency: {shown} ms
    </span>
  );
}

const selectedRowIn = (scroller: HTMLElement | null): HTMLElement | null | undefined =>
  scroller?.querySelector("[aria-selected=true]");

interface RowSelection {
  /** Undefined only if the journey makes no calls. */
  readonly selected: SequenceRow | undefined;
  select(row: SequenceRow): void;
}

function useRowSelection(rows: readonly SequenceRow[]): RowSelection {
  // A removed row's key stays selected, so that undo returns to it. Until then, the row at its index is active.
  const [selection, setSelection] = useState({ key: "", index: 0 });
  return {
    selected: rows.find(({ key }) => key === selection.key) ?? rows[selection.index] ?? rows.at(-1),
    select: (row) => setSelection({ key: row.key, index: rows.indexOf(row) }),
  };
}

function useSequenceKeys(
  rows: readonly SequenceRow[],
  { selected, select }: RowSelection,
  actions: readonly Action[],
  scroller: HTMLElement | null,
): void {
  const session = useSessionCommands();
  const onKeyDown = useEffectEvent((event: KeyboardEvent): void => {
    const { target, key } = event;
    if (event.defaultPrevented || isComposing(event) || !(target instanceof Element)) return;
    const isInside = target === document.body || scroller?.parentElement?.contains(target) === true;
    if (!isInside || (key === "Enter" && target.matches("button"))) return;
    const action = actions.find(({ browserShortcuts = [] }) => matchShortcut(event, browserShortcuts) !== null);
    const index = selected === undefined ? 0 : rows.indexOf(selected);
    const nextIndex = { ArrowUp: index - 1, ArrowDown: index + 1, Home: 0, End: rows.length - 1 }[key];
    const next = rows[nextIndex ?? -1];
    if (action === undefined && next === undefined) return;
    event.preventDefault();
    selectedRowIn(scroller)?.focus({ preventScroll: true });
    if (action !== undefined) runOrExplain(session, action);
    else if (next !== undefined) select(next);
  });
  useLayoutEffect(() => listen(document, "keydown", (event) => onKeyDown(event)), []);
}

/** Moves the focus with the selection, and returns it there if an edit drops it. */
function useRowFocus(
  layout: SequenceLayout,
  selected: SequenceRow | undefined,
  scroller: HTMLElement | null,
  zoom: number,
): void {
  const isOpening = useRef(true);
  // biome-ignore lint/correctness/useExhaustiveDependencies: each of these changes can remove the focused element.
  useLayoutEffect(() => {
    const row = selectedRowIn(scroller);
    if (!row) return;
    const focused = document.activeElement ?? document.body;
    // The arrow keys must still work in the Diagram and Sequence switch, and in a menu opened while this view loaded.
    const isFree =
      isOpening.current &&
      !focused.closest(
        "input:focus-visible, textarea, [data-text-editor], [role=menu], [data-state=open][aria-haspopup]",
      );
    isOpening.current = false;
    if (isFree || focused === document.body || row.parentElement?.contains(focused)) row.focus({ preventScroll: true });
  }, [scroller, selected?.key, layout]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: only a new selection or position scrolls.
  useLayoutEffect(() => {
    const row = selectedRowIn(scroller);
    if (!row || scroller === null || selected === undefined || row.matches(":active")) return;
    const { box, labelBlock, arrow } = selected;
    const right = Math.max(arrow.toX, rightOf(labelBlock.box)) + 40 + layout.width - layout.latencyX;
    const bottom = selected === layout.rows.at(-1) ? layout.height : bottomOf(box) + 24;
    scroller.scrollTo(
      selected === layout.rows[0]
        ? 0
        : clamp(scroller.scrollLeft, right - scroller.clientWidth, labelBlock.box.x - 100),
      clamp(scroller.scrollTop, zoom * bottom - scroller.clientHeight, zoom * (box.y - layout.headerHeight - 24)),
    );
  }, [scroller, selected?.key, selected?.box.y]);
}
