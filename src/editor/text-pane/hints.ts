import { type EditorState, type Extension, StateField, Transaction } from "@codemirror/state";
import { Decoration, EditorView, WidgetType } from "@codemirror/view";
import type { TextHint } from "#src/io/live-text/text-view.ts";
import { textViewField } from "./text-view-field.ts";

/** Writes a guess into the text and selects its value, so that typing replaces it. */
export function acceptHint(view: EditorView, { offset, text }: TextHint): void {
  if (view.state.readOnly) return;
  const value = /(?<=\W|\bx)\d[\d.]*/.exec(text) ?? /\w[\w .-]*/.exec(text);
  const anchor = offset + (value?.index ?? 0);
  const selection = { anchor, head: anchor + (value?.[0].length ?? 0) };
  view.dispatch({ changes: { from: offset, insert: text }, selection, userEvent: "input.paste" });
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

/** True from a keystroke until the cursor is moved. That line's hints hide meanwhile, because they would jump around. */
const isTypingField = StateField.define<boolean>({
  create: () => false,
  update(isTyping, transaction) {
    if (transaction.selection === undefined) return isTyping;
    return /^(?:input\.(?:type|comp)|delete)/.test(transaction.annotation(Transaction.userEvent) ?? "");
  },
});

export const hints: Extension = [
  isTypingField,
  EditorView.decorations.compute([textViewField, isTypingField], (state) => {
    const widgets = state
      .field(textViewField)
      .hints.filter(({ offset }) => !(state.field(isTypingField) && isInCursorLine(state, offset)))
      .map((hint) => Decoration.widget({ widget: new HintWidget(hint), side: 1 }).range(hint.offset));
    return Decoration.set(widgets, true);
  }),
];
