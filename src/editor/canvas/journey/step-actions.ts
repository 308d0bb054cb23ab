import { catalog } from "#library/catalog.ts";
import { hasStepNumbers, showsSteps } from "#src/analysis/appearance/drawn-steps.ts";
import { numberedSteps } from "#src/analysis/appearance/numbered-steps.ts";
import { clearSteps, copySteps } from "#src/analysis/editing/journeys/number-steps.ts";
import type { Design } from "#src/core/design/document.ts";
import { journeyIdOf } from "#src/core/design/ids.ts";
import { kindOfNode } from "#src/core/design/queries.ts";
import { definedFields } from "#src/core/util/collections.ts";
import { type Action, requireEditable } from "#src/editor/session/actions.ts";
import type { Session, SessionState } from "#src/editor/session/session.ts";
import { showTable } from "#src/editor/shared/data-model/show-table.ts";
import { findClient } from "#src/editor/shared/journeys/journey-actions.ts";
import { numberingSlice, startNumbering, stopNumbering } from "#src/editor/shared/journeys/numbering-state.ts";
import { selectedRowOf } from "#src/editor/shared/journeys/selected-row.ts";
import { presentationSlice } from "#src/editor/ui-store/canvas-slices.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";

/** Returns the selected component if requests start there, or any client if no component is selected. */
function sourceOf({ design, selectedNodes }: SessionState): string | null {
  const [id] = selectedNodes;
  if (id === undefined) return [...design.journeys.values()][0]?.source ?? findClient(design);
  return kindOfNode(design, catalog, id)?.role === "source" ? id : null;
}

function requireNumbers(state: SessionState): string | null {
  return requireEditable(state) ?? (hasStepNumbers(state.design, catalog) ? null : "Number the steps first.");
}

/** Returns the journey whose steps are the numbers on the diagram. */
export function findShownJourney(design: Design): string | undefined {
  return [...design.journeys.keys()].find((id) => showsSteps(design, catalog, numberedSteps(design, catalog, id)));
}

export function stepActions(session: Session): readonly Action[] {
  const ui = uiStore(session);
  const selectedJourney = (): string | undefined => {
    const id = selectedRowOf(session) ?? "";
    return session.getDesign().journeys.has(journeyIdOf(id)) ? id : undefined;
  };
  const isNumbering = (): boolean => ui.get(numberingSlice) !== null;
  return [
    {
      id: "number-steps",
      name: "Number steps",
      group: "edit",
      keywords: ["sequence", "flow", "reorder", "skip"],
      disabledReason: (state) => {
        if (ui.get(presentationSlice) !== null) return "End the presentation first.";
        return requireEditable(state) ?? (state.design.edges.size === 0 ? "Add a connection first." : null);
      },
      isOn: isNumbering,
      run: () => (isNumbering() ? stopNumbering(session) : startNumbering(session)),
    },
    {
      id: "copy-step-numbers",
      name: "Copy step numbers from journey",
      group: "edit",
      keywords: ["automatic", "sequence", "flow"],
      disabledReason: (state) =>
        requireEditable(state) ?? (selectedJourney() || sourceOf(state) ? null : "Select a client or a journey first."),
      run: () => {
        const journeyId = selectedJourney();
        const from = journeyId === undefined ? { source: sourceOf(session.getState()) ?? "" } : { journeyId };
        session.runOrNotify("Copy step numbers", copySteps, from);
      },
    },
    {
      id: "clear-step-numbers",
      name: "Clear step numbers",
      group: "edit",
      keywords: ["hide", "remove"],
      disabledReason: requireNumbers,
      run: () => void session.runOrNotify("Clear step numbers", clearSteps, null),
    },
    {
      id: "add-step-legend",
      name: "Add step legend",
      group: "edit",
      keywords: ["journey", "numbers", "key"],
      disabledReason: requireNumbers,
      run: () =>
        showTable(session, { shows: "steps", ...definedFields({ of: findShownJourney(session.getDesign()) }) }),
    },
  ];
}
