import type { JourneySequence } from "#src/core/results/journey-sequence.ts";
import type { Session } from "#src/editor/session/session.ts";
import { type ClipboardType, writeClipboard } from "#src/editor/shared/write-clipboard.ts";
import type { ClipboardExport, ExportMessage, ImageSubject } from "./export-files.ts";
import { type Exporters, loadExporters } from "./load-exporters.ts";

type Prepare = (exporters: Exporters) => ClipboardExport | Promise<ClipboardExport>;

/** Starts the write before the exporters load, because loading them outlasts the click. */
async function copy(types: readonly ClipboardType[], prepare: Prepare): Promise<ExportMessage> {
  const prepared = loadExporters().then(prepare);
  const pendingData = prepared.then(({ data }) => data);
  await writeClipboard(types, pendingData);
  return (await prepared).message;
}

export function copyDescription(session: Session): Promise<ExportMessage> {
  return copy(["text/plain"], (exporters) => exporters.prepareDescription(session.getState()));
}

export function copyForGitHub(session: Session, sequence?: JourneySequence | null): Promise<ExportMessage> {
  return copy(["text/plain"], (exporters) => exporters.prepareMermaid(session, sequence));
}

export function copyTables(): Promise<ExportMessage> {
  return copy(["text/plain", "text/html"], (exporters) => exporters.prepareTables());
}

export function copySummary(session: Session): Promise<ExportMessage> {
  return copy(["text/plain", "text/html"], (exporters) => exporters.prepareSummary(session));
}

export function copyPng(session: Session, subject?: ImageSubject): Promise<ExportMessage> {
  return copy(["image/png"], (exporters) => exporters.preparePng(session, subject));
}

export function copySvg(session: Session): Promise<ExportMessage> {
  return copy(["text/plain"], (exporters) => exporters.prepareSvg(session));
}
