import { closeBrackets, closeBracketsKeymap } from "@codemirror/autocomplete";
import { EditorState, type Extension } from "@codemirror/state";
import { EditorView, keymap } from "@codemirror/view";

/** Enter between braces starts an indented line. */
function openBlock({ state, dispatch }: EditorView): boolean {
  const { from, to } = state.selection.main;
  const line = state.doc.lineAt(from);
  if (state.readOnly || state.sliceDoc(from - 1, from) !== "{") return false;
  const newLine = `\n${/^\s*/.exec(line.text)}`;
  const insert = `${newLine}  ${state.sliceDoc(to, to + 1) === "}" ? newLine : ""}`;
  dispatch({ changes: { from, to, insert }, selection: { anchor: from + newLine.length + 2 }, scrollIntoView: true });
  return true;
}

/** A brace typed on a block's empty last line moves past the one that was added automatically. */
function closeBlock({ state, dispatch }: EditorView, from: number, _to: number, typed: string): boolean {
  const line = state.doc.lineAt(from);
  const rest = typed === "}" && /^ *\n( *\})/.exec(state.sliceDoc(line.from))?.[1];
  if (!rest) return false;
  dispatch({ changes: { from: line.from, to: line.to + 1 }, selection: { anchor: line.from + rest.length } });
  return true;
}

/** Brackets, indentation, and comments. */
export const blockEditing: Extension = [
  EditorState.languageData.of(() => [{ commentTokens: { line: "#" }, closeBrackets: { brackets: ["(", "{", '"'] } }]),
  EditorView.inputHandler.of(closeBlock),
  closeBrackets(),
  keymap.of([{ key: "Enter", run: openBlock }, ...closeBracketsKeymap]),
];
