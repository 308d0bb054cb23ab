import type { Extension, Range, Text } from "@codemirror/state";
import { Decoration, ViewPlugin, type ViewUpdate } from "@codemirror/view";
import { highlight } from "#src/editor/shared/text-syntax/highlight.ts";
import { parseLine } from "#src/editor/shared/text-syntax/parse-line.ts";
import type { TextRange } from "#src/io/text-syntax/parsed-text.ts";

/** A line would otherwise wrap after the hyphen of an arrow. */
const unbroken = Decoration.mark({ class: "unbroken" });

/** `at` covers whole lines. */
function colorLines(doc: Text, at: TextRange): Range<Decoration>[] {
  const marks: Range<Decoration>[] = [];
  let offset = at.from;
  for (const line of doc.slice(at.from, at.to).iterLines()) {
    for (const { from, to, color } of highlight(line, parseLine(line)))
      if (color)
        marks.push(Decoration.mark({ attributes: { style: `color: ${color}` } }).range(offset + from, offset + to));
    for (const { index } of line.matchAll(/->/g)) marks.push(unbroken.range(offset + index, offset + index + 2));
    offset += line.length + 1;
  }
  return marks.sort((first, second) => first.from - second.from);
}

/** Colors the visible lines. An edit recolors only the lines that it touches. */
export const highlighting: Extension = ViewPlugin.define(
  (view) => ({
    marks: Decoration.set(colorLines(view.state.doc, view.viewport)),
    update({ state: { doc }, changes, viewportMoved }: ViewUpdate) {
      if (viewportMoved) {
        this.marks = Decoration.set(colorLines(doc, view.viewport));
        return;
      }
      this.marks = this.marks.map(changes);
      changes.iterChangedRanges((_fromBefore, _toBefore, start, end) => {
        const at = { from: doc.lineAt(start).from, to: doc.lineAt(end).to };
        this.marks = this.marks.update({
          filterFrom: at.from,
          filterTo: at.to,
          filter: () => false,
          add: colorLines(doc, at),
        });
      });
    },
  }),
  { decorations: ({ marks }) => marks },
);
