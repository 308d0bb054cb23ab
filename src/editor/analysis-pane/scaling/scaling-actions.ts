import { type Action, requireAnalysis } from "#src/editor/session/actions.ts";
import { metricsHiddenMessage } from "#src/editor/session/metrics-visibility.ts";
import type { Session } from "#src/editor/session/session.ts";
import { changePlanSettings, scalingBlockerSlice } from "#src/editor/ui-store/scaling-slices.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";

/** Opens the plan that sizes today's architecture for the load on the slider. */
export function showCapacityPlan(session: Session): void {
  changePlanSettings(session, { mode: "instances", instancesLoad: session.store.getState().load });
  session.showPage("scaling");
}

export function scalingActions(session: Session): readonly Action[] {
  return [
    {
      id: "plan-scaling",
      name: "Plan scaling",
      group: "panes",
      shortcuts: [],
      disabledReason: ({ redaction }) =>
        redaction === null ? uiStore(session).get(scalingBlockerSlice) : metricsHiddenMessage,
      run: () => {
        changePlanSettings(session, { mode: "steps" });
        session.showPage("scaling");
      },
    },
    {
      id: "plan-capacity",
      name: "Plan capacity",
      group: "panes",
      shortcuts: [],
      disabledReason: (state) =>
        requireAnalysis(state) ??
        (state.report?.nodes.some((node) => node.capacityPerSecond !== null)
          ? null
          : "No components handle requests yet."),
      run: () => showCapacityPlan(session),
    },
  ];
}
