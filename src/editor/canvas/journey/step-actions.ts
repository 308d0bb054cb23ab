import { catalog } from "#library/catalog.ts";
import { numberedJourneyOf, numberedSteps } from "#src/core/appearance/numbered-steps.ts";
import type { Command } from "#src/core/design/document.ts";
import { journeyIdOf } from "#src/core/design/ids.ts";
import { kindOfNode } from "#src/core/design/queries.ts";
import { numberJourney, numberStepsFrom } from "#src/core/editing/journeys/number-steps.ts";
import { required } from "#src/core/util/required.ts";
import { type Action, requireEditable } from "#src/editor/session/actions.ts";
import type { Session, SessionState } from "#src/editor/session/session.ts";
import { showTable } from "#src/editor/shared/data-model/show-table.ts";
import { findClient } from "#src/editor/shared/journeys/journey-actions.ts";
import { runOnRow, selectedRowOf } from "#src/editor/shared/journeys/selected-row.ts";

/** Returns the selected component if requests start there, or any client if no component is selected. */
function sourceOf({ design, selectedNodes }: SessionState): string | null {
  const [id] = selectedNodes;
  if (id === undefined) return [...design.journeys.values()][0]?.source ?? findClient(design);
  return kindOfNode(design, catalog, id)?.role === "source" ? id : null;
}

const numberRow: Command<{ readonly journeyId: string }> = (design, { journeyId }) => numberJourney(design, journeyId);

export function stepActions(session: Session): readonly Action[] {
  const { getState } = session.store;
  const selectedJourney = (): string | undefined => {
    const id = selectedRowOf(session) ?? "";
    return getState().design.journeys.has(journeyIdOf(id)) ? id : undefined;
  };
  const isOn = (): boolean => {
    const numbered = numberedJourneyOf(getState().design);
    return numbered !== undefined && numbered.id === (selectedJourney() ?? numbered.id);
  };
  return [
    {
      id: "number-steps",
      name: "Number steps",
      group: "edit",
      keywords: ["journey", "sequence", "flow"],
      disabledReason: (state) =>
        requireEditable(state) ?? (selectedJourney() || sourceOf(state) ? null : "Select a client or a journey first."),
      isOn,
      run: () => {
        const journeyId = selectedJourney();
        if (isOn()) session.runOrNotify("Hide step numbers", numberJourney, undefined);
        else if (journeyId) runOnRow(session, "Number steps", numberRow, { journeyId });
        else
          session.runOrNotify("Number steps", numberStepsFrom, {
            source: sourceOf(getState()) ?? "",
            edges: getState().selectedEdges,
          });
        const { design } = getState();
        const journey = numberedJourneyOf(design);
        if (journey && numberedSteps(design, catalog, journey.id).length === 0)
          session.notify("info", "The journey has no steps yet. Connect its client, and fix any errors in the design.");
      },
    },
    {
      id: "add-step-legend",
      name: "Add step legend",
      group: "edit",
      keywords: ["journey", "numbers", "key"],
      disabledReason: (state) =>
        requireEditable(state) ?? (numberedJourneyOf(state.design) ? null : "Turn on Number steps first."),
      run: () =>
        showTable(session, { shows: "steps", of: required(numberedJourneyOf(getState().design), "a journey").id }),
    },
  ];
}
