import { useMemo } from "react";
import { splitByService } from "#src/analysis/paths/split-by-service.ts";
import { type Action, requireEditable } from "#src/editor/session/actions.ts";
import type { Session } from "#src/editor/session/session.ts";
import { isViewUnsaved } from "#src/editor/session/view-state.ts";
import { selectJourney } from "#src/editor/shared/journeys/journey-actions.ts";
import { canHighlightJourney } from "#src/editor/shared/journeys/journey-highlight.ts";
import { selectedRowOf } from "#src/editor/shared/journeys/selected-row.ts";
import { isSequenceOpenSlice, showDiagram, showSequence } from "#src/editor/shared/journeys/sequence-view-state.ts";
import { startTracing } from "#src/editor/shared/journeys/trace-state.ts";
import { settingsRequestSlice } from "#src/editor/shared/show-settings.ts";
import { presentationSlice } from "#src/editor/ui-store/canvas-slices.ts";
import { selectedJourneySlice } from "#src/editor/ui-store/pane-slices.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";
import { useRegisteredActions } from "#src/editor/ui-store/use-session.ts";
import { findShownJourney, stepActions } from "./step-actions.ts";

export function useJourneyActions(session: Session): void {
  useRegisteredActions(useMemo(() => [...journeyActions(session), ...stepActions(session)], [session]));
}

function journeyActions(session: Session): readonly Action[] {
  const ui = uiStore(session);
  const isSequenceOpen = (): boolean => ui.get(isSequenceOpenSlice);
  return [
    {
      id: "show-sequence",
      name: "Show sequence diagram",
      group: "view",
      shortcuts: ["Shift+S"],
      keywords: ["route", "UML"],
      disabledReason: ({ design }) => {
        if (ui.get(presentationSlice) !== null) return "End the presentation first.";
        return design.journeys.size === 0 ? "Set a request rate first." : null;
      },
      isOn: isSequenceOpen,
      run: () => {
        const design = session.getDesign();
        const selected = design.journeys.has(ui.get(selectedJourneySlice) ?? "") ? selectedRowOf(session) : null;
        const [first] = splitByService(design).journeys.keys();
        const id = selected ?? findShownJourney(design) ?? first;
        if (isSequenceOpen() || id === undefined) showDiagram(session);
        else showSequence(session, id);
      },
    },
    {
      id: "leave-journey",
      name: "Exit sequence or journey",
      group: "view",
      shortcuts: ["Escape"],
      disabledReason: (state) => {
        const { selectedNodes, selectedEdges, explainedMetric, tool } = state;
        if (ui.get(selectedJourneySlice) === null) return "No journey is selected.";
        // Escape clears everything else first.
        const hasSelection = selectedNodes.size + selectedEdges.size > 0 || tool !== "select";
        const openView = explainedMetric ?? ui.get(settingsRequestSlice);
        return hasSelection || openView !== null || isViewUnsaved(state) ? "Deselect everything else first." : null;
      },
      run: () => (isSequenceOpen() ? showDiagram(session) : selectJourney(session, null)),
    },
    {
      id: "next-journey",
      name: "Highlight next journey",
      group: "view",
      shortcuts: ["Shift+J"],
      keywords: ["select", "path", "request flow", "steps"],
      disabledReason: (state) =>
        canHighlightJourney(state) || isSequenceOpen() ? null : "Set a request rate and show metrics first.",
      run: () => {
        const ids = [...splitByService(session.getDesign()).journeys.keys()];
        const next = ids.indexOf(selectedRowOf(session) ?? "") + 1;
        // On the diagram, the last journey is followed by none.
        selectJourney(session, ids[isSequenceOpen() ? next % ids.length : next] ?? null);
      },
    },
    {
      id: "trace-path",
      name: "Trace path",
      group: "edit",
      keywords: ["route", "journey", "request flow", "handled by"],
      disabledReason: (state) => {
        if (ui.get(presentationSlice) !== null) return "End the presentation first.";
        return requireEditable(state) ?? (state.design.journeys.size === 0 ? "Set a request rate first." : null);
      },
      run: () => startTracing(session),
    },
  ];
}
