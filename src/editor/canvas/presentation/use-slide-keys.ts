import { useLayoutEffect } from "react";
import { setPresentation } from "#src/editor/ui-store/canvas-slices.ts";
import { consumeEvent, hasShortcutModifier, isDialogOpen } from "#src/editor/widgets/dom-events.ts";
import { listen } from "#src/editor/widgets/listen.ts";
import { isComposing } from "#src/editor/widgets/shortcuts.ts";
import { useCanvasTools } from "../canvas-context.ts";
import { itemIdAt } from "../focus.ts";
import { slideCommandOf } from "./slide-keys.ts";

/** Navigates slides by keyboard, even with a selection, so that a presenter's keys never edit the design. */
export function useSlideKeys(slideIndex: number, slideCount: number, showSlide: (index: number) => void): void {
  const { session } = useCanvasTools();
  useLayoutEffect(() => {
    function onKeyDown(event: KeyboardEvent): void {
      const { key, target } = event;
      if (isComposing(event) || hasShortcutModifier(event)) return;
      const { selectedNodes, selectedEdges } = session.getState();
      const selection = new Set([...selectedNodes, ...selectedEdges]);
      if (target instanceof Element && handlesKey(target, key, selection)) return;
      // With a selection, Escape clears it first.
      const isExit = key === "Escape" && selection.size === 0;
      const command = slideCommandOf(key);
      if (command === null && !isExit) return;
      consumeEvent(event);
      if (command === null) setPresentation(session, null);
      else if (command !== "ignore") {
        session.select([], []);
        if ((target instanceof HTMLElement || target instanceof SVGElement) && itemIdAt(target) !== null) target.blur();
        showSlide({ next: slideIndex + 1, previous: slideIndex - 1, first: 0, last: slideCount - 1 }[command]);
      }
    }
    return listen(document, "keydown", onKeyDown, true);
  }, [session, slideIndex, slideCount, showSlide]);
}

/** Returns true if the focused element needs the key for its own operation. */
function handlesKey(target: Element, key: string, selection: ReadonlySet<string>): boolean {
  if (target.closest("input, textarea, select") !== null || isDialogOpen()) return true;
  // A menu doesn't use these two keys, so they would delete the selection.
  if (target.closest("[role=menu], [role=dialog]") !== null) return key !== "Backspace" && key !== "Delete";
  if (target.closest("[role=slider]") !== null) return key === "ArrowUp" || key === "ArrowDown";
  if (key !== " " && key !== "Enter") return false;
  // These keys activate a button, or select the item that the user tabbed to.
  const item = itemIdAt(target);
  return target.closest("button") !== null || (item !== null && !selection.has(item));
}
