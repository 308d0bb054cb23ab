import type { Annotation, DesignNode } from "#src/core/design/document.ts";
import { canvasItem } from "#src/core/design/queries.ts";
import type { SessionState } from "#src/editor/session/session.ts";

/** Returns the only selected item, if it has a box. */
export function linkableItemOf({ diagram, selectedNodes }: SessionState): DesignNode | Annotation | undefined {
  const [id = ""] = selectedNodes;
  const item = selectedNodes.size === 1 ? canvasItem(diagram, id) : undefined;
  const isLine = item !== undefined && "type" in item && (item.type === "arrow" || item.type === "freehand");
  return isLine ? undefined : item;
}
