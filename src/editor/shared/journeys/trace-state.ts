import { journeyRatePerSecond } from "#src/analysis/compile/journey-rates.ts";
import type { TracedCall } from "#src/analysis/editing/journeys/trace-forks.ts";
import type { JourneySteps } from "#src/analysis/metrics/steps/journey-steps.ts";
import { splitByService } from "#src/analysis/paths/split-by-service.ts";
import type { Design } from "#src/core/design/document.ts";
import { journeyIdOf } from "#src/core/design/ids.ts";
import { maxBy } from "#src/core/util/collections.ts";
import { isEditable } from "#src/editor/session/actions.ts";
import type { Session } from "#src/editor/session/session.ts";
import { presentationSlice } from "#src/editor/ui-store/canvas-slices.ts";
import { selectedJourneySlice, selectedServiceRowSlice } from "#src/editor/ui-store/pane-slices.ts";
import { defineNullableSlice, defineSlice, type Slice, uiStore } from "#src/editor/ui-store/ui-store.ts";
import { selectJourney } from "./journey-actions.ts";
import { selectedRowOf } from "./selected-row.ts";
import { isSequenceOpenSlice, showDiagram } from "./sequence-view-state.ts";

export interface Trace {
  /** ID of a journey or row. */
  readonly journeyId: string;
  readonly sourceId: string;
  readonly calls: readonly TracedCall[];
  /** The earlier step that the user chose to make the next call. */
  readonly branchId: string | null;
}

/** The path that the user is tracing. Starting anything else that needs the canvas cancels it. */
export const traceSlice: Slice<Trace | null> = defineSlice<Trace | null>((session) => {
  const ui = uiStore(session);
  const check = (): void => {
    const trace = ui.get(traceSlice);
    if (trace === null) return;
    const { design, tool } = session.getState();
    const isSelected = selectedRowOf(session) === trace.journeyId && design.journeys.has(journeyIdOf(trace.journeyId));
    const isCovered = ui.get(isSequenceOpenSlice) || ui.get(presentationSlice) !== null;
    if (!isSelected || isCovered || !isEditable(session) || (tool !== "select" && tool !== "pan")) stopTracing(session);
  };
  session.store.subscribe(check);
  for (const slice of [selectedJourneySlice, selectedServiceRowSlice, isSequenceOpenSlice, presentationSlice])
    ui.subscribe<unknown>(slice, check);
  return null;
});

/** The route that the trace would give, for the canvas to highlight. */
export const tracePreviewSlice: Slice<JourneySteps | null> = defineNullableSlice<JourneySteps>();

/** Starts to trace the route of a journey or row. The default is the selected one, or else the busiest. */
export function startTracing(session: Session, id?: string): void {
  const design = session.getDesign();
  const sourceOf = (each: string): string | undefined => design.journeys.get(journeyIdOf(each))?.source;
  const journeyId = [id ?? selectedRowOf(session) ?? "", busiestRowOf(design)].find(sourceOf);
  const sourceId = sourceOf(journeyId ?? "");
  if (journeyId === undefined || sourceId === undefined || !isEditable(session)) return;
  showDiagram(session);
  session.setTool("select");
  session.select([], []);
  selectJourney(session, journeyId);
  uiStore(session).set(traceSlice, { journeyId, sourceId, calls: [], branchId: null });
}

export function stopTracing(session: Session): void {
  uiStore(session).set(traceSlice, null);
}

function busiestRowOf(design: Design): string {
  const split = splitByService(design);
  return maxBy([...split.journeys.values()], (journey) => journeyRatePerSecond(split, journey))?.id ?? "";
}
