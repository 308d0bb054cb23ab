import { appendStep, edgeStepsOf, moveStep, skipStep } from "#src/analysis/editing/journeys/number-steps.ts";
import { callAll } from "#src/core/util/listeners.ts";
import type { Session } from "#src/editor/session/session.ts";
import { numberingSlice, stopNumbering } from "#src/editor/shared/journeys/numbering-state.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";
import { isWithin } from "#src/editor/widgets/dom-events.ts";
import { listen } from "#src/editor/widgets/listen.ts";
import { directionOf } from "../directional-navigation.ts";
import { focusItem, itemIdAt } from "../focus.ts";
import { captureInput } from "./capture-input.ts";

export const stepEdits = {
  earlier: (session: Session, id: string) => session.runOrNotify("Move step earlier", moveStep, { id, by: -1 }),
  later: (session: Session, id: string) => session.runOrNotify("Move step later", moveStep, { id, by: 1 }),
  skip: (session: Session, id: string) => session.runOrNotify("Skip step", skipStep, { id }),
};

interface Navigation {
  /** Returns the IDs of the connections on the canvas, in reading order. */
  readonly edgeOrder: () => readonly string[];
  readonly reveal: (id: string) => void;
}

/** Takes the clicks on connections and the keys that numbering uses. Returns a function that stops it. */
export function captureNumberingInput(session: Session, { edgeOrder, reveal }: Navigation): () => void {
  const ui = uiStore(session);

  function edgeAt(target: EventTarget | null): string | null {
    // Discs and labels are outside their connection's element.
    const mark = target instanceof Element ? target.closest("[data-step-of], [data-label-of]") : null;
    const id = mark?.getAttribute("data-step-of") ?? mark?.getAttribute("data-label-of") ?? itemIdAt(target);
    return id !== null && session.getDesign().edges.has(id) ? id : null;
  }

  function pick(id: string): void {
    if (edgeStepsOf(session.getDesign(), id).length === 0) session.runOrNotify("Number step", appendStep, { id });
    ui.set(numberingSlice, { edgeId: id });
    focusItem(id);
  }

  function moveFocus(fromId: string | null, by: number): void {
    const order = edgeOrder();
    const index = order.indexOf(fromId ?? "");
    const edgeId = order.at(index === -1 ? 0 : (index + by) % order.length);
    if (edgeId === undefined) return;
    ui.set(numberingSlice, { edgeId });
    reveal(edgeId);
  }

  function onKey({ key, target, shiftKey, repeat }: KeyboardEvent): boolean {
    const id = ui.get(numberingSlice)?.edgeId ?? null;
    const direction = directionOf(key);
    const isBackward = key === "ArrowUp" || key === "ArrowLeft";
    const isOnCanvas = target === document.body || isWithin(target, ".react-flow");
    if (key === "Escape") stopNumbering(session);
    else if (!isOnCanvas || isWithin(target, "button, a")) return false;
    else if (key === "Enter") stopNumbering(session);
    else if (direction !== null && !shiftKey) moveFocus(id, isBackward ? -1 : 1);
    else if (id === null) return false;
    else if (direction !== null) stepEdits[isBackward ? "earlier" : "later"](session, id);
    else if (key === "Backspace" || key === "Delete") stepEdits.skip(session, id);
    else if (key !== " ") return false;
    else if (!repeat) pick(id);
    return true;
  }

  // Tab also moves between connections.
  const stopFollowing = listen(document, "focusin", ({ target }) => {
    const edgeId = edgeAt(target);
    if (edgeId !== null && ui.get(numberingSlice) !== null) ui.set(numberingSlice, { edgeId });
  });
  const stopCapturing = captureInput(session, { itemAt: edgeAt, onPick: pick, onKey });
  return () => callAll([stopFollowing, stopCapturing]);
}
