import type { EditorState, Extension } from "@codemirror/state";
import { EditorView } from "@codemirror/view";
import type { ParseWarning } from "#src/io/text-syntax/parsed-text.ts";
import { isInCursorLine } from "./hints.ts";
import { markRanges } from "./linked-selection.ts";
import { textViewField } from "./text-view-field.ts";

export const problemMarks: Extension = [false, true].map((marksNotes) =>
  EditorView.decorations.compute([textViewField], (state) =>
    markRanges(
      marksNotes ? "note" : "problem",
      state.field(textViewField).problems.filter(({ isNote = false }) => isNote === marksNotes),
    ),
  ),
);

/** Returns an error on the cursor's line, or else the first error, or else a note on the cursor's line. */
export function currentProblem(state: EditorState): ParseWarning | undefined {
  const { problems } = state.field(textViewField);
  const inLine = problems.filter(({ at }) => isInCursorLine(state, at.from));
  return [...inLine, ...problems].find(({ isNote }) => !isNote) ?? inLine[0];
}

export function applyQuickFix(view: EditorView): void {
  const fix = currentProblem(view.state)?.quickFix;
  if (fix === undefined || view.state.readOnly) return;
  // The fix continues the typing on its line, so it can take back a rename.
  view.dispatch({ changes: { ...fix.at, insert: fix.replacement } });
  view.focus();
}
