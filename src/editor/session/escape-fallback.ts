import { type Action, sessionActions } from "./actions.ts";
import type { Session } from "./session.ts";

/** Returns the session's actions. Escape runs the fallback if there is no selection, explanation, or tool to clear. */
export function actionsWithEscapeFallback(session: Session, fallback: () => void): readonly Action[] {
  function hasNothingToClear(): boolean {
    const { selectedNodes, selectedEdges, explainedMetric, tool } = session.getState();
    return selectedNodes.size + selectedEdges.size === 0 && explainedMetric === null && tool === "select";
  }
  return sessionActions(session).map((action) =>
    action.id === "select-none" ? { ...action, run: () => (hasNothingToClear() ? fallback() : action.run()) } : action,
  );
}
