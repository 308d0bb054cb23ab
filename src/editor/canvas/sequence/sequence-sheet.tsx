import { GripVertical, Plus } from "lucide-react";
import { type ReactElement, useEffectEvent, useLayoutEffect, useRef, useState } from "react";
import type { SequenceLayout, SequenceRow } from "#src/analysis/appearance/sequence/sequence-layout.ts";
import { bottomOf, rightOf } from "#src/core/design/geometry/box.ts";
import { nodeName } from "#src/core/design/names.ts";
import { findById } from "#src/core/util/collections.ts";
import { clamp } from "#src/core/util/numbers.ts";
import type { Action } from "#src/editor/session/actions.ts";
import { actionEntries } from "#src/editor/shared/action-entries.ts";
import { useComputing } from "#src/editor/shared/use-computing.ts";
import { useIsReadOnly, useRegisteredActions, useSession } from "#src/editor/ui-store/use-session.ts";
import { listen } from "#src/editor/widgets/listen.ts";
import { MenuAtPoint } from "#src/editor/widgets/menu.tsx";
import { Popover } from "#src/editor/widgets/popover.tsx";
import { isComposing, matchShortcut } from "#src/editor/widgets/shortcuts.ts";
import { VisuallyHidden } from "#src/editor/widgets/visually-hidden.tsx";
import { clientPoint } from "../focus.ts";
import { CallOptions, CallPicker, LabelInput } from "./call-editors.tsx";
import { siblingsOf } from "./row-commands.ts";
import styles from "./sequence.module.css";
import { addCallFrom, runOrExplain, sequenceActions } from "./sequence-actions.ts";
import { boxStyle, ChipButton, DraggedRow, ParticipantButtons } from "./sequence-overlays.tsx";
import { SequenceToolbar } from "./sequence-toolbar.tsx";
import { useRowDrag } from "./use-row-drag.ts";
import { type SequenceEditor, targetOf, useSequenceEditor } from "./use-sequence-editor.ts";
import { useSequenceImages } from "./use-sequence-images.ts";

interface SequenceSheetProps {
  readonly journeyId: string;
  readonly layout: SequenceLayout;
  readonly zoom: number;
  readonly scroller: HTMLElement | null;
  readonly setScroller: (element: HTMLElement | null) => void;
  readonly expanded: ReadonlySet<string>;
  readonly setExpanded: (keys: ReadonlySet<string>) => void;
}

const menuIds = [
  ...["call-add", "call-add-nested", "-", "call-label", "call-parallel", "call-options"],
  ...["call-up", "call-down", "call-remove", "-", "call-connection", "call-component", "call-reset"],
];

/** The images of a sequence, with transparent controls on top. */
export function SequenceSheet({
  journeyId,
  layout,
  zoom,
  scroller,
  setScroller,
  expanded,
  setExpanded,
}: SequenceSheetProps): ReactElement {
  const editor = useSequenceEditor(journeyId, layout);
  const { session, design, selected, popup, select, setPopup } = editor;
  const { rows, width, height, headerHeight, latencyX, addCall } = layout;
  const isReadOnly = useIsReadOnly();
  const isComputing = useComputing();
  const images = useSequenceImages(design, layout);
  const [drag, startDrag] = useRowDrag(editor, scroller, zoom);
  const actions = sequenceActions(editor, isReadOnly);
  useRegisteredActions(actions);
  useSequenceKeys(editor, actions, scroller);
  useRowFocus(editor, scroller, zoom);
  const toggle = (key: string): void =>
    setExpanded(new Set(expanded.has(key) ? [...expanded].filter((each) => each !== key) : [...expanded, key]));
  const unfoldCallsOf = (ids: readonly string[]): void =>
    setExpanded(
      new Set([...expanded, ...rows.flatMap((row) => (ids.includes(targetOf(row)) ? `calls ${row.key}` : []))]),
    );

  const renderRow = (row: SequenceRow): ReactElement => {
    const canMove = !isReadOnly && row.call.callIndex !== null && siblingsOf(rows, row).length > 1;
    return (
      <div
        key={row.key}
        role="option"
        className={styles["row"]}
        style={{ top: row.box.y, height: row.box.height }}
        aria-label={row.spokenText}
        aria-selected={row === selected}
        tabIndex={row === selected ? 0 : -1}
        data-dragged={row.key === drag?.row.key || undefined}
        onFocus={() => row === selected || select(row)}
        onDoubleClick={() => findById(actions, "call-label")?.run()}
        onPointerDown={(event) => {
          // A finger scrolls, except on the grip.
          const isGrab = event.pointerType === "mouse" || event.target !== event.currentTarget;
          if (canMove && isGrab && event.button === 0 && !event.ctrlKey && popup === null) startDrag(event, row);
        }}
        onContextMenu={(event) => {
          event.preventDefault();
          select(row);
          setPopup({ type: "menu", key: row.key, point: clientPoint(event) });
        }}
      >
        {canMove && (
          <span className={styles["grip"]}>
            <GripVertical size={14} />
          </span>
        )}
      </div>
    );
  };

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
            <ParticipantButtons editor={editor} />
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
          {addCall === null || isReadOnly ? null : (
            <button
              type="button"
              className={styles["add"]}
              style={{ left: addCall.x, top: addCall.y }}
              aria-label={`Add call at the end of ${nodeName(design, addCall.callerId)}`}
              onClick={() => addCallFrom(editor, addCall.callerId)}
            >
              <Plus /> <span>Add call</span>
            </button>
          )}
          {selected && popup?.type === "label" && <LabelInput editor={editor} row={selected} />}
          {selected && popup?.type === "options" && (
            <Popover
              label="Call options"
              open
              onOpenChange={() => setPopup(null)}
              anchor={
                <span
                  className={styles["anchor"]}
                  style={boxStyle({ ...selected.box, x: selected.labelBlock.box.x, width: 1 })}
                />
              }
            >
              <CallOptions editor={editor} row={selected} />
            </Popover>
          )}
          {drag && <DraggedRow editor={editor} images={images} {...drag} />}
        </div>
      </div>
      {isReadOnly ? null : <SequenceToolbar editor={editor} actions={actions} />}
      {popup?.type === "menu" && (
        <MenuAtPoint
          point={popup.point}
          label="Call actions"
          items={actionEntries(
            menuIds.filter((id) => !isReadOnly || id !== "-"),
            actions,
            session.getState(),
            () => true,
          )}
          // An entry can open another popup before the menu closes.
          onClose={() => setPopup((current) => (current === popup ? null : current))}
        />
      )}
      {popup?.type === "add" && (
        <CallPicker
          editor={editor}
          callerIds={popup.callerIds}
          after={popup.key === undefined ? undefined : selected}
          onAdd={() => unfoldCallsOf(popup.callerIds)}
        />
      )}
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

function useSequenceKeys(editor: SequenceEditor, actions: readonly Action[], scroller: HTMLElement | null): void {
  const onKeyDown = useEffectEvent((event: KeyboardEvent): void => {
    const {
      layout: { rows },
      selected,
      popup,
    } = editor;
    const { target, key } = event;
    if (event.defaultPrevented || isComposing(event) || popup !== null || !(target instanceof Element)) return;
    const isInside = target === document.body || scroller?.parentElement?.contains(target) === true;
    if (!isInside || (key === "Enter" && target.matches("button"))) return;
    const action = actions.find(({ browserShortcuts = [] }) => matchShortcut(event, browserShortcuts) !== null);
    const index = selected === undefined ? 0 : rows.indexOf(selected);
    const nextIndex = { ArrowUp: index - 1, ArrowDown: index + 1, Home: 0, End: rows.length - 1 }[key];
    const next = rows[nextIndex ?? -1];
    if (action === undefined && next === undefined) return;
    event.preventDefault();
    selectedRowIn(scroller)?.focus({ preventScroll: true });
    if (action !== undefined) runOrExplain(editor, action);
    else if (next !== undefined) editor.select(next);
  });
  useLayoutEffect(() => listen(document, "keydown", (event) => onKeyDown(event)), []);
}

/** Moves the focus with the selection, and returns it there if an edit or a closing popup drops it. */
function useRowFocus(
  { selected, popup, design, layout }: SequenceEditor,
  scroller: HTMLElement | null,
  zoom: number,
): void {
  const isOpening = useRef(true);
  // biome-ignore lint/correctness/useExhaustiveDependencies: each of these changes can remove the focused element.
  useLayoutEffect(() => {
    const row = selectedRowIn(scroller);
    if (!row || popup !== null) return;
    const focused = document.activeElement ?? document.body;
    // The arrow keys must still work in the Diagram and Sequence switch, and in a menu opened while this view loaded.
    const isFree =
      isOpening.current &&
      !focused.closest("input:focus-visible, textarea, [role=menu], [data-state=open][aria-haspopup]");
    isOpening.current = false;
    if (isFree || focused === document.body || row.parentElement?.contains(focused)) row.focus({ preventScroll: true });
  }, [scroller, selected?.key, popup, design]);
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
