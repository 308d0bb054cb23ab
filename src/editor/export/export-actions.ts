import type { JourneySequence } from "#src/core/results/journey-sequence.ts";
import { type Action, requireContent } from "#src/editor/session/actions.ts";
import { metricsHiddenMessage } from "#src/editor/session/metrics-visibility.ts";
import type { Session } from "#src/editor/session/session.ts";
import { downloadDesignFile } from "#src/editor/shared/download-design-file.ts";
import { type ShareTabId, selectedJourneySlice, showShareDialog } from "#src/editor/ui-store/pane-slices.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";
import { copyDescription, copyForGitHub, copyPng, copySummary, copySvg, copyTables } from "./copy-exports.ts";
import { describeExportError, isExportCanceled } from "./describe-export-error.ts";
import { type Exporters, loadExporters } from "./load-exporters.ts";
import { requireReport } from "./require-report.ts";
import { waitForShownMetrics } from "./wait-for-analysis.ts";

/** Exports with the loaded modules, and returns a message for the user. */
type Write = (exporters: Exporters) => string | Promise<string>;

/** Returns the export, copy, and share actions. The exporters load on first use. */
export function exportActions(session: Session): readonly Action[] {
  async function showOutcome(pending: Promise<string>): Promise<void> {
    try {
      const message = await pending;
      if (message !== "") session.notify("info", message);
    } catch (error) {
      session.notify(isExportCanceled(error) ? "info" : "problem", describeExportError(error));
    }
  }

  /** The user can edit during the wait, so the exporter reads the design only afterward. */
  async function writeWhenAnalyzed(write: Write): Promise<string> {
    const [exporters] = await Promise.all([loadExporters(), waitForShownMetrics(session)]);
    return write(exporters);
  }

  const run = (write: Write): Promise<void> => showOutcome(writeWhenAnalyzed(write));

  const exportAction = (write: Write, action: Omit<Action, "group" | "run">): Action => ({
    ...action,
    group: "design",
    run: () => void run(write),
  });

  const copyAction = (copy: (session: Session) => Promise<string>, action: Omit<Action, "group" | "run">): Action => ({
    ...action,
    group: "design",
    run: () => void showOutcome(copy(session)),
  });

  const shareAction = (tab: ShareTabId, name: string, keywords: readonly string[]): Action => ({
    id: `share-${tab}`,
    name,
    group: "design",
    keywords,
    run: () => showShareDialog(session, tab),
  });

  const sequenceAction = (
    format: string,
    write: (exporters: Exporters, sequence: JourneySequence) => string | Promise<string>,
  ): Action => ({
    id: `export-sequence-${format.toLowerCase()}`,
    name: `Export sequence as ${format}`,
    group: "design",
    keywords: ["journey", "sequence diagram"],
    disabledReason: () => (uiStore(session).get(selectedJourneySlice) === null ? "Select a journey first." : null),
    run: () =>
      void run((exporters) => {
        const sequence = exporters.selectedSequence(session);
        return sequence === null ? exporters.invalidSequenceMessage : write(exporters, sequence);
      }),
  });

  return [
    { ...shareAction("picture", "Share", ["export", "send", "authors", "goals"]), id: "share-best" },
    shareAction("link", "Share link", ["address", "URL", "embed"]),
    shareAction("picture", "Export image", ["image theme", "background", "transparent", "legend", "selection only"]),
    shareAction("tools", "Export to another tool", [
      "mermaid",
      "draw.io",
      "excalidraw",
      "structurizr",
      "compose",
      "csv",
    ]),
    exportAction((exporters) => exporters.printReport(session), {
      id: "export-print",
      name: "Print or save as PDF",
      shortcuts: ["Ctrl+P"],
      keywords: ["export", "report", "paper"],
      disabledReason: requireReport,
    }),
    {
      id: "export-comparison",
      name: "Export comparison",
      group: "design",
      keywords: ["proposals", "options", "PDF"],
      disabledReason: (state) => {
        if (state.stored.proposals.size === 0) return "Create a proposal first.";
        return state.redaction === null ? null : metricsHiddenMessage;
      },
      // A comparison analyzes each design itself.
      run: () => void showOutcome(loadExporters().then((exporters) => exporters.printComparison(session))),
    },
    copyAction(copyDescription, {
      id: "export-copy-words",
      name: "Copy description",
      keywords: ["export", "clipboard", "prompt"],
      disabledReason: requireReport,
    }),
    copyAction(copyTables, {
      id: "export-copy-tables",
      name: "Copy visible tables",
      keywords: ["export", "clipboard", "spreadsheet"],
      disabledReason: requireReport,
    }),
    {
      id: "export-file",
      name: "Export design file",
      group: "design",
      shortcuts: ["Ctrl+Shift+S"],
      keywords: ["export", "save", "json", "backup"],
      run: () => void downloadDesignFile(session, session.getStored()),
    },
    exportAction((exporters) => exporters.downloadSvg(session), {
      id: "export-svg",
      name: "Export as SVG",
      shortcuts: ["Ctrl+Shift+E"],
      keywords: ["export", "image", "vector"],
      disabledReason: requireContent,
    }),
    exportAction((exporters) => exporters.downloadPng(session, 1), {
      id: "export-png",
      name: "Export as PNG",
      keywords: ["export", "image"],
      disabledReason: requireContent,
    }),
    exportAction((exporters) => exporters.downloadPng(session, 2), {
      id: "export-png-2",
      name: "Export as PNG (2×)",
      keywords: ["export", "image", "retina", "2x", "large"],
      disabledReason: requireContent,
    }),
    exportAction((exporters) => exporters.printDiagram(session), {
      id: "export-pdf",
      name: "Export diagram as PDF",
      keywords: ["print", "vector"],
      disabledReason: requireContent,
    }),
    exportAction((exporters) => exporters.printAllViews(session), {
      id: "export-views-pdf",
      name: "Export all views as PDF",
      disabledReason: ({ design }) => (design.views.size > 0 ? null : "Create a view first."),
    }),
    exportAction((exporters) => exporters.downloadHtmlReport(session), {
      id: "export-page",
      name: "Export report as HTML",
      keywords: ["export", "document", "page"],
      disabledReason: requireReport,
    }),
    exportAction((exporters) => exporters.downloadMarkdownReport(session), {
      id: "export-report",
      name: "Export report as Markdown",
      keywords: ["export", "document"],
      disabledReason: requireReport,
    }),
    copyAction(copySummary, {
      id: "export-copy-summary",
      name: "Copy summary as Markdown",
      keywords: ["export", "clipboard", "review", "mermaid", "verdict"],
      disabledReason: requireReport,
    }),
    copyAction(copyForGitHub, {
      id: "export-copy-github",
      name: "Copy for GitHub",
      keywords: ["export", "clipboard", "mermaid", "readme", "markdown", "gitlab"],
      disabledReason: requireContent,
    }),
    copyAction(copyPng, {
      id: "export-copy-png",
      name: "Copy as PNG",
      shortcuts: ["Shift+Alt+C"],
      keywords: ["export", "clipboard", "image"],
      disabledReason: requireContent,
    }),
    copyAction(copySvg, {
      id: "export-copy-svg",
      name: "Copy as SVG",
      keywords: ["export", "clipboard", "vector"],
      disabledReason: requireContent,
    }),
    sequenceAction("SVG", (exporters, sequence) =>
      exporters.downloadSvg(session, [exporters.openSubject(session, sequence)]),
    ),
    sequenceAction("PNG", (exporters, sequence) =>
      exporters.downloadPng(session, 2, [exporters.openSubject(session, sequence)]),
    ),
    sequenceAction("Mermaid", (exporters) => exporters.downloadMermaidSequence(session)),
  ];
}
