import { type PointerEvent, useState } from "react";
import type { SequenceRow } from "#src/analysis/appearance/sequence/sequence-layout.ts";
import { bottomOf } from "#src/core/design/geometry/box.ts";
import { clamp } from "#src/core/util/numbers.ts";
import { followPointer } from "#src/editor/widgets/follow-pointer.ts";
import { siblingsOf } from "./row-commands.ts";
import type { SequenceEditor } from "./use-sequence-editor.ts";

/** Positions are in the layout's coordinates. */
export interface RowDrag {
  readonly row: SequenceRow;
  readonly y: number;
  /** The sibling that the row would move past, and where it would land. */
  readonly drop: { readonly sibling: SequenceRow; readonly y: number } | null;
}

const thresholdPx = 5;
const scrollMarginPx = 24;

export function useRowDrag(
  { layout, move }: SequenceEditor,
  scroller: HTMLElement | null,
  zoom: number,
): readonly [RowDrag | null, (event: PointerEvent, row: SequenceRow) => void] {
  const [drag, setDrag] = useState<RowDrag | null>(null);
  function start({ clientY: startY }: PointerEvent, row: SequenceRow): void {
    const stop = new AbortController();
    let pointerY = startY;
    let current: RowDrag | null = null;
    const update = (): void => {
      if (scroller === null || stop.signal.aborted || (current === null && Math.abs(pointerY - startY) < thresholdPx))
        return;
      const { top, bottom } = scroller.getBoundingClientRect();
      const inView = clamp(pointerY, top + zoom * layout.headerHeight + scrollMarginPx, bottom - scrollMarginPx);
      // Each scroll event calls this again, until the pointer leaves the margin.
      scroller.scrollTop += (pointerY - inView) / 4;
      const y = clamp(
        (pointerY - top + scroller.scrollTop) / zoom,
        layout.headerHeight,
        layout.height - row.box.height / 2,
      );
      current = { row, y, drop: findDrop(layout.rows, row, y) };
      setDrag(current);
    };
    const end = (): void => {
      stop.abort();
      current = null;
      setDrag(null);
    };
    const onKeyDown = (event: KeyboardEvent): void => {
      event.stopPropagation();
      if (event.key === "Escape") end();
    };
    window.addEventListener("keydown", onKeyDown, { capture: true, signal: stop.signal });
    scroller?.addEventListener("scroll", update, { signal: stop.signal });
    followPointer(
      ({ clientY }) => {
        pointerY = clientY;
        update();
      },
      (_, isCompleted) => {
        if (isCompleted && current?.drop) move(row, current.drop.sibling);
        end();
      },
    );
  }
  return [drag, start];
}

function findDrop(rows: readonly SequenceRow[], row: SequenceRow, y: number): RowDrag["drop"] {
  const siblings = siblingsOf(rows, row);
  const above = siblings.find(({ box }) => box.y < row.box.y && y < bottomOf(box));
  if (above !== undefined) return { sibling: above, y: above.box.y };
  const below = siblings.findLast(({ box }) => box.y > row.box.y && y > box.y);
  if (below === undefined) return null;
  const { box } =
    rows.findLast(
      ({ key, isAfterResponse }) => key.startsWith(`${below.key}/`) && isAfterResponse === below.isAfterResponse,
    ) ?? below;
  return { sibling: below, y: bottomOf(box) };
}
