import { isEditable } from "#src/editor/session/actions.ts";
import type { CanvasTools } from "../canvas-context.ts";

/**
 * Opens the inline editor for an item's name, text, or label. Reveals the item first, because offscreen items aren't in
 * the DOM and keystrokes would trigger shortcuts.
 */
export function startEditing({ session, canvas, view }: CanvasTools, id: string, key = id): void {
  if (!isEditable(session)) return;
  const { boxes, routes } = canvas.getState();
  const label = routes.get(id)?.label;
  const box = boxes.get(id) ?? (label && { ...label, width: 0, height: 0 });
  if (box !== undefined) view.reveal(box, true);
  canvas.setState({ renaming: key });
}

/** The value of `renaming` while a node's description is edited. An ID can't contain a space. */
export const descriptionKey = (id: string): string => `${id} description`;
