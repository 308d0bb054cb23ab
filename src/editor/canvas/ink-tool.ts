import type { Tool } from "#src/editor/session/session.ts";
import { plainKind } from "#src/editor/shared/components/node-suggestions.ts";
import { isContainerKind } from "./canvas-store.ts";

/** Tools that draw with a pointer gesture. Their code loads when the first one is selected. */
export type InkTool = "pen" | "eraser" | "laser" | "arrow" | "line" | "area";

export function inkToolOf(tool: Tool): InkTool | null {
  if (typeof tool === "string") return tool === "select" || tool === "pan" ? null : tool;
  const isArea = "write" in tool ? tool.write === "frame" : tool.place === plainKind || isContainerKind(tool.place);
  return isArea ? "area" : null;
}
