import { type ChangeDesc, Facet, StateEffect, StateField } from "@codemirror/state";
import { contains } from "#src/io/live-text/text-patches.ts";
import type { TextView } from "#src/io/live-text/text-view.ts";
import type { TextRange } from "#src/io/text-syntax/parsed-text.ts";

type TextMarks = Omit<TextView, "text">;

export const setTextView = StateEffect.define<TextMarks>();

/** True in an interview that hides metrics. Hints and notes would give away assumed numbers. */
export const hidesGuesses = Facet.define<boolean>();

/** The latest items, problems, and hints, at their positions in the editor's current text. */
export const textViewField = StateField.define<TextMarks>({
  create: () => ({ items: [], problems: [], hints: [] }),
  update(view, { effects, changes, startState }) {
    const next: TextMarks | undefined = effects.find((effect) => effect.is(setTextView))?.value;
    if (next === undefined) return mapTextView(view, changes);
    if (!startState.facet(hidesGuesses).includes(true)) return next;
    return { ...next, hints: [], problems: next.problems.filter(({ isNote }) => !isNote) };
  },
});

/** Moves everything along with the text, and drops the problems whose text was edited. */
export function mapTextView(view: TextMarks, changes: ChangeDesc): TextMarks {
  if (changes.empty) return view;
  const move = <Item extends { readonly at: TextRange }>(item: Item): Item => ({
    ...item,
    at: { from: changes.mapPos(item.at.from), to: changes.mapPos(item.at.to) },
  });
  return {
    items: view.items.map(move),
    problems: view.problems
      .filter(({ at }) => !changes.touchesRange(at.from, at.to))
      .map((problem) => move(problem.quickFix ? { ...problem, quickFix: move(problem.quickFix) } : problem)),
    hints: view.hints
      .filter(({ offset }) => !changes.touchesRange(offset))
      .map((hint) => ({ ...hint, offset: changes.mapPos(hint.offset) })),
  };
}

export function isAt(offset: number): (item: { readonly at: TextRange }) => boolean {
  return ({ at }) => contains(at, offset);
}
