import { useLayoutEffect } from "react";
import type { Position } from "#src/core/design/document.ts";
import { imageDropSlice } from "#src/editor/shared/import-request.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";
import { useIsReadOnly } from "#src/editor/ui-store/use-session.ts";
import type { CanvasTools } from "../canvas-context.ts";

/**
 * Adds images to the canvas, centered on `position` (client pixels), or in empty space if it's null. The image decoder
 * loads on first use.
 */
export async function insertImages(
  tools: CanvasTools,
  files: readonly File[],
  position: Position | null,
): Promise<void> {
  try {
    const { addImages } = await import("./add-images.ts");
    await addImages(tools, files, position);
  } catch {
    tools.session.notify("problem", "The image importer didn't load. Check your connection and try again.");
  }
}

export function chooseImages(tools: CanvasTools): void {
  const input = document.createElement("input");
  input.type = "file";
  input.multiple = true;
  input.accept = "image/*";
  input.addEventListener("change", () => void insertImages(tools, [...(input.files ?? [])], null));
  input.click();
}

/** Registers this canvas as the target for images dropped on the window, unless it's read-only. */
export function useImageDrop(tools: CanvasTools, frame: HTMLElement | null): void {
  const isReadOnly = useIsReadOnly();
  useLayoutEffect(() => {
    if (isReadOnly || frame === null) return;
    const onDrop = (files: readonly File[], position: Position) => {
      const { left, right, top, bottom } = frame.getBoundingClientRect();
      const isOnCanvas = position.x >= left && position.x <= right && position.y >= top && position.y <= bottom;
      void insertImages(tools, files, isOnCanvas ? position : null);
    };
    const ui = uiStore(tools.session);
    ui.set(imageDropSlice, onDrop);
    return () => {
      if (ui.get(imageDropSlice) === onDrop) ui.set(imageDropSlice, null);
    };
  }, [tools, frame, isReadOnly]);
}
