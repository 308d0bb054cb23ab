import { type Extension, RangeSetBuilder } from "@codemirror/state";
import { Decoration, type DecorationSet, EditorView } from "@codemirror/view";
import { highlight } from "#src/editor/shared/text-syntax/highlight.ts";
import { parseLine } from "#src/editor/shared/text-syntax/parse-line.ts";

function colorVisibleLines({ state: { doc }, viewport }: EditorView): DecorationSet {
  const marks = new RangeSetBuilder<Decoration>();
  let offset = viewport.from;
  for (const line of doc.slice(offset, viewport.to).iterLines()) {
    for (const { from, to, color } of highlight(line, parseLine(line)))
      if (color) marks.add(offset + from, offset + to, Decoration.mark({ attributes: { style: `color: ${color}` } }));
    offset += line.length + 1;
  }
  return marks.finish();
}

export const highlighting: Extension = EditorView.decorations.of(colorVisibleLines);
