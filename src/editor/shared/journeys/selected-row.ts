import { journeyIdAfter, onRow } from "#src/analysis/editing/rates/row-to-journey.ts";
import { splitByService } from "#src/analysis/paths/split-by-service.ts";
import type { Command, Design } from "#src/core/design/document.ts";
import { journeyIdOf } from "#src/core/design/ids.ts";
import type { Session } from "#src/editor/session/session.ts";
import { selectedJourneySlice, selectedServiceRowSlice } from "#src/editor/ui-store/pane-slices.ts";
import { uiStore, useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { selectJourney } from "./journey-actions.ts";

function rowOrJourney(design: Design, journeyId: string | null, rowId: string | null): string | null {
  const isCurrent = rowId !== null && journeyIdOf(rowId) === journeyId && splitByService(design).journeys.has(rowId);
  return isCurrent ? rowId : journeyId;
}

/** Returns the ID of the selected row of the journey table, or else of the selected journey. */
export function selectedRowOf(session: Session): string | null {
  const ui = uiStore(session);
  return rowOrJourney(session.getDesign(), ui.get(selectedJourneySlice), ui.get(selectedServiceRowSlice));
}

export function useSelectedRow(): string | null {
  const journeyId = useUi(selectedJourneySlice);
  const rowId = useUi(selectedServiceRowSlice);
  return useSession(({ design }) => rowOrJourney(design, journeyId, rowId));
}

/** Runs a command on a journey. A row first becomes a journey in the same undo step, and stays selected. */
export function runOnRow<Args extends { readonly journeyId: string }>(
  session: Session,
  label: string,
  command: Command<Args>,
  args: Args,
): boolean {
  const id = journeyIdAfter(session.getDesign(), args.journeyId);
  const isDone = session.runOrNotify(label, onRow(command), args);
  if (isDone && id !== args.journeyId) selectJourney(session, id);
  return isDone;
}
