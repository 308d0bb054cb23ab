import type { Position } from "#src/core/design/document.ts";
import type { Session } from "#src/editor/session/session.ts";
import { defineNullableSlice, uiStore } from "#src/editor/ui-store/ui-store.ts";

export const mainImportFormats = "Docker Compose, Kubernetes, Terraform, traces, draw.io, Mermaid";

/** Returns true if the text mentions the design format or a `nodes` field, even if it isn't valid JSON. */
export function looksLikeDesign(text: string): boolean {
  return text.includes("{") && /["'“”](?:nodes|plimsoll|plimsoll-fragment)["'“”]|\bnodes\s*:\s*[[{]/.test(text);
}

/** Rules out copied components and short text, which then paste without waiting for the format detectors to load. */
export function couldBeFile(text: string): boolean {
  return !/"format"\s*:\s*"plimsoll/.test(text.slice(0, 200)) && /^\s*[{[<]|\n.*\n/.test(text);
}

/** The `window` event that asks the application to import the text in its `detail`. */
export const importTextEvent = "plimsoll:import-text";

/**
 * Opens the import preview if the text is in another tool's format, or calibration if it's a load test result. Returns
 * false for any other text, and for Mermaid, which the canvas pastes directly.
 */
export async function previewIfImportable(text: string): Promise<boolean> {
  // Without the detectors, the text can still be pasted as a note.
  const detectors = await import("#src/io/files/identify-file.ts").catch(() => null);
  const format = detectors?.detectFormat(text.replace(/\r\n?/g, "\n")) ?? null;
  if (
    format === null
      ? !(detectors?.needsConversion(text) || (await isPastedLoadTest(text)))
      : format.folder === "mermaid"
  )
    return false;
  dispatchEvent(new CustomEvent(importTextEvent, { detail: text }));
  return true;
}

async function isPastedLoadTest(text: string): Promise<boolean> {
  const detector = await import("#src/io/load-tests/detect-load-test.ts").catch(() => null);
  return detector?.isLoadTest(text) === true;
}

/** Adds images to the canvas. `position` is in client pixels. */
type ImageDropHandler = (files: readonly File[], position: Position) => void;

/** Handles images dropped on the window. Null if the session has no editable canvas. */
export const imageDropSlice = defineNullableSlice<ImageDropHandler>();

export function imageDropHandlerOf(session: Session | null): ImageDropHandler | null {
  return session === null ? null : uiStore(session).get(imageDropSlice);
}

/** Checks the MIME type, and the file extension in case the system doesn't recognize the type. */
export function isImageFile({ type, name }: Pick<File, "type" | "name">): boolean {
  return type.startsWith("image/") || /\.(?:avif|bmp|gif|hei[cf]|jpe?g|jxl|png|svg|webp)$/i.test(name);
}
