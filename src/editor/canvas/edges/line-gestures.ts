import type { PointerEvent as ReactPointerEvent } from "react";
import { kindDirectory } from "#library/catalog.ts";
import { adjustLine, type LineChanges } from "#src/core/design/commands/adjust-line.ts";
import type { Position } from "#src/core/design/document.ts";
import {
  type Box,
  containsPoint,
  distanceBetween,
  expandBox,
  offsetBetween,
  translate,
} from "#src/core/design/geometry/box.ts";
import { bendThrough } from "#src/core/design/geometry/direct-line.ts";
import type { EdgeRoute } from "#src/core/design/geometry/edge-routing.ts";
import { type Polyline, pointAt } from "#src/core/design/geometry/polyline.ts";
import { followPointer } from "#src/editor/widgets/follow-pointer.ts";
import type { CanvasTools } from "../canvas-context.ts";
import { clientPoint } from "../focus.ts";

interface LineDrag {
  readonly id: string;
  /** The name of the undo step. */
  readonly label: string;
  /** `offset` is the pointer's movement, in canvas units. */
  readonly changesAt: (offset: Position, event: PointerEvent) => LineChanges;
  readonly onEnd?: () => void;
}

/** Pointer movement up to this many pixels counts as a click. */
const clickTolerance = 3;

/** Drags a part of a connection or an arrow. The drag is one undo step however long it takes, and Escape cancels it. */
export function dragLine({ session, view }: CanvasTools, downEvent: ReactPointerEvent, drag: LineDrag): void {
  if (downEvent.button !== 0) return;
  downEvent.stopPropagation();
  const { id, label, changesAt, onEnd } = drag;
  const start = view.toCanvas(clientPoint(downEvent));
  const listening = new AbortController();
  let revert: (() => boolean) | undefined;

  function move(event: PointerEvent): void {
    const isClick = !revert && distanceBetween(clientPoint(downEvent), clientPoint(event)) <= clickTolerance;
    if (isClick || listening.signal.aborted) return;
    session.enterField(label);
    revert ??= session.checkpointField();
    const changes = changesAt(offsetBetween(start, view.toCanvas(clientPoint(event))), event);
    session.runOrNotify(label, adjustLine, { id, changes, kinds: kindDirectory });
  }

  function finish(event: Event, isCompleted: boolean): void {
    if (!isCompleted) {
      event.stopPropagation();
      revert?.();
    }
    listening.abort();
    session.leaveField(label);
    onEnd?.();
  }

  const options = { capture: true, signal: listening.signal };
  window.addEventListener("keydown", (event) => event.key === "Escape" && finish(event, false), options);
  followPointer(move, finish);
}

/** Returns where a handle goes on a line: in the middle, unless the label is there. */
export function handleFraction(points: Polyline, labelBoxes: readonly Box[]): number {
  const isClear = (fraction: number): boolean =>
    !labelBoxes.some((box) => containsPoint(expandBox(box, 10), pointAt(points, fraction)));
  return [0.5, 0.3, 0.7].find(isClear) ?? 0.15;
}

/** Returns the bend of a line after its middle moves by an offset. */
export function bendOf({ chord, label }: EdgeRoute, offset: Position): number {
  return chord === undefined ? 0 : bendThrough(chord, translate(label, offset));
}

/** A line that's nearly straight snaps to straight. */
export function bentTo(bend: number): LineChanges {
  return Math.abs(bend) < 6 ? { line: "straight", bend: undefined } : { line: "curved", bend };
}
