import { useLayoutEffect } from "react";
import type { Position } from "#src/core/design/document.ts";
import { limits } from "#src/core/design/limits.ts";
import { canvasItemCount, needsLayout } from "#src/core/design/queries.ts";
import { formatCount } from "#src/core/util/format.ts";
import { callAll } from "#src/core/util/listeners.ts";
import type { Session } from "#src/editor/session/session.ts";
import { couldBeFile, isImageFile, looksLikeDesign, previewIfImportable } from "#src/editor/shared/import-request.ts";
import { isInspectorHiddenSlice } from "#src/editor/shared/show-settings.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";
import { isDialogOpen } from "#src/editor/widgets/dom-events.ts";
import { listen } from "#src/editor/widgets/listen.ts";
import { cleanInput } from "#src/io/clean-input.ts";
import { readClipboardHtml, toClipboardHtml } from "#src/io/clipboard-html.ts";
import { detect as isMermaid } from "#src/io/formats/mermaid/detect.ts";
import { type PastedText, parsePastedText } from "#src/io/text-syntax/parse-pasted-text.ts";
import { writeSelectionAsText } from "#src/io/text-syntax/write-text-syntax.ts";
import type { CanvasTools } from "../canvas-context.ts";
import { focusItem } from "../focus.ts";
import { insertImages } from "../images/insert-images.ts";
import { dropLocationAt, findSpaceForText, moveBelowText } from "../placement/drop-positions.ts";
import { addTextAnnotation } from "../placement/place-node.ts";
import { getPlacementArea } from "../placement/placement-area.ts";
import { fitToItems, revealItems } from "../reveal-items.ts";
import { annotationFromText } from "./pasted-text.ts";

const clipboardBlockedMessage = "The browser blocked clipboard access. Use Ctrl+C, Ctrl+X, and Ctrl+V instead.";

const textFields = "textarea, input:not([type=checkbox], [type=radio], [type=range])";

interface ClipboardContent {
  /** Plain text for pasting into other apps, such as a chat, a commit message, or a ticket. */
  readonly plain: string;
  /** HTML that embeds the copied nodes. */
  readonly html: string;
}

function serializeSelection(session: Session): ClipboardContent | null {
  const fragment = session.copySelection();
  if (fragment === null) return null;
  const { diagram, selectedNodes } = session.getState();
  const plain = writeSelectionAsText(diagram, selectedNodes);
  return { plain, html: toClipboardHtml(fragment, plain) };
}

/** Copies the selection from a menu. Keyboard shortcuts use native clipboard events, which need no permission. */
export async function copyToClipboard(session: Session): Promise<boolean> {
  const content = serializeSelection(session);
  if (content === null) return false;
  const blob = (type: string, text: string) => new Blob([text], { type });
  try {
    const item = { "text/plain": blob("text/plain", content.plain), "text/html": blob("text/html", content.html) };
    await navigator.clipboard.write([new ClipboardItem(item)]);
    return true;
  } catch {
    session.notify("problem", clipboardBlockedMessage);
    return false;
  }
}

export async function cutToClipboard(session: Session): Promise<void> {
  if (await copyToClipboard(session)) session.removeCutItems();
}

/** Pastes from a menu or the command palette, at the pointer or in free space. */
export async function pasteFromClipboard(tools: CanvasTools): Promise<void> {
  const { session } = tools;
  // If the context menu is open, paste at the point where it was opened.
  const pointer = tools.canvas.getState().menu?.point ?? tools.pointer.current;
  try {
    const [item] = await navigator.clipboard.read();
    const imageType = item?.types.find((type) => type.startsWith("image/"));
    const textOf = async (type: string) => (item?.types.includes(type) ? (await item.getType(type)).text() : "");
    const text = readClipboardHtml(await textOf("text/html")) ?? (await textOf("text/plain"));
    if (item === undefined || imageType === undefined || !isEmptyOrUrl(text)) pasteContent(tools, text, pointer);
    else await insertImages(tools, [new File([await item.getType(imageType)], "Image", { type: imageType })], pointer);
  } catch {
    session.notify("problem", clipboardBlockedMessage);
  }
}

/** Pastes the clipboard as plain text, even if it could be parsed as a diagram. */
export async function pasteTextFromClipboard(tools: CanvasTools): Promise<void> {
  const pointer = tools.pointer.current;
  try {
    pasteText(tools, await navigator.clipboard.readText(), pointer);
  } catch {
    tools.session.notify("problem", clipboardBlockedMessage);
  }
}

/** Opens the import preview for another tool's file, such as a Compose file, and pastes any other text. */
function pasteContent(tools: CanvasTools, pasted: string, pointer: Position | null): void {
  const text = cleanInput(pasted);
  if (text.trim() === "") return;
  if (!couldBeFile(text)) pasteOntoCanvas(tools, text, pointer);
  else void previewIfImportable(text).then((isImport) => isImport || pasteOntoCanvas(tools, text, pointer));
}

/** Pastes copied nodes, a whole design, diagram text, or plain text, and scrolls the result into view. */
function pasteOntoCanvas(tools: CanvasTools, text: string, pointer: Position | null): void {
  const { session } = tools;
  const design = session.getDiagram();
  if (!looksLikeDesign(text)) {
    if (isMermaid(text)) void pasteMermaid(tools, text, pointer);
    else if (!pasteDiagram(tools, parsePastedText(text, design), text, pointer)) pasteText(tools, text, pointer);
    return;
  }
  const wasEmpty = canvasItemCount(design) === 0;
  const asNote = { label: "Paste as note", run: () => pasteText(tools, text, pointer) };
  const center = pointer === null ? tools.view.center() : tools.view.toCanvas(pointer);
  if (!session.paste(text, dropLocationAt(tools, center), asNote)) return;
  const { selectedNodes } = session.getState();
  if (wasEmpty) fitToItems(tools, tools.canvas.getState().boxes.keys());
  else revealItems(tools, selectedNodes);
}

/** Pastes a chart that can't be read as a note, and says why. */
async function pasteMermaid(tools: CanvasTools, text: string, pointer: Position | null): Promise<void> {
  const parser = await import("#src/io/formats/mermaid/parse-mermaid.ts").catch(() => null);
  const parsed = parser?.parseMermaid(text) ?? null;
  if (pasteDiagram(tools, parsed, text, pointer)) return;
  const [reason] = parsed?.nodes.length === 0 ? parsed.warnings : [];
  if (reason !== undefined) tools.session.notify("info", `Pasted as a note. ${reason.text}`);
  pasteText(tools, text, pointer);
}

/**
 * Pastes text as a diagram and offers to keep it as plain text until the next edit. Returns false if the text isn't a
 * diagram.
 */
function pasteDiagram(tools: CanvasTools, parsed: PastedText | null, text: string, pointer: Position | null): boolean {
  const { session } = tools;
  const message = parsed === null ? null : session.addFromText(parsed, getPlacementArea(tools.view), parsed.wording);
  // Text that's too large to parse doesn't fit in a note either.
  if (message === null) return parsed?.error !== undefined;
  // The text has only proposals, which get their own notice.
  if (message === "") return true;
  // The pasted components are selected, but the analysis is more useful than a list of them.
  uiStore(session).set(isInspectorHiddenSlice, true);
  const { design, selectedNodes, undoLabel } = session.getState();
  // Don't scroll if an auto layout is pending, as for a large paste, because the layout moves the viewport itself.
  if (!needsLayout(design)) revealItems(tools, selectedNodes);
  const keepAsText = () => {
    // Undo the paste only if there has been no edit since.
    if (session.getState().undoLabel === undoLabel) session.undo();
    pasteText(tools, text, pointer);
  };
  session.notify("info", message, { label: "Keep as text", run: keepAsText });
  return true;
}

function pasteText(tools: CanvasTools, plainText: string, pointer: Position | null): void {
  const { session } = tools;
  const { type, text, size } = annotationFromText(plainText);
  if (text.length > limits.textFieldLength) {
    const maxLength = formatCount(limits.textFieldLength);
    session.notify(
      "problem",
      `Can't paste ${formatCount(text.length)} characters. The limit for a note is ${maxLength}.`,
    );
    return;
  }
  const center =
    pointer === null ? findSpaceForText(tools, size) : moveBelowText(tools, tools.view.toCanvas(pointer), size);
  const id = addTextAnnotation(tools, `Paste ${type}`, { type, text, size }, center);
  if (id === null) return;
  revealItems(tools, [id]);
  // Move keyboard focus to the new selection.
  focusItem(id);
}

/** Handles native copy, cut, and paste events, except in text fields and dialogs. */
export function useClipboardKeys(tools: CanvasTools, isEnabled: boolean): void {
  useLayoutEffect(() => {
    if (!isEnabled) return;
    const { session } = tools;
    function onCopyOrCut(event: ClipboardEvent): void {
      if (isInTextFieldOrDialog() || hasSelectedText()) return;
      const content = serializeSelection(session);
      if (content === null || event.clipboardData === null) return;
      event.clipboardData.setData("text/plain", content.plain);
      event.clipboardData.setData("text/html", content.html);
      event.preventDefault();
      if (event.type === "cut") session.removeCutItems();
    }
    /** True if the next paste is plain text (Ctrl+Shift+V). */
    let isPlainTextPaste = false;
    function onKeyDown({ key, ctrlKey, metaKey, shiftKey }: KeyboardEvent): void {
      isPlainTextPaste = key.toLowerCase() === "v" && shiftKey && (ctrlKey || metaKey);
    }
    function onPaste(event: ClipboardEvent): void {
      if (isInTextFieldOrDialog()) return;
      const { clipboardData } = event;
      const plainText = clipboardData?.getData("text/plain") ?? "";
      if (isPlainTextPaste && plainText.trim() !== "") {
        event.preventDefault();
        pasteText(tools, plainText, tools.pointer.current);
        return;
      }
      const fragment = readClipboardHtml(clipboardData?.getData("text/html") ?? "");
      const text = fragment ?? plainText;
      const images = [...(clipboardData?.files ?? [])].filter(isImageFile);
      if (images.length > 0 && isEmptyOrUrl(text)) {
        event.preventDefault();
        void insertImages(tools, images, tools.pointer.current);
        return;
      }
      if (text.trim() === "") return;
      event.preventDefault();
      pasteContent(tools, text, tools.pointer.current);
    }
    const subscriptions = [
      listen(document, "copy", onCopyOrCut),
      listen(document, "cut", onCopyOrCut),
      listen(document, "paste", onPaste),
      listen(document, "keydown", onKeyDown),
    ];
    return () => callAll(subscriptions);
  }, [tools, isEnabled]);
}

/**
 * Returns true if the clipboard text is empty or only a URL, as it is for a copied image. Copied table cells also
 * include an image, but should paste as text.
 */
function isEmptyOrUrl(text: string): boolean {
  return /^\s*(?:(?:https?|file|data):\S*\s*)?$/.test(text);
}

/** A clipboard event's target is wherever the caret last was, which can be a field that doesn't have focus. */
function isInTextFieldOrDialog(): boolean {
  const focused = document.activeElement;
  if (isDialogOpen()) return true;
  return focused instanceof HTMLElement && (focused.isContentEditable || focused.matches(textFields));
}

/** Returns true if the user has selected text on the page, which takes priority over the canvas selection. */
function hasSelectedText(): boolean {
  return (document.getSelection()?.toString() ?? "") !== "";
}
