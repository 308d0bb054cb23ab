import type { Tool } from "#src/editor/session/session.ts";
import { isContainerTool, pendingComponent } from "#src/editor/shared/components/node-creation.ts";
import { plainKind } from "#src/editor/shared/components/node-suggestions.ts";

/** Tools that draw with a pointer gesture. Their code loads when the first one is selected. */
export type InkTool = "pen" | "eraser" | "laser" | "arrow" | "line" | "area";

export function inkToolOf(tool: Tool): InkTool | null {
  if (typeof tool === "string") return tool === "select" || tool === "pan" ? null : tool;
  return isContainerTool(tool) || pendingComponent(tool)?.kind === plainKind ? "area" : null;
}
