import { catalog } from "#library/catalog.ts";
import { traceSequence } from "#src/analysis/compile/trace-routing.ts";
import { designWithRow } from "#src/analysis/paths/split-by-service.ts";
import type { Design } from "#src/core/design/document.ts";
import { journeyLabel, recordName } from "#src/core/design/names.ts";
import { findRow } from "#src/core/results/journey-rows.ts";
import type { JourneySequence } from "#src/core/results/journey-sequence.ts";
import { joinNonEmpty } from "#src/core/util/collections.ts";
import { shouldShowMetrics } from "#src/editor/session/metrics-visibility.ts";
import type { Session } from "#src/editor/session/session.ts";
import { download, fileName } from "#src/editor/shared/download.ts";
import { selectedRowOf } from "#src/editor/shared/journeys/selected-row.ts";
import { isSequenceOpenSlice } from "#src/editor/shared/journeys/sequence-view-state.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";
import { writeMermaidSequence } from "#src/io/formats/mermaid/write-mermaid-sequence.ts";
import { shownDesignName } from "./shown-design-name.ts";
import { waitForShownMetrics } from "./wait-for-analysis.ts";

/** Returns the selected journey's sequence, without latencies if they're hidden or outdated. */
export function selectedSequence(session: Session): JourneySequence | null {
  const journeyId = selectedRowOf(session);
  if (journeyId === null) return null;
  const state = session.getState();
  const report = shouldShowMetrics(state) && state.reportRevision === state.modelRevision ? state.report : null;
  const solved = findRow(report?.journeys, journeyId)?.flow?.sequence;
  return solved ?? traceSequence(designWithRow(state.design, journeyId), catalog, journeyId);
}

/** Returns null while the editor shows the diagram. */
export function openSequence(session: Session): JourneySequence | null {
  return uiStore(session).get(isSequenceOpenSlice) ? selectedSequence(session) : null;
}

export function exportFileName(
  diagram: Design,
  sequence: JourneySequence | null | undefined,
  extension: string,
  proposalName?: string,
): string {
  const subject = sequence ? journeyLabel(diagram, sequence.journey) : diagram.shown && recordName(diagram.shown.view);
  return fileName(joinNonEmpty([diagram.name, proposalName, subject], " "), extension);
}

export const invalidSequenceMessage = "The design has an error. Fix it to export the sequence.";

export async function downloadMermaidSequence(session: Session): Promise<string> {
  await waitForShownMetrics(session);
  const sequence = selectedSequence(session);
  if (sequence === null) return invalidSequenceMessage;
  const text = writeMermaidSequence(session.getDesign(), sequence);
  const diagram = session.getDesign();
  const design = { ...diagram, name: shownDesignName(session.getStored(), { diagram, sequence }) };
  download(exportFileName(design, sequence, "mmd"), text, "application/octet-stream");
  return "";
}
