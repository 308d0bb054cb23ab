import { metricsHiddenMessage } from "#src/editor/session/metrics-visibility.ts";
import type { SessionState } from "#src/editor/session/session.ts";

export const invalidDesignMessage = "The design has an error. Fix it to export its metrics.";

/** Returns why no report can be exported, or null. A running analysis is no reason, because exports wait for it. */
export function requireReport({ redaction, analysisProblems }: SessionState): string | null {
  if (redaction !== null) return metricsHiddenMessage;
  return analysisProblems.length > 0 ? invalidDesignMessage : null;
}
