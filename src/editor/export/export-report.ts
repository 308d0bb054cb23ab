import { catalog } from "#library/catalog.ts";
import { measuredTargetsOf } from "#src/analysis/calibration/targets.ts";
import { applyProposal } from "#src/analysis/proposals/apply-proposal.ts";
import { withDesignName } from "#src/core/design/names.ts";
import { formatLocalDate } from "#src/core/util/format-local-date.ts";
import { joinWithAnd } from "#src/core/util/intl-text.ts";
import type { Session } from "#src/editor/session/session.ts";
import { waitForState } from "#src/editor/session/wait-for-state.ts";
import { calibrationPortSlice } from "#src/editor/shared/calibration-port.ts";
import { loadLogos, shownLogos } from "#src/editor/shared/components/use-logo.ts";
import { download, fileName } from "#src/editor/shared/download.ts";
import { showPrintPage } from "#src/editor/shared/print-preview.ts";
import { embeddedDesignFile, embeddingNoticeOf, sharedDesign } from "#src/editor/shared/shared-design.ts";
import { withExportProgress } from "#src/editor/ui-store/export-wait.ts";
import { preferences } from "#src/editor/ui-store/preferences.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";
import { buildReport, buildSummary } from "#src/io/report/build-report.ts";
import type { ReportDocument } from "#src/io/report/document.ts";
import { buildProposalReport } from "#src/io/report/sections/proposals.ts";
import { writeFragment, writeHtml } from "#src/io/report/write-html.ts";
import { writeMarkdown } from "#src/io/report/write-markdown.ts";
import { compareForReport } from "./compare-for-report.ts";
import type { ClipboardExport, ExportMessage } from "./export-files.ts";
import { listUnfinishedAnalyses, sharedReportContext, startTopActions, waitForReport } from "./report-context.ts";
import { invalidDesignMessage } from "./require-report.ts";
import { waitForAnalysis } from "./wait-for-analysis.ts";

/** Maximum wait for a download's results. Any longer, and the download would appear to have failed. */
const maxDownloadWaitMs = 12_000;

export const downloadMarkdownReport = (session: Session): Promise<ExportMessage> =>
  downloadReport(session, "md", "text/markdown", writeMarkdown);

export async function downloadHtmlReport(session: Session): Promise<ExportMessage> {
  const write = (document: ReportDocument): Promise<string> => writeHtml(document, preferences.getState().report.paper);
  return (await downloadReport(session, "html", "text/html", write)) || embeddingNoticeOf(session);
}

async function downloadReport(
  session: Session,
  extension: string,
  type: string,
  write: (document: ReportDocument) => string | Promise<string>,
): Promise<ExportMessage> {
  const { isFull } = preferences.getState().report;
  await waitForAnalysis(session);
  const finished = buildFinishedReport(session, isFull, maxDownloadWaitMs);
  const { document, pending } = await withExportProgress(session, finished);
  if (document === null) return invalidDesignMessage;
  download(fileName(document.title, extension), await write(document), type);
  return pending.length === 0
    ? ""
    : `The report omits results that didn't finish: ${joinWithAnd(pending)}. Export it again to include them.`;
}

/** Returns page one of the report, with the diagram as a flowchart. */
export async function prepareSummary(session: Session): Promise<ClipboardExport> {
  const initial = sharedReportContext(session, false);
  if (initial === null) return { data: null, message: invalidDesignMessage };
  startTopActions(session);
  const hasTopActions = waitForState(session, ({ backing }) => backing.progress === null);
  await withExportProgress(session, hasTopActions);
  await waitForAnalysis(session);
  const summary = buildSummary(sharedReportContext(session, false) ?? initial);
  return {
    data: { "text/plain": writeMarkdown(summary), "text/html": writeFragment(summary.blocks) },
    message: "Copied the summary as Markdown.",
  };
}

/** Shows the report after the main analysis, and prints it after the slower ones. */
export async function printReport(session: Session): Promise<ExportMessage> {
  const { isFull } = preferences.getState().report;
  await loadLogos(session.getDesign());
  await waitForAnalysis(session);
  const context = sharedReportContext(session, isFull);
  if (context === null) return invalidDesignMessage;
  const first = buildReport(context, { isFull });
  const finished = buildFinishedReport(session, isFull).then(
    ({ document }) => document ?? first,
    () => first,
  );
  showPrintPage(first, finished, () => void printReport(session));
  return "";
}

/** Prints the comparison of all proposals without the rest of the report. */
export async function printComparison(session: Session): Promise<ExportMessage> {
  const stored = session.getStored();
  const comparing = compareForReport(session, stored);
  const proposed = [...stored.proposals.values()].map((proposal) => applyProposal(stored, proposal).design);
  await loadLogos(stored, ...proposed);
  const context = {
    design: withDesignName(stored, stored),
    catalog,
    logos: shownLogos(),
    writtenOn: formatLocalDate(Date.now()),
  };
  const finished = comparing.then((comparisons) => buildProposalReport({ ...context, comparisons }));
  showPrintPage(buildProposalReport(context), finished);
  return "";
}

const giveUpAfter = (ms: number): Promise<undefined> => new Promise((resolve) => setTimeout(resolve, ms));

/** `pending` names the analyses that failed or didn't finish within `maxWaitMs`. */
async function buildFinishedReport(session: Session, isFull: boolean, maxWaitMs?: number) {
  const design = session.getDesign();
  const port = measuredTargetsOf(design).length > 0 ? uiStore(session).get(calibrationPortSlice) : null;
  const comparing = compareForReport(session, sharedDesign(session));
  const [state, measured = [], comparisons] = await Promise.all([
    waitForReport(session, isFull, maxWaitMs),
    port?.compareAll(design),
    maxWaitMs === undefined ? comparing : Promise.race([comparing, giveUpAfter(maxWaitMs)]),
  ]);
  // The design or the load can have changed in the meantime.
  await waitForAnalysis(session);
  const context = sharedReportContext(session, isFull);
  const designFile = embeddedDesignFile(session);
  return {
    document: context && buildReport({ ...context, measured, comparisons, designFile }, { isFull }),
    pending: [...listUnfinishedAnalyses(state, isFull), ...(comparisons === undefined ? ["proposals"] : [])],
  };
}
