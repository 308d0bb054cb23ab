import { useMemo } from "react";
import type { Action } from "#src/editor/session/actions.ts";
import { showDiagram } from "#src/editor/shared/journeys/sequence-view-state.ts";
import { useActions, useSessionCommands } from "#src/editor/ui-store/use-session.ts";

/** Returns true if an action edits or moves the diagram, which the sequence view hides. */
export function needsDiagram({ id, group }: Action): boolean {
  if (group === "edit") return !["undo", "redo", "select-none"].includes(id);
  return group === "arrange" || /^(tool|add|place|zoom|fit|focus|expand|collapse|grid|keep-tool|go-to)\b/.test(id);
}

/** Returns the actions for a menu or a search. Those that need the diagram show it first. */
export function useMenuActions(): readonly Action[] {
  const session = useSessionCommands();
  const actions = useActions();
  return useMemo(
    () =>
      actions.map((action) => ({
        ...action,
        run: () => {
          if (needsDiagram(action)) showDiagram(session);
          action.run();
        },
      })),
    [actions, session],
  );
}
