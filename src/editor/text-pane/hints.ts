import { cursorLineEnd } from "@codemirror/commands";
import { type EditorState, type Extension, StateField, Transaction } from "@codemirror/state";
import { Decoration, EditorView, keymap, WidgetType } from "@codemirror/view";
import type { TextHint } from "#src/io/live-text/text-view.ts";
import { textViewField } from "./text-view-field.ts";

const acceptEvent = "input.paste.hint";

/** Writes a guess into the text and selects its value, so that typing replaces it. */
export function acceptHint(view: EditorView, { offset, text }: TextHint): void {
  if (view.state.readOnly) return;
  const value = /(?<=\W|\bx)\d[\d.]*/.exec(text) ?? /\w[\w .-]*/.exec(text);
  const anchor = offset + (value?.index ?? 0);
  const selection = { anchor, head: anchor + (value?.[0].length ?? 0) };
  view.dispatch({ changes: { from: offset, insert: text }, selection, userEvent: acceptEvent });
  view.focus();
}

/** Returns the first hint after the cursor on its line, or else the line's last one. */
export function hintAtCursor(state: EditorState): TextHint | undefined {
  const { head } = state.selection.main;
  const inLine = state.field(textViewField).hints.filter((hint) => isInCursorLine(state, hint.offset));
  return inLine.find(({ offset }) => offset >= head) ?? inLine.at(-1);
}

export function isInCursorLine({ doc, selection }: EditorState, offset: number): boolean {
  return doc.lineAt(offset).from === doc.lineAt(selection.main.head).from;
}

class HintWidget extends WidgetType {
  readonly hint: TextHint;

  constructor(hint: TextHint) {
    super();
    this.hint = hint;
  }

  override eq({ hint }: HintWidget): boolean {
    return hint.text === this.hint.text && hint.reason === this.hint.reason;
  }

  toDOM(view: EditorView): HTMLElement {
    const { text, reason } = this.hint;
    const element = document.createElement("span");
    return Object.assign(element, {
      className: text.startsWith(" ") ? "hint spaced" : "hint",
      role: "button",
      ariaLabel: `Guess: ${text.replace(/^[\s:,]+/, "")}`,
      title: reason,
      textContent: text.trimStart(),
      onmousedown: (event: Event) => event.preventDefault(),
      onclick: () => acceptHint(view, { ...this.hint, offset: view.posAtDOM(element) }),
    });
  }
}

/** The user event that last moved the cursor. */
const lastEventField = StateField.define<string>({
  create: () => "",
  update: (event, transaction) =>
    transaction.selection ? (transaction.annotation(Transaction.userEvent) ?? "") : event,
});

/** When dictation or a text expander inserts several lines, Chrome copies a hint into them as if it were typed. */
function insertLines({ inputType, data }: InputEvent, view: EditorView): boolean {
  if (inputType !== "insertText" || !data?.includes("\n") || view.state.readOnly) return false;
  view.dispatch(view.state.replaceSelection(data), { userEvent: "input.type", scrollIntoView: true });
  return true;
}

export const hints: Extension = [
  EditorView.domEventHandlers({ beforeinput: insertLines }),
  lastEventField,
  // Enter confirms an accepted value, which it would otherwise replace.
  keymap.of([{ key: "Enter", run: (view) => view.state.field(lastEventField) === acceptEvent && cursorLineEnd(view) }]),
  EditorView.decorations.compute([textViewField, lastEventField], (state) => {
    // A line's hints would jump around while it's typed.
    const isTyping = /^(?:input\.(?:type|comp)|delete)/.test(state.field(lastEventField));
    const widgets = state
      .field(textViewField)
      .hints.filter(({ offset }) => !(isTyping && isInCursorLine(state, offset)))
      .map((hint) => Decoration.widget({ widget: new HintWidget(hint), side: 1 }).range(hint.offset));
    return Decoration.set(widgets, true);
  }),
];
