import { useMemo } from "react";
import type { Action } from "#src/editor/session/actions.ts";
import type { Session } from "#src/editor/session/session.ts";
import { selectJourney } from "#src/editor/shared/journeys/journey-actions.ts";
import { canHighlightJourney, journeyHighlightSlice } from "#src/editor/shared/journeys/journey-highlight.ts";
import { selectedJourneySlice } from "#src/editor/ui-store/pane-slices.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";
import { useRegisteredActions } from "#src/editor/ui-store/use-session.ts";
import { getSelectedEdge } from "../canvas-context.ts";
import { findJourneyToggle, toggleConnection } from "./toggle-connection.ts";

export function useJourneyActions(session: Session): void {
  useRegisteredActions(useMemo(() => journeyActions(session), [session]));
}

function journeyActions(session: Session): readonly Action[] {
  const ui = uiStore(session);
  const selectedEdgeId = (): string => getSelectedEdge(session.store.getState())?.id ?? "";
  return [
    {
      id: "next-journey",
      name: "Highlight next journey",
      group: "view",
      shortcuts: ["Shift+J"],
      keywords: ["select", "path", "request flow", "steps", "trace"],
      disabledReason: (state) => (canHighlightJourney(state) ? null : "Set a request rate and show metrics first."),
      run: () => {
        const ids = [...session.store.getState().design.journeys.keys()];
        // The last journey is followed by none.
        selectJourney(session, ids[ids.indexOf(ui.get(selectedJourneySlice) ?? "") + 1] ?? null);
      },
    },
    {
      id: "toggle-journey-connection",
      name: "Include in selected journey",
      group: "edit",
      shortcuts: ["J"],
      keywords: ["add", "remove", "connection", "path", "route"],
      isIrreversible: true,
      disabledReason: (state) => {
        if (state.saveState.state === "read-only") return "This design is read-only.";
        const edge = getSelectedEdge(state);
        if (edge === null) return "Select one connection first.";
        const plan = findJourneyToggle(session, edge.id)?.plan;
        return plan === undefined ? "Select a journey first." : plan.action === null ? plan.reason : null;
      },
      isOn: () => ui.get(journeyHighlightSlice)?.path?.edgeIds.has(selectedEdgeId()) === true,
      run: () => toggleConnection(session, selectedEdgeId()),
    },
  ];
}
