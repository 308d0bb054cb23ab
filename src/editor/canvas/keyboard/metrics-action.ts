import { hasTraffic } from "#src/core/compile/journey-rates.ts";
import type { Action } from "#src/editor/session/actions.ts";
import { metricsHiddenMessage, shouldShowMetrics } from "#src/editor/session/metrics-visibility.ts";
import { requestTraffic } from "#src/editor/shared/journeys/journey-actions.ts";
import type { CanvasTools } from "../canvas-context.ts";

/** Toggles the metrics on the canvas. If the design has no traffic yet, asks for a client or its request rate. */
export function metricsAction({ session }: CanvasTools): Action {
  const state = session.store.getState;
  return {
    id: "figures",
    name: "Show metrics",
    group: "view",
    shortcuts: ["="],
    keywords: ["figures", "show numbers", "hide numbers", "sketch", "load", "utilisation", "rate"],
    disabledReason: ({ redaction }) => (redaction === null ? null : metricsHiddenMessage),
    isOn: () => shouldShowMetrics(state()),
    run() {
      if (hasTraffic(state().design)) session.setMetricsVisibility(shouldShowMetrics(state()) ? "hidden" : "shown");
      else requestTraffic(session);
    },
  };
}
