import { catalog } from "#library/catalog.ts";
import type { FocusView } from "#src/core/appearance/focus-view.ts";
import type { Design } from "#src/core/design/document.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { journeyName } from "#src/core/design/names.ts";
import { withStoredProducts } from "#src/core/inference/current-products.ts";
import type { JourneySequence } from "#src/core/results/journey-sequence.ts";
import { shouldShowMetrics } from "#src/editor/session/metrics-visibility.ts";
import type { Session, SessionState } from "#src/editor/session/session.ts";
import { focusSlice } from "#src/editor/shared/active-focus.ts";
import { download } from "#src/editor/shared/download.ts";
import { type JourneyHighlight, journeyHighlightSlice } from "#src/editor/shared/journeys/journey-highlight.ts";
import { type ImagePreferences, preferences, showAllNumbers } from "#src/editor/ui-store/preferences.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";
import hiddenStyles from "#src/editor/widgets/visually-hidden.module.css";
import { escapeFormula } from "#src/io/formats/csv/cells.ts";
import { toFencedBlock, writeMermaid } from "#src/io/formats/mermaid/write.ts";
import { writeMermaidSequence } from "#src/io/formats/mermaid/write-mermaid-sequence.ts";
import { embedInPng } from "#src/io/png-design.ts";
import { describeComponents } from "#src/io/report/describe-components.ts";
import { table } from "#src/io/report/document.ts";
import { verdictOf } from "#src/io/report/sections/verdict.ts";
import { writeFragment } from "#src/io/report/write-html.ts";
import { embedFont } from "#src/io/svg/embed-font.ts";
import { defaultBackground } from "#src/io/svg/image-options.ts";
import { renderSvg } from "#src/io/svg/render-svg.ts";
import { renderJourneySvg } from "#src/io/svg/sequence/render-sequence-svg.ts";
import { cropToSelection } from "./crop-to-selection.ts";
import { exportFileName, openSequence } from "./export-sequence.ts";
import { printImage } from "./print-image.ts";
import { type RasterImage, rasterize } from "./rasterize.ts";
import { reportContextOf, shownLogos } from "./report-context.ts";
import { requireClipboard } from "./require-clipboard.ts";

/** The message to show after an export, or an empty string for no message. */
export type ExportMessage = string;

type State = Pick<SessionState, "design" | "report" | "metricsVisibility">;

/** Returns the selected items as the canvas shows them, or null if nothing is selected. */
function selectionOf(session: Session): Design | null {
  const { design, selectedNodes } = session.store.getState();
  return cropToSelection(uiStore(session).get(focusSlice)?.design ?? design, selectedNodes);
}

export async function printDiagram(
  session: Session,
  sequence = openSequence(session),
  selection: Design | null = null,
): Promise<ExportMessage> {
  await printImage(renderSession(session, sequence, selection));
  return "";
}

export async function downloadSvg(
  session: Session,
  sequence = openSequence(session),
  selection: Design | null = null,
): Promise<ExportMessage> {
  download(
    exportFileName(session, sequence, "svg"),
    await embedFont(renderSession(session, sequence, selection)),
    "image/svg+xml",
  );
  return "";
}

export async function downloadPng(
  session: Session,
  scale: number,
  sequence = openSequence(session),
  selection: Design | null = null,
): Promise<ExportMessage> {
  const design = session.getDesign();
  const image = await rasterize(renderSession(session, sequence, selection), scale);
  const png = new Uint8Array(await image.png.arrayBuffer());
  // The embedded design lets the PNG be imported again, but would reveal what a selection leaves out.
  const bytes = selection === null ? embedInPng(png, printDesignFile(withStoredProducts(design))) : png;
  download(exportFileName(session, sequence, "png"), new Blob([new Uint8Array(bytes)], { type: "image/png" }));
  return describeDownscale(image, scale);
}

/** Copies the verdict and one line per component, for chats and LLM prompts. */
export async function copyDescription(state: SessionState): Promise<ExportMessage> {
  const context = reportContextOf(state);
  if (context === null) return "";
  await requireClipboard().writeText(
    [`${state.design.name}. ${verdictOf(context)}`, ...describeComponents(context)].join("\n"),
  );
  return "Copied a description. For text that reopens as a design, choose Share > Design file.";
}

/** Copies the diagram as a fenced Mermaid block, which GitHub renders in READMEs, issues, and pull requests. */
export async function copyForGitHub(session: Session, sequence = openSequence(session)): Promise<ExportMessage> {
  const { design, report } = session.store.getState();
  const text = sequence === null ? writeMermaid(design, catalog, report) : writeMermaidSequence(design, sequence);
  if (text === null) return "This design is too large for Mermaid. Export an SVG instead.";
  await requireClipboard().writeText(toFencedBlock(text));
  return "Copied the diagram. Paste it into a README, an issue, or a pull request.";
}

/** Copies the visible tables in their current sort order. */
export async function copyTables(): Promise<ExportMessage> {
  const tables = [...document.querySelectorAll("table")]
    .filter(({ offsetWidth }) => offsetWidth > 0)
    .map(({ rows }) => [...rows].map(({ cells }) => [...cells].map(cellText)));
  if (tables.length === 0) return "No tables are visible. Open a page with a table in the analysis pane.";
  const text = tables.map((rows) => rows.map((cells) => cells.join("\t")).join("\n")).join("\n\n");
  await copyTextAndHtml(text, writeFragment(tables.flatMap(([head = [], ...rows]) => table(head, rows))));
  return tables.length === 1 ? "Copied the table." : `Copied ${tables.length} tables.`;
}

/** Omits the text that a cell's buttons have for screen readers, such as ", explain utilization". */
function cellText(cell: HTMLElement): string {
  let text = cell.innerText;
  for (const hidden of cell.querySelectorAll<HTMLElement>(`button > .${hiddenStyles["hidden"]}`))
    text = text.replace(hidden.innerText, "");
  return escapeFormula(text.replace(/[\s"]+/g, " ").trim());
}

/** Takes promises, because some browsers allow clipboard writes only shortly after a click. */
export function copyTextAndHtml(text: string | Promise<string>, html: string | Promise<string>): Promise<void> {
  const formats = Object.entries({ "text/plain": text, "text/html": html });
  return requireClipboard().write([
    new ClipboardItem(
      Object.fromEntries(
        formats.map(([type, content]) => [type, Promise.resolve(content).then((value) => new Blob([value], { type }))]),
      ),
    ),
  ]);
}

export async function copyPng(
  session: Session,
  sequence = openSequence(session),
  selection = sequence ? null : selectionOf(session),
): Promise<ExportMessage> {
  const rendering = rasterize(renderSession(session, sequence, selection), 2);
  // Pass a promise, because some browsers allow clipboard writes only shortly after a click.
  await requireClipboard().write([new ClipboardItem({ "image/png": rendering.then(({ png }) => png) })]);
  return `Copied the ${selection ? "selection as an " : ""}image. ${describeDownscale(await rendering, 2)}`.trim();
}

/** Omits the embedded font, because apps ignore it in pasted SVG. */
export async function copySvg(session: Session): Promise<ExportMessage> {
  const sequence = openSequence(session);
  const selection = sequence ? null : selectionOf(session);
  await requireClipboard().writeText(renderSession(session, sequence, selection));
  return `Copied the ${selection ? "selection" : "diagram"} as SVG.`;
}

/** Renders a sequence, or else the diagram with the metrics, journey, and focus that the canvas shows. */
export function renderDiagramSvg(
  state: State,
  highlight: JourneyHighlight | null,
  image: ImagePreferences,
  focus: FocusView | null,
  sequence: JourneySequence | null,
  selection: Design | null,
): string {
  const { design, report } = state;
  const { theme, background = defaultBackground(theme), hasTitle, hasLegend, hasJourney } = image;
  if (sequence !== null) {
    const showMetrics =
      shouldShowMetrics(state) && report?.journeys.some(({ flow }) => flow?.sequence === sequence) === true;
    return renderJourneySvg(design, sequence, {
      theme,
      background,
      title: hasTitle,
      logos: shownLogos(),
      withSource: true,
      showMetrics,
      nodes: report?.nodes,
    });
  }
  const path = hasJourney ? (highlight?.path ?? null) : null;
  return renderSvg(design, catalog, report, {
    theme,
    background,
    title: hasTitle ? design.name : "",
    hasLegend,
    hasAllNumbers: showAllNumbers.isOn(),
    focus: selection ? null : focus,
    selection,
    journey:
      highlight === null || path === null
        ? null
        : { name: journeyName(design, highlight.journeyId), isWrite: highlight.isWrite, path },
    logos: shownLogos(),
    withSource: selection === null,
    isSketch: !shouldShowMetrics(state),
  });
}

function renderSession(session: Session, sequence: JourneySequence | null, selection: Design | null): string {
  const highlight = uiStore(session).get(journeyHighlightSlice);
  return renderDiagramSvg(
    session.store.getState(),
    highlight,
    preferences.getState().image,
    uiStore(session).get(focusSlice),
    sequence,
    selection,
  );
}

function describeDownscale({ scale, width, height }: RasterImage, requestedScale: number): ExportMessage {
  if (scale === requestedScale) return "";
  const size = `${width.toLocaleString("en")} × ${height.toLocaleString("en")}`;
  return `The image was limited to ${size} pixels (${scale.toFixed(2)}× scale), the browser's maximum. SVG has no size limit.`;
}
