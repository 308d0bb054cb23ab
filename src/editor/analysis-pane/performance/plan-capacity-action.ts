import { type Action, requireAnalysis } from "#src/editor/session/actions.ts";
import type { Session } from "#src/editor/session/session.ts";
import { isPlannerOpenSlice } from "#src/editor/ui-store/pane-slices.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";

export function planCapacityAction(session: Session): Action {
  return {
    id: "plan-capacity",
    name: "Plan capacity",
    group: "panes",
    shortcuts: [],
    disabledReason: (state) =>
      requireAnalysis(state) ??
      (state.report?.nodes.some((node) => node.capacityPerSecond !== null)
        ? null
        : "No components handle requests yet."),
    run: () => {
      session.showPage("utilization");
      uiStore(session).set(isPlannerOpenSlice, true);
    },
  };
}
