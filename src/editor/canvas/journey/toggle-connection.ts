import { asJourney } from "#src/analysis/editing/journeys/as-journey.ts";
import {
  applyConnectionEdit,
  type ConnectionToggle,
  planConnectionToggle,
} from "#src/analysis/editing/journeys/toggle-connection.ts";
import { connectionName, journeyName } from "#src/core/design/names.ts";
import type { Session } from "#src/editor/session/session.ts";
import { journeyHighlightSlice, routingOf } from "#src/editor/shared/journeys/journey-highlight.ts";
import { describeMovedJourneys } from "#src/editor/shared/journeys/moved-journeys.ts";
import { runOnRow } from "#src/editor/shared/journeys/selected-row.ts";
import { traceSlice } from "#src/editor/shared/journeys/trace-state.ts";
import { presentationSlice } from "#src/editor/ui-store/canvas-slices.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";

export interface JourneyToggle {
  readonly journeyName: string;
  readonly plan: ConnectionToggle;
}

/** Returns the effect of toggling a connection in the highlighted journey. Null if no journey can be edited now. */
export function findJourneyToggle(session: Session, edgeId: string): JourneyToggle | null {
  const ui = uiStore(session);
  const state = session.getState();
  const { design, saveState } = state;
  const journeyId = ui.get(journeyHighlightSlice)?.journeyId;
  const isLocked = saveState.state === "read-only" || ui.get(presentationSlice) !== null;
  if (journeyId === undefined || isLocked || ui.get(traceSlice) !== null) return null;
  const routing = routingOf(state, journeyId);
  if (routing === null) return null;
  return {
    journeyName: journeyName(design, journeyId),
    plan: planConnectionToggle(design, routing, journeyId, edgeId),
  };
}

/** Adds a connection to the highlighted journey or removes it, and offers to undo that. */
export function toggleConnection(session: Session, edgeId: string): void {
  const toggle = findJourneyToggle(session, edgeId);
  const design = session.getDesign();
  const edge = design.edges.get(edgeId);
  if (toggle === null || edge === undefined) return;
  const { plan, journeyName: journey } = toggle;
  if (plan.action === null) {
    session.notify("info", plan.reason);
    return;
  }
  const connection = connectionName(design, edge);
  const [label, message] =
    plan.action === "add"
      ? [`Add ${connection} to ${journey}`, `Added ${connection} to ${journey}.`]
      : [`Remove ${connection} from ${journey}`, `Removed ${connection} from ${journey}.`];
  const before = asJourney(design, plan.journeyId);
  if (!runOnRow(session, label, applyConnectionEdit, plan)) return;
  const moved = describeMovedJourneys(before.design, session.getDesign(), before.journeyId);
  session.notify("info", `${message} ${moved}`.trim(), { label: "Undo", run: session.undo });
}
