import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { canvasItemCount } from "#src/core/design/queries.ts";
import { withStoredProducts } from "#src/core/inference/current-products.ts";
import type { JourneySequence } from "#src/core/results/journey-sequence.ts";
import { type Action, requireAnalysis } from "#src/editor/session/actions.ts";
import type { Session, SessionState } from "#src/editor/session/session.ts";
import { download, fileName } from "#src/editor/shared/download.ts";
import { type ShareTabId, selectedJourneySlice, showShareDialog } from "#src/editor/ui-store/pane-slices.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";
import { describeExportError } from "./describe-export-error.ts";

type Exporters = typeof import("./export-files.ts") &
  typeof import("./export-report.ts") &
  typeof import("./export-sequence.ts");

/** Returns the export, copy, and share actions. The exporters load on first use. */
export function exportActions(session: Session): readonly Action[] {
  const requireContent = ({ design }: SessionState) => (canvasItemCount(design) === 0 ? "The design is empty." : null);

  async function run(write: (exporters: Exporters, state: SessionState) => string | Promise<string>): Promise<void> {
    try {
      const exporters = {
        ...(await import("./export-files.ts")),
        ...(await import("./export-report.ts")),
        ...(await import("./export-sequence.ts")),
      };
      const message = await write(exporters, session.store.getState());
      if (message !== "") session.notify("info", message);
    } catch (error) {
      session.notify("problem", describeExportError(error));
    }
  }

  const shareAction = (tab: ShareTabId | "best", name: string, keywords: readonly string[]): Action => ({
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
        return sequence === null
          ? "The design has an error. Fix it to export the sequence."
          : write(exporters, sequence);
      }),
  });

  return [
    shareAction("best", "Share", ["export", "send", "authors", "goals"]),
    shareAction("link", "Share link", ["address", "URL", "embed"]),
    shareAction("picture", "Image export options", [
      "image theme",
      "background",
      "transparent",
      "legend",
      "selection only",
    ]),
    shareAction("tools", "Export to another tool", [
      "mermaid",
      "draw.io",
      "excalidraw",
      "structurizr",
      "compose",
      "csv",
    ]),
    {
      id: "export-print",
      name: "Print or save as PDF",
      group: "design",
      shortcuts: ["Ctrl+P"],
      keywords: ["export", "report", "paper"],
      // Printing waits for the rest of the analysis, so it's available as soon as the tiles are.
      disabledReason: (state) => (state.headline !== null && state.redaction === null ? null : requireAnalysis(state)),
      run: () => void run((exporters) => exporters.printReport(session)),
    },
    {
      id: "export-copy-words",
      name: "Copy description",
      group: "design",
      keywords: ["export", "clipboard", "prompt"],
      disabledReason: requireAnalysis,
      run: () => void run((exporters, state) => exporters.copyDescription(state)),
    },
    {
      id: "export-copy-tables",
      name: "Copy visible tables",
      group: "design",
      keywords: ["export", "clipboard", "spreadsheet"],
      disabledReason: requireAnalysis,
      run: () => void run((exporters) => exporters.copyTables()),
    },
    {
      id: "export-file",
      name: "Export design file",
      group: "design",
      shortcuts: ["Ctrl+Shift+S"],
      keywords: ["export", "save", "json", "backup"],
      run: () => {
        const design = session.getDesign();
        download(fileName(design.name, "plimsoll.json"), printDesignFile(withStoredProducts(design)));
      },
    },
    {
      id: "export-svg",
      name: "Export as SVG",
      group: "design",
      shortcuts: ["Ctrl+Shift+E"],
      keywords: ["export", "image", "vector"],
      disabledReason: requireContent,
      run: () => void run((exporters) => exporters.downloadSvg(session)),
    },
    {
      id: "export-png",
      name: "Export as PNG",
      group: "design",
      keywords: ["export", "image"],
      disabledReason: requireContent,
      run: () => void run((exporters) => exporters.downloadPng(session, 1)),
    },
    {
      id: "export-png-2",
      name: "Export as PNG (2×)",
      group: "design",
      keywords: ["export", "image", "retina", "2x", "large"],
      disabledReason: requireContent,
      run: () => void run((exporters) => exporters.downloadPng(session, 2)),
    },
    {
      id: "export-pdf",
      name: "Export diagram as PDF",
      group: "design",
      keywords: ["print", "vector"],
      disabledReason: requireContent,
      run: () => void run((exporters) => exporters.printDiagram(session)),
    },
    {
      id: "export-views-pdf",
      name: "Export all views as PDF",
      group: "design",
      disabledReason: ({ design }) => (design.views.size > 0 ? null : "Create a view first."),
      run: () => void run((exporters) => exporters.printAllViews(session)),
    },
    {
      id: "export-page",
      name: "Export report as HTML",
      group: "design",
      keywords: ["export", "document", "page"],
      disabledReason: requireAnalysis,
      run: () => void run((exporters) => exporters.downloadHtmlReport(session)),
    },
    {
      id: "export-report",
      name: "Export report as Markdown",
      group: "design",
      keywords: ["export", "document"],
      disabledReason: requireAnalysis,
      run: () => void run((exporters) => exporters.downloadMarkdownReport(session)),
    },
    {
      id: "export-copy-summary",
      name: "Copy summary as Markdown",
      group: "design",
      keywords: ["export", "clipboard", "review", "mermaid", "verdict"],
      disabledReason: requireAnalysis,
      run: () => void run((exporters) => exporters.copySummary(session)),
    },
    {
      id: "export-copy-github",
      name: "Copy for GitHub",
      group: "design",
      keywords: ["export", "clipboard", "mermaid", "readme", "markdown", "gitlab"],
      disabledReason: requireContent,
      run: () => void run((exporters) => exporters.copyForGitHub(session)),
    },
    {
      id: "export-copy-png",
      name: "Copy as PNG",
      group: "design",
      shortcuts: ["Shift+Alt+C"],
      keywords: ["export", "clipboard", "image"],
      disabledReason: requireContent,
      run: () => void run((exporters) => exporters.copyPng(session)),
    },
    {
      id: "export-copy-svg",
      name: "Copy as SVG",
      group: "design",
      keywords: ["export", "clipboard", "vector"],
      disabledReason: requireContent,
      run: () => void run((exporters) => exporters.copySvg(session)),
    },
    sequenceAction("SVG", (exporters, sequence) =>
      exporters.downloadSvg(session, [exporters.openSubject(session, sequence)]),
    ),
    sequenceAction("PNG", (exporters, sequence) =>
      exporters.downloadPng(session, 2, [exporters.openSubject(session, sequence)]),
    ),
    sequenceAction("Mermaid", (exporters, sequence) => exporters.downloadMermaidSequence(session, sequence)),
  ];
}
