import type { Session } from "#src/editor/session/session.ts";
import { type ClipboardType, writeClipboard } from "#src/editor/shared/write-clipboard.ts";
import type { ClipboardExport, ExportMessage, ImageSubject } from "./export-files.ts";
import { type Exporters, loadExporters } from "./load-exporters.ts";
import { waitForAnalysis, waitForShownMetrics } from "./wait-for-analysis.ts";

type Prepare = (exporters: Exporters) => ClipboardExport | Promise<ClipboardExport>;

/** Starts the write before the analysis ends and the exporters load, because both outlast the click. */
async function copy(
  analyzed: Promise<void>,
  types: readonly ClipboardType[],
  prepare: Prepare,
): Promise<ExportMessage> {
  const prepared = Promise.all([loadExporters(), analyzed]).then(([exporters]) => prepare(exporters));
  const pendingData = prepared.then(({ data }) => data);
  await writeClipboard(types, pendingData);
  return (await prepared).message;
}

export function copyDescription(session: Session): Promise<ExportMessage> {
  return copy(waitForAnalysis(session), ["text/plain"], (exporters) =>
    exporters.prepareDescription(session.getState()),
  );
}

/** @param isSequence copies the selected journey's sequence, even if the editor shows the diagram */
export function copyForGitHub(session: Session, isSequence = false): Promise<ExportMessage> {
  return copy(waitForShownMetrics(session), ["text/plain"], (exporters) =>
    exporters.prepareMermaid(session, isSequence ? exporters.selectedSequence(session) : undefined),
  );
}

export function copyTables(session: Session): Promise<ExportMessage> {
  // The tables are read from the page, which renders after the analysis ends.
  const rendered = waitForAnalysis(session).then(() => new Promise<void>((resolve) => setTimeout(resolve)));
  return copy(rendered, ["text/plain", "text/html"], (exporters) => exporters.prepareTables());
}

export function copySummary(session: Session): Promise<ExportMessage> {
  return copy(waitForAnalysis(session), ["text/plain", "text/html"], (exporters) => exporters.prepareSummary(session));
}

export function copyPng(session: Session, subject?: ImageSubject): Promise<ExportMessage> {
  return copy(waitForShownMetrics(session), ["image/png"], (exporters) => exporters.preparePng(session, subject));
}

export function copySvg(session: Session): Promise<ExportMessage> {
  return copy(waitForShownMetrics(session), ["text/plain"], (exporters) => exporters.prepareSvg(session));
}
