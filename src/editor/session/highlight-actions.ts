import { setHighlight } from "#src/core/design/commands/style-commands.ts";
import { type Color, styleValues } from "#src/core/design/style/style.ts";
import type { Action } from "./actions.ts";
import { requireEditable } from "./actions.ts";
import type { Session, SessionState } from "./session.ts";

/** Returns the selection's highlight color, null if it has none, or undefined if the colors differ. */
function selectionColor({ design, selectedNodes }: SessionState): Color | null | undefined {
  const colors = new Set(
    [...selectedNodes].map((id) => design.nodes.get(id)?.highlight ?? design.annotations.get(id)?.colour ?? null),
  );
  return colors.size === 1 ? [...colors][0] : undefined;
}

/**
 * Returns the actions that set or remove the highlight of selected components and notes. Highlights don't affect the
 * analysis.
 */
export function highlightActions(session: Session): readonly Action[] {
  const getState = session.store.getState;
  return [...styleValues.color, null].map((color) => ({
    id: `highlight-${color ?? "none"}`,
    name: color === null ? "Remove highlight" : `Highlight in ${color}`,
    group: "edit",
    keywords: ["color", "mark", "marker"],
    disabledReason: (state) => {
      if (state.selectedNodes.size === 0) return "Nothing is selected.";
      return (
        requireEditable(state) ??
        (color === null && selectionColor(state) === null ? "The selection has no highlight." : null)
      );
    },
    ...(color !== null && { isOn: () => selectionColor(getState()) === color }),
    run() {
      const hasColor = selectionColor(getState()) === color;
      const label = color === null || hasColor ? "Remove highlight" : `Highlight in ${color}`;
      session.runOrNotify(label, setHighlight, { ids: getState().selectedNodes, color: hasColor ? null : color });
    },
  }));
}
