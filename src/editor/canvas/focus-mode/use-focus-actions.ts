import { useLayoutEffect, useMemo } from "react";
import type { Focus } from "#src/core/appearance/focus-view.ts";
import type { Action } from "#src/editor/session/actions.ts";
import type { SessionState } from "#src/editor/session/session.ts";
import { exitFocus, hasFocusView } from "#src/editor/shared/active-focus.ts";
import { comparisonSlice, presentationSlice, undimmedComparisonSlice } from "#src/editor/ui-store/canvas-slices.ts";
import { selectedJourneySlice } from "#src/editor/ui-store/pane-slices.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";
import { useRegisteredActions } from "#src/editor/ui-store/use-session.ts";
import type { CanvasTools } from "../canvas-context.ts";

export function useFocusActions(tools: CanvasTools): void {
  useRegisteredActions(useMemo(() => focusActions(tools), [tools]));
  useLayoutEffect(() => () => exitFocus(tools.session), [tools]);
}

function focusActions(tools: CanvasTools): readonly Action[] {
  const { session } = tools;
  const ui = uiStore(session);
  const start = (focus: Focus): void =>
    void import("./start-focus.ts").then(({ startFocus }) => startFocus(tools, focus));
  const selectedIds = ({ design, selectedNodes }: SessionState) =>
    [...selectedNodes].filter((id) => design.nodes.has(id));
  const journeyId = (): string => ui.get(selectedJourneySlice) ?? "";
  const requirePlainCanvas = (): string | null =>
    (ui.get(presentationSlice) ?? ui.get(comparisonSlice) ?? ui.get(undimmedComparisonSlice)) === null
      ? null
      : "Focus isn't available in a presentation or a comparison.";
  const common = { group: "view", shortcuts: ["Shift+3"], keywords: ["isolate", "neighbors", "show only"] } as const;
  return [
    {
      ...common,
      id: "focus-selection",
      name: "Focus on selection",
      disabledReason: (state) => (selectedIds(state).length === 0 ? "Select a component first." : requirePlainCanvas()),
      run: () => start({ nodeIds: selectedIds(session.store.getState()) }),
    },
    {
      ...common,
      id: "focus-journey",
      name: "Focus on journey",
      disabledReason: ({ design }) =>
        design.journeys.has(journeyId()) ? requirePlainCanvas() : "Select a journey first.",
      run: () => start({ journeyId: journeyId() }),
    },
    {
      id: "exit-focus",
      name: "Exit focus",
      group: "view",
      shortcuts: ["Escape"],
      disabledReason: () => (hasFocusView(session) ? null : "The whole design is already shown."),
      run: () => exitFocus(session),
    },
  ];
}
