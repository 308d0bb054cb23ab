import type { Extension } from "@codemirror/state";
import { Decoration, type DecorationSet, EditorView, ViewPlugin, type ViewUpdate } from "@codemirror/view";
import { visibleSubset } from "#src/core/design/views/view.ts";
import type { Session } from "#src/editor/session/session.ts";
import { displayedGroups } from "#src/editor/shared/displayed-groups.ts";
import { revealedSlice } from "#src/editor/ui-store/canvas-slices.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";
import type { TextView } from "#src/io/live-text/text-view.ts";
import type { TextRange } from "#src/io/text-syntax/parsed-text.ts";
import { isAt, textViewField } from "./text-view-field.ts";

export function markRanges(className: string, items: readonly { readonly at: TextRange }[]): DecorationSet {
  const mark = Decoration.mark({ class: className });
  const ranges = items.flatMap(({ at }) => (at.from < at.to ? mark.range(at.from, at.to) : []));
  return Decoration.set(ranges, true);
}

/** Selects the cursor's item on the canvas, and marks the occurrences of the canvas's selection. */
export function linkedSelection(session: Session): Extension {
  function occurrences({ state }: EditorView): TextView["items"] {
    const { selectedNodes, selectedEdges } = session.getState();
    return state.field(textViewField).items.filter(({ id }) => selectedNodes.has(id) || selectedEdges.has(id));
  }

  function followCursor({ state, transactions }: ViewUpdate): void {
    if (!transactions.some((transaction) => transaction.isUserEvent("select"))) return;
    const items = state.field(textViewField).items.filter(isAt(state.selection.main.head));
    const visible = visibleSubset(session.getDiagram());
    // Selecting a hidden item would leave the view, or expand its group, which is an edit.
    const ids = items
      .filter(({ table, id }) => visible[table].has(id))
      .map(({ id }) => displayedGroups(session).shownAs.get(id) ?? id);
    // The session ignores the IDs that belong to the other table.
    session.select(ids, ids);
    if (ids.length > 0) uiStore(session).set(revealedSlice, ids);
  }

  return [
    EditorView.updateListener.of(followCursor),
    EditorView.decorations.of((view) => markRanges("selected", occurrences(view))),
    ViewPlugin.define((view) => ({
      destroy: session.store.subscribe((now, before) => {
        if (now.selectedNodes === before.selectedNodes && now.selectedEdges === before.selectedEdges) return;
        const [first] = view.hasFocus ? [] : occurrences(view);
        view.dispatch({ effects: first ? EditorView.scrollIntoView(first.at.from, { yMargin: 48 }) : [] });
      }),
    })),
  ];
}
