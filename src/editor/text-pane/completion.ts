import {
  acceptCompletion,
  autocompletion,
  type CompletionContext,
  type CompletionResult,
  currentCompletions,
  selectedCompletionIndex,
  setSelectedCompletion,
} from "@codemirror/autocomplete";
import { type Extension, Prec } from "@codemirror/state";
import { EditorView, keymap } from "@codemirror/view";
import type { Design } from "#src/core/design/document.ts";
import { completeAt } from "#src/editor/shared/text-syntax/complete-at.ts";

const theme = EditorView.theme({
  ".cm-tooltip.cm-tooltip-autocomplete": {
    padding: "4px",
    border: "1px solid var(--line)",
    borderRadius: "var(--radius-3)",
    background: "var(--raised)",
    boxShadow: "var(--shadow-popup)",
    "& > ul": { font: "inherit", maxHeight: "16em", maxWidth: "min(360px, 90vw)" },
    "& > ul > li": { padding: "5px 8px", borderRadius: "var(--radius-2)" },
    "& > ul > li[aria-selected]": { outline: "1px solid var(--focus)", outlineOffset: "-1px" },
    // Tab accepts the first option if none is selected.
    "& > ul > li[aria-selected], & > ul:not(:has([aria-selected])) > li:first-child": {
      background: "var(--brand-wash)",
      color: "var(--ink)",
    },
  },
  ".cm-completionDetail": { marginLeft: "1em", color: "var(--muted)", fontStyle: "normal" },
});

function acceptSelectedOrFirst(view: EditorView): boolean {
  if (currentCompletions(view.state).length === 0) return false;
  view.dispatch({ effects: setSelectedCompletion(selectedCompletionIndex(view.state) ?? 0) });
  return acceptCompletion(view);
}

/** The list opens with nothing selected, so Enter starts a new line until an arrow key moves into the list. */
export function completion(getDesign: () => Design): Extension {
  function source({ state, pos }: CompletionContext): CompletionResult {
    const choices = completeAt(state.doc.toString(), pos, getDesign(), true);
    const options = choices.map(({ title, hint, insertText, selected }) => ({
      label: title,
      detail: hint,
      apply: (view: EditorView, _: unknown, from: number, to: number) =>
        view.dispatch({
          changes: { from, to, insert: insertText },
          selection: { anchor: from + selected.from, head: from + selected.to },
          userEvent: "input.complete",
        }),
    }));
    // `update` keeps the list current on each keystroke, so that Tab never accepts an outdated option.
    return { from: pos, ...choices[0]?.at, options, filter: false, update: (...args) => source(args[3]) };
  }
  return [
    autocompletion({ override: [source], selectOnOpen: false, icons: false, interactionDelay: 0 }),
    Prec.highest(keymap.of([{ key: "Tab", run: acceptSelectedOrFirst }])),
    theme,
  ];
}
