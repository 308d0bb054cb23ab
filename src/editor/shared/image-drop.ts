import type { Position } from "#src/core/design/document.ts";
import type { Session } from "#src/editor/session/session.ts";
import { defineSlice, uiStore } from "#src/editor/ui-store/ui-store.ts";

/** Adds images to the canvas. `position` is in client pixels. */
type ImageDropHandler = (files: readonly File[], position: Position) => void;

/** Handles images dropped on the window. Null if the session has no editable canvas. */
export const imageDropSlice = defineSlice<ImageDropHandler | null>(() => null);

export function imageDropHandlerOf(session: Session | null): ImageDropHandler | null {
  return session === null ? null : uiStore(session).get(imageDropSlice);
}

/** Checks the MIME type, and the file extension in case the system doesn't recognize the type. */
export function isImageFile({ type, name }: Pick<File, "type" | "name">): boolean {
  return type.startsWith("image/") || /\.(?:avif|bmp|gif|hei[cf]|jpe?g|jxl|png|svg|webp)$/i.test(name);
}
