import { hasTraffic } from "#src/analysis/compile/journey-rates.ts";
import type { Action } from "#src/editor/session/actions.ts";
import { metricsHiddenMessage, shouldShowMetrics } from "#src/editor/session/metrics-visibility.ts";
import type { Session } from "#src/editor/session/session.ts";
import { requestTraffic } from "#src/editor/shared/journeys/journey-actions.ts";
import { smallTouchScreenQuery } from "#src/editor/shared/pane-layout.ts";
import { closeQuestion } from "#src/editor/ui-store/open-question.ts";
import { useAction, useSession } from "#src/editor/ui-store/use-session.ts";

/** Toggles the canvas's metrics and the analysis pane together. If the design has no traffic, asks for a rate. */
export function analyzeAction(
  session: Session,
  isPaneShown: boolean,
  showPane: ((isShown: boolean) => void) | null,
): Action {
  // On a small touch screen, the pane covers the diagram, so only its tabs open it.
  const hasTabBar = (): boolean => matchMedia(smallTouchScreenQuery).matches;
  const isOn = (): boolean => shouldShowMetrics(session.getState()) && (isPaneShown || hasTabBar());
  return {
    id: "figures",
    name: "Analyze",
    group: "view",
    shortcuts: ["="],
    keywords: ["Show metrics", "figures", "show numbers", "hide numbers", "sketch", "load", "utilisation", "rate"],
    disabledReason: ({ redaction }) => (redaction === null ? null : metricsHiddenMessage),
    isOn,
    run() {
      if (!hasTraffic(session.getDesign())) return requestTraffic(session);
      const turnsOn = !isOn();
      if (!turnsOn) {
        // Their controls are about to disappear.
        closeQuestion(session);
        session.setLoad(1);
      }
      session.setMetricsVisibility(turnsOn ? "shown" : "hidden");
      showPane?.(turnsOn && !hasTabBar());
    },
  };
}

/** Returns the action of the Analyze switch. It toggles only the pane if there are no metrics, or an interview controls them. */
export function useAnalyzeActionId(): string {
  const isInterview = useAction("reveal") !== null;
  const hasMetrics = useSession(({ design, redaction }) => hasTraffic(design) && redaction === null);
  return hasMetrics && !isInterview ? "figures" : "toggle-pane";
}
