import { useLayoutEffect } from "react";
import { callAll } from "#src/core/util/listeners.ts";
import { withMergedEdges } from "#src/editor/shared/displayed-groups.ts";
import { consumeEvent, hasShortcutModifier, isDialogOpen, isFormField } from "#src/editor/widgets/dom-events.ts";
import { listen } from "#src/editor/widgets/listen.ts";
import { isComposing } from "#src/editor/widgets/shortcuts.ts";
import type { CanvasTools } from "../canvas-context.ts";
import { directionOf } from "../directional-navigation.ts";
import { itemIdAt } from "../focus.ts";
import { applyToolInView } from "../placement/place-node.ts";
import { startEditing } from "../text/start-editing.ts";
import { handleArrowKey } from "./arrow-keys.ts";
import { openKindPicker } from "./focused-canvas-actions.ts";

/** Returns true if focus is on the canvas or the page body, and not in a text field, button, link, or menu item. */
export function isCanvasKeyTarget(target: EventTarget | null, frame: HTMLElement): boolean {
  const isInCanvas = target === document.body || (target instanceof Node && frame.contains(target));
  return (
    isInCanvas &&
    !(
      target instanceof HTMLElement &&
      target.matches("input, select, textarea, button, a, [role=link], [role=menuitem]")
    )
  );
}

/**
 * Handles the arrow keys, Enter, and Escape, but only while the canvas or the page body has focus, because other
 * controls also use them. All other shortcuts are registered as actions.
 */
export function useCanvasKeys(tools: CanvasTools, frame: HTMLElement | null): void {
  useLayoutEffect(() => {
    if (frame === null) return;
    function onKeyDown(event: KeyboardEvent): void {
      if (event.defaultPrevented || isComposing(event)) return;
      if (frame === null || !isCanvasKeyTarget(event.target, frame)) return;
      if (handleKey(tools, event)) {
        consumeEvent(event);
      }
    }
    return listen(document, "keydown", onKeyDown);
  }, [tools, frame]);
}

function handleKey(tools: CanvasTools, event: KeyboardEvent): boolean {
  const direction = directionOf(event.key);
  if (direction !== null) return handleArrowKey(tools, event, direction);
  if (hasShortcutModifier(event)) return false;
  if (event.key === "Escape") return handleEscape(tools);
  if (event.key === "Enter") return handleEnter(tools, event);
  return false;
}

/** Holding the space bar makes any drag pan the viewport. Releasing it without a drag selects the focused item. */
export function useSpaceHeld(tools: CanvasTools, frame: HTMLElement | null): void {
  useLayoutEffect(() => {
    if (frame === null) return;
    const { canvas } = tools;
    let hasDragged = false;
    function onKeyDown(event: KeyboardEvent): void {
      if (event.key !== " " || event.defaultPrevented || isComposing(event) || frame === null) return;
      if (hasShortcutModifier(event) || isDialogOpen()) return;
      const { target } = event;
      if (isFormField(target)) return;
      // Prevent page scrolling, but let the space bar activate buttons.
      if (isCanvasKeyTarget(target, frame)) event.preventDefault();
      if (event.repeat) return;
      hasDragged = false;
      canvas.setState({ isSpaceHeld: true });
    }
    function onKeyUp(event: KeyboardEvent): void {
      if (event.key !== " " || !canvas.getState().isSpaceHeld) return;
      canvas.setState({ isSpaceHeld: false });
      if (!hasDragged && frame !== null && isCanvasKeyTarget(event.target, frame)) handleEnter(tools, event);
    }
    const onPointerDown = () => {
      hasDragged = true;
    };
    const releaseSpace = () => canvas.setState({ isSpaceHeld: false });
    const subscriptions = [
      listen(document, "keydown", onKeyDown),
      listen(document, "keyup", onKeyUp),
      listen(window, "pointerdown", onPointerDown, true),
      listen(window, "blur", releaseSpace),
    ];
    return () => callAll(subscriptions);
  }, [tools, frame]);
}

function handleEscape({ canvas, session }: CanvasTools): boolean {
  if (canvas.cancelDrag()) return true;
  if (canvas.getState().connection !== null) {
    canvas.setState({ connection: null });
    return true;
  }
  const { selectedNodes, selectedEdges, tool } = session.getState();
  if (selectedNodes.size + selectedEdges.size === 0 && tool === "select") return false;
  session.select([], []);
  session.setTool("select");
  return true;
}

/**
 * Applies the active placement tool if there is one. Otherwise selects the focused item, or starts renaming it if it's
 * already selected.
 */
function handleEnter(tools: CanvasTools, event: KeyboardEvent): boolean {
  const { session } = tools;
  const { diagram, selectedNodes, selectedEdges, tool } = session.getState();
  if (typeof tool !== "string") {
    if (event.key === "Enter") applyToolInView(tools);
    return event.key === "Enter";
  }
  const [selected, ...others] = [...selectedNodes, ...selectedEdges];
  const focused = itemIdAt(event.target) ?? (others.length === 0 ? selected : undefined);
  if (focused === undefined) return false;
  const isNode = !diagram.edges.has(focused);
  if (!(isNode ? selectedNodes : selectedEdges).has(focused)) {
    const add = event.shiftKey;
    session.select(
      [...(add ? selectedNodes : []), ...(isNode ? [focused] : [])],
      [...(add ? selectedEdges : []), ...(isNode ? [] : withMergedEdges(session, [focused]))],
    );
    return true;
  }
  if (event.key !== "Enter") return false;
  if (event.shiftKey) openKindPicker(tools, focused);
  else startEditing(tools, focused);
  return true;
}
