import type { Extension } from "@codemirror/state";
import { EditorView } from "@codemirror/view";
import { errorMessageOf } from "#src/core/util/result.ts";
import type { Session } from "#src/editor/session/session.ts";
import type { TextEngine } from "#src/editor/session/text-engine.ts";
import { importTextEvent } from "#src/editor/shared/import-request.ts";
import { cleanInput } from "#src/io/clean-input.ts";
import { checkTextSize } from "#src/io/text-syntax/check-text-size.ts";
import { withoutProse } from "#src/io/text-syntax/detect-sketch.ts";
import { fence } from "#src/io/text-syntax/parse-pasted-text.ts";
import { formatTextError } from "#src/io/text-syntax/parsed-text.ts";
import { classifyPaste } from "./classify-paste.ts";

/** Converts or imports pasted text that isn't text syntax, and refuses text that's too long. */
export function pasteConversion(session: Session, engine: TextEngine): Extension {
  /** Lines that move within the pane are text syntax, whatever they resemble. */
  let textAtCopy = "";

  function onCopy(_event: Event, { state }: EditorView): void {
    textAtCopy = state.doc.toString();
  }

  function onPaste({ clipboardData }: ClipboardEvent, view: EditorView): boolean {
    if (view.state.readOnly) return false;
    const text = cleanInput(clipboardData?.getData("text/plain") ?? "").replace(/\r\n?/g, "\n");
    const type = classifyPaste(text);
    if (type === "mermaid") void pasteMermaid(view, text);
    else if (type === "text" || textAtCopy.includes(text)) return pasteText(view, text);
    else if (type === "design") session.paste(text);
    else dispatchEvent(new CustomEvent(importTextEvent, { detail: text }));
    return true;
  }

  /** Returns false to let the editor insert the text as it is. */
  function pasteText(view: EditorView, text: string): boolean {
    const tooLarge = checkTextSize(text, true);
    if (tooLarge !== null) session.notify("problem", `Can't paste: ${formatTextError(tooLarge)}`);
    else if (text.split("\n").some((line) => fence.test(line))) insertLines(view, withoutProse(text).text.trim());
    else return false;
    return true;
  }

  async function pasteMermaid(view: EditorView, chart: string): Promise<void> {
    try {
      const { convertMermaid } = await import("./convert-mermaid.ts");
      const { text, warning = "" } = await convertMermaid(chart, engine);
      if (!view.dom.isConnected) throw new Error("The text pane was closed.");
      insertLines(view, text);
      session.notify("info", `Converted Mermaid to the text syntax. ${warning}`.trim());
    } catch (error) {
      session.notify("problem", `Can't paste the Mermaid chart. ${errorMessageOf(error)}`);
    }
  }

  return [
    EditorView.clipboardInputFilter.of(cleanInput),
    EditorView.domEventHandlers({ copy: onCopy, cut: onCopy, paste: onPaste }),
  ];
}

/** Replaces the selection, and keeps the new lines apart from the text around it. */
function insertLines({ state, dispatch }: EditorView, lines: string): void {
  const { from, to } = state.selection.main;
  const lineBreak = from > state.doc.lineAt(from).from ? "\n" : "";
  const ending = to < state.doc.lineAt(to).to ? "\n" : "";
  dispatch(state.replaceSelection(lineBreak + lines + ending), { scrollIntoView: true, userEvent: "input.paste" });
}
