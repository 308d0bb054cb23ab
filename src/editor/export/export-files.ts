import { catalog } from "#library/catalog.ts";
import { hasRanges } from "#src/core/assumptions/sensitivity/factors.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { shouldShowMetrics } from "#src/editor/session/metrics-visibility.ts";
import type { Session, SessionState } from "#src/editor/session/session.ts";
import { download } from "#src/editor/shared/download.ts";
import { fileName } from "#src/editor/shared/file-name.ts";
import { showPrintPage } from "#src/editor/shared/print-preview.ts";
import { showLogos } from "#src/editor/shared/use-logo.ts";
import { preferences } from "#src/editor/ui-store/preferences.ts";
import { escapeFormula } from "#src/io/formats/csv/cells.ts";
import { embedInPng } from "#src/io/png-design.ts";
import { buildReport, buildSummary } from "#src/io/report/build-report.ts";
import { describeComponents } from "#src/io/report/describe-components.ts";
import type { ReportDocument } from "#src/io/report/document.ts";
import { table } from "#src/io/report/document.ts";
import { verdictOf } from "#src/io/report/sections/verdict.ts";
import { writeFragment, writeHtml } from "#src/io/report/write-html.ts";
import { writeMarkdown } from "#src/io/report/write-markdown.ts";
import { embedFont } from "#src/io/svg/embed-font.ts";
import { renderSvg } from "#src/io/svg/render-svg.ts";
import { type RasterImage, rasterize } from "./rasterize.ts";
import {
  isReportPending,
  reportContextOf,
  startReportAnalyses,
  waitForReport,
  waitForState,
} from "./report-context.ts";

/** The message to show after an export, or an empty string for no message. */
type ExportMessage = string;

type State = Pick<SessionState, "design" | "report" | "metricsVisibility">;

export async function downloadSvg(state: State): Promise<ExportMessage> {
  download(fileName(state.design.name, "svg"), await embedFont(renderDiagramSvg(state)), "image/svg+xml");
  return "";
}

export async function downloadPng(state: State, scale: number): Promise<ExportMessage> {
  const image = await rasterize(renderDiagramSvg(state), scale);
  // Embed the design so that the PNG can be imported again.
  const bytes = embedInPng(new Uint8Array(await image.png.arrayBuffer()), printDesignFile(state.design));
  download(fileName(state.design.name, "png"), new Blob([new Uint8Array(bytes)], { type: "image/png" }));
  return describeDownscale(image, scale);
}

export async function downloadMarkdownReport(session: Session): Promise<ExportMessage> {
  const result = buildCurrentReport(await waitForReport(session));
  if (result === null) return "";
  download(fileName(result.document.title, "md"), writeMarkdown(result.document), "text/markdown");
  return result.missing;
}

export async function downloadHtmlReport(session: Session): Promise<ExportMessage> {
  const result = buildCurrentReport(await waitForReport(session));
  if (result === null) return "";
  download(fileName(result.document.title, "html"), await writeHtml(result.document), "text/html");
  return result.missing;
}

/** Copies the verdict, the diagram as a flowchart, three metrics, and three risks. */
export async function copySummary(state: SessionState): Promise<ExportMessage> {
  const result = buildCurrentReport(state, buildSummary);
  if (result === null) return "";
  await copyTextAndHtml(writeMarkdown(result.document), writeFragment(result.document.blocks));
  return "Copied the summary as Markdown.";
}

/** Copies the verdict and one line per component, for chats and LLM prompts. */
export async function copyAsText(state: SessionState): Promise<ExportMessage> {
  const context = reportContextOf(state);
  if (context === null) return "";
  await navigator.clipboard.writeText(
    [`${state.design.name}. ${verdictOf(context)}`, ...describeComponents(context)].join("\n"),
  );
  return "Copied the design as text.";
}

/** Copies the visible tables in their current sort order. */
export async function copyTables(): Promise<ExportMessage> {
  const tables = [...document.querySelectorAll("table")]
    .filter(({ offsetWidth }) => offsetWidth > 0)
    .map(({ rows }) =>
      [...rows].map(({ cells }) =>
        [...cells].map(({ innerText }) => escapeFormula(innerText.replace(/[\s"]+/g, " ").trim())),
      ),
    );
  if (tables.length === 0) return "No tables are visible. Open a page with a table in the analysis pane.";
  const text = tables.map((rows) => rows.map((cells) => cells.join("\t")).join("\n")).join("\n\n");
  await copyTextAndHtml(text, writeFragment(tables.flatMap(([head = [], ...rows]) => table(head, rows))));
  return tables.length === 1 ? "Copied the table." : `Copied ${tables.length} tables.`;
}

function copyTextAndHtml(text: string, html: string): Promise<void> {
  const formats = Object.entries({ "text/plain": text, "text/html": html });
  return navigator.clipboard.write([
    new ClipboardItem(Object.fromEntries(formats.map(([type, content]) => [type, new Blob([content], { type })]))),
  ]);
}

/** Shows the report immediately with the available results, and prints it after the remaining analyses finish. */
export async function printReport(session: Session): Promise<ExportMessage> {
  const first = buildCurrentReport(
    await waitForState(session, ({ reportRevision, modelRevision }) => reportRevision === modelRevision),
  );
  if (first === null) return "Can't create a report because this design can't be analyzed.";
  startReportAnalyses(session);
  showPrintPage(
    first.document,
    waitForState(session, (state) => !isReportPending(state)).then(
      (state) => (buildCurrentReport(state) ?? first).document,
    ),
  );
  return "";
}

/** Builds a report from the results so far. `missing` describes the results that aren't ready. */
function buildCurrentReport(
  state: SessionState,
  build: typeof buildReport = buildReport,
): { readonly document: ReportDocument; readonly missing: ExportMessage } | null {
  const context = reportContextOf(state);
  if (context === null) return null;
  const pending = [
    ...(context.whatIf === null ? ["failure analysis"] : []),
    ...(context.certainty === null && hasRanges(state.design) ? ["uncertainty intervals"] : []),
  ];
  return {
    document: build(context),
    missing:
      pending.length === 0
        ? ""
        : `The report omits results that are still being computed: ${pending.join(" and ")}. Export it again in a moment.`,
  };
}

export async function copyPng(state: State): Promise<ExportMessage> {
  const rendering = rasterize(renderDiagramSvg(state), 2);
  // Pass a promise, because some browsers allow clipboard writes only shortly after a click.
  await navigator.clipboard.write([new ClipboardItem({ "image/png": rendering.then(({ png }) => png) })]);
  return `Copied the image. ${describeDownscale(await rendering, 2)}`.trim();
}

/** Omits the embedded font, because apps ignore it in pasted SVG. */
export async function copySvg(state: State): Promise<ExportMessage> {
  await navigator.clipboard.writeText(renderDiagramSvg(state));
  return "Copied the diagram as SVG.";
}

/** Renders the diagram as SVG, with metrics if the canvas shows them. */
export function renderDiagramSvg(state: State, theme = preferences.getState().imageTheme): string {
  const options = { theme, background: true, withSource: true, isSketch: !shouldShowMetrics(state) };
  return renderSvg(state.design, catalog, state.report, { ...options, showLogos: showLogos.isOn() });
}

function describeDownscale({ scale, width, height }: RasterImage, requestedScale: number): ExportMessage {
  if (scale === requestedScale) return "";
  const size = `${width.toLocaleString("en")} × ${height.toLocaleString("en")}`;
  return `The image was limited to ${size} pixels (${scale.toFixed(2)}× scale), the browser's maximum. SVG has no size limit.`;
}
