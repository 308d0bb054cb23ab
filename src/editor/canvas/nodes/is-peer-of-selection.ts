import { catalog } from "#library/catalog.ts";
import { findSets } from "#src/analysis/sets/find-sets.ts";
import { shouldShowMetrics } from "#src/editor/session/metrics-visibility.ts";
import type { SessionState } from "#src/editor/session/session.ts";

type State = Pick<SessionState, "design" | "selectedNodes" | "metricsVisibility" | "redaction">;

/** Whether a component is in the set of the one selected component. A set is a guess, so it needs the analysis. */
export function isPeerOfSelection(state: State, id: string): boolean {
  const { design, selectedNodes } = state;
  if (selectedNodes.size !== 1 || selectedNodes.has(id) || !shouldShowMetrics(state)) return false;
  const set = findSets(design, catalog).get(id);
  return set?.members.some((member) => selectedNodes.has(member)) === true;
}
