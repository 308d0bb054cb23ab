import { hasTraffic } from "#src/analysis/compile/journey-rates.ts";
import type { Design } from "#src/core/design/document.ts";
import type { SessionState } from "./session.ts";

/** The user's choice to show or hide metrics on a design's canvas. "auto" means that the user hasn't chosen. */
export type MetricsVisibility = "auto" | "shown" | "hidden";

/** Returns true if the canvas shows metrics, or false if it shows only icons and names. */
export function shouldShowMetrics(state: {
  readonly metricsVisibility: MetricsVisibility;
  readonly design: Design;
  readonly redaction?: readonly string[] | null;
}): boolean {
  return !state.redaction && state.metricsVisibility !== "hidden" && hasTraffic(state.design);
}

export const metricsHiddenMessage = "Metrics are hidden during practice. Press Shift+R to show them.";

/** Returns a state update that removes all metrics except those of the listed nodes, so that no view can leak them. */
export function redactMetrics(
  visibleNodeIds: readonly string[],
  nodeMetrics: SessionState["nodeMetrics"],
): Partial<SessionState> {
  return {
    headline: null,
    firstLimit: null,
    report: null,
    curve: null,
    explainedMetric: null,
    pendingRiskChecks: 0,
    nodeMetrics: new Map(
      [...nodeMetrics]
        .filter(([id]) => visibleNodeIds.includes(id))
        // The candidate estimates the auto-sized counts, so they stay hidden even where other metrics show.
        .map(([id, metrics]) => [id, metrics.autoSized ? { ...metrics, instances: null } : metrics]),
    ),
  };
}
