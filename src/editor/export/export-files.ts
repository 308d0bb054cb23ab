import { catalog } from "#library/catalog.ts";
import type { SavedAnswers } from "#src/analysis/advice/what-if/answer-saved.ts";
import type { Design } from "#src/core/design/document.ts";
import { designName, journeyLabel } from "#src/core/design/names.ts";
import { mainViewName } from "#src/core/design/views/view.ts";
import { findRow } from "#src/core/results/journey-rows.ts";
import type { JourneySequence } from "#src/core/results/journey-sequence.ts";
import { joinNonEmpty } from "#src/core/util/collections.ts";
import { shouldShowMetrics } from "#src/editor/session/metrics-visibility.ts";
import type { Session, SessionState } from "#src/editor/session/session.ts";
import { loadLogos, shownLogos } from "#src/editor/shared/components/use-logo.ts";
import { download, fileName } from "#src/editor/shared/download.ts";
import { type JourneyHighlight, journeyHighlightSlice } from "#src/editor/shared/journeys/journey-highlight.ts";
import { embeddedDesignFile, embeddingNoticeOf } from "#src/editor/shared/shared-design.ts";
import type { ClipboardData } from "#src/editor/shared/write-clipboard.ts";
import { type ImagePreferences, preferences, showAllNumbers } from "#src/editor/ui-store/preferences.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";
import hiddenStyles from "#src/editor/widgets/visually-hidden.module.css";
import { allDiagrams } from "#src/io/all-diagrams.ts";
import { embedInSvg } from "#src/io/embedded-design.ts";
import { escapeFormula } from "#src/io/formats/csv/cells.ts";
import { toFencedBlock, writeMermaid } from "#src/io/formats/mermaid/write.ts";
import { writeMermaidSequence } from "#src/io/formats/mermaid/write-mermaid-sequence.ts";
import { tagPng } from "#src/io/png-design.ts";
import { describeComponents } from "#src/io/report/describe-components.ts";
import { table } from "#src/io/report/document.ts";
import { verdictOf } from "#src/io/report/sections/verdict.ts";
import { writeFragment } from "#src/io/report/write-html.ts";
import { embedFont } from "#src/io/svg/embed-font.ts";
import { defaultBackground } from "#src/io/svg/image-options.ts";
import { proposalImage } from "#src/io/svg/proposal-image.ts";
import { renderSvg } from "#src/io/svg/render-svg.ts";
import { renderJourneySvg } from "#src/io/svg/sequence/render-sequence-svg.ts";
import { diagramName } from "#src/io/svg/view-labels.ts";
import { zipFiles } from "#src/io/zip-files.ts";
import { analyzedSubject } from "./analyzed-subject.ts";
import { cropToSelection } from "./crop-to-selection.ts";
import { exportFileName, openSequence } from "./export-sequence.ts";
import { printImages } from "./print-images.ts";
import { type RasterImage, rasterize } from "./rasterize.ts";
import { reportContextOf, waitForAnswers } from "./report-context.ts";
import { invalidDesignMessage } from "./require-report.ts";
import { shownDesignName } from "./shown-design-name.ts";

/** The message to show after an export, or an empty string for no message. */
export type ExportMessage = string;

export interface ClipboardExport {
  /** Null if there's nothing to copy. */
  readonly data: ClipboardData | null;
  readonly message: ExportMessage;
}

/** The content of one image. */
export interface ImageSubject {
  readonly diagram: Design;
  /** A line below the design's name. */
  readonly subtitle?: string;
  readonly highlight?: JourneyHighlight | null;
  /** Replaces the diagram. */
  readonly sequence?: JourneySequence | null;
  readonly selection?: Design | null;
}

export function openSubject(session: Session, sequence = openSequence(session)): ImageSubject {
  return { diagram: session.getDiagram(), highlight: uiStore(session).get(journeyHighlightSlice), sequence };
}

/** Limits the open diagram to the selected items, if there are any. */
function selectedSubject(session: Session): ImageSubject {
  const { diagram, selectedNodes } = session.getState();
  const subject = openSubject(session);
  return subject.sequence ? subject : { ...subject, selection: cropToSelection(diagram, selectedNodes) };
}

export async function printDiagram(session: Session, subjects = [openSubject(session)]): Promise<ExportMessage> {
  await printImages(await Promise.all(subjects.map((subject) => renderSession(session, subject))));
  return "";
}

export function printAllViews(session: Session): Promise<ExportMessage> {
  const subjects = allDiagrams(session.getDesign()).map((diagram) => ({
    diagram,
    subtitle: diagram.shown ? "" : mainViewName,
  }));
  return printDiagram(session, subjects);
}

export async function downloadSvg(session: Session, subjects = [openSubject(session)]): Promise<ExportMessage> {
  await downloadImages(session, subjects, "svg", async (svg, subject) => {
    const file = await embedFont(withRequestedDesign(session, subject, svg));
    return new TextEncoder().encode(file);
  });
  return describeEmbedded(session, subjects);
}

export async function downloadPng(
  session: Session,
  scale: number,
  subjects = [openSubject(session)],
): Promise<ExportMessage> {
  let downscale = "";
  await downloadImages(session, subjects, "png", async (svg, subject) => {
    const image = await rasterize(svg, scale);
    downscale ||= describeDownscale(image, scale);
    const png = new Uint8Array(await image.png.arrayBuffer());
    return tagPng(png, designFileFor(session, subject) ?? null);
  });
  return joinNonEmpty([describeEmbedded(session, subjects), downscale], " ");
}

/** An image of a selection never embeds the design, which would reveal what it leaves out. */
function designFileFor(session: Session, { selection }: ImageSubject): string | undefined {
  return selection ? undefined : embeddedDesignFile(session);
}

function withRequestedDesign(session: Session, subject: ImageSubject, svg: string): string {
  const designFile = designFileFor(session, subject);
  return designFile === undefined ? svg : embedInSvg(svg, designFile);
}

function describeEmbedded(session: Session, [first]: readonly ImageSubject[]): ExportMessage {
  return first?.selection ? "" : embeddingNoticeOf(session);
}

function openProposalName({ getState }: Session): string | undefined {
  const { stored, proposalId } = getState();
  return stored.proposals.get(proposalId ?? "")?.name;
}

const mediaTypes = { svg: "image/svg+xml", png: "image/png", zip: "application/zip" };

/** Downloads one image, or a ZIP file of several. Their numbers keep them in order and their names unique. */
async function downloadImages(
  session: Session,
  subjects: readonly ImageSubject[],
  extension: "svg" | "png",
  encode: (svg: string, subject: ImageSubject) => Promise<Uint8Array>,
): Promise<void> {
  const save = (name: string, bytes: Uint8Array, type: string): void =>
    download(name, new Blob([new Uint8Array(bytes)], { type }));
  const files: [string, Uint8Array][] = [];
  for (const subject of subjects) {
    const { diagram, sequence } = subject;
    const bytes = await encode(await renderSession(session, subject), subject);
    if (subjects.length === 1)
      return save(
        exportFileName(
          { ...diagram, name: shownDesignName(session.getStored(), subject) },
          sequence,
          extension,
          openProposalName(session),
        ),
        bytes,
        mediaTypes[extension],
      );
    files.push([fileName(`${files.length + 1} ${diagramName(diagram)}`, extension), bytes]);
  }
  save(fileName(designName(session.getStored()), "zip"), zipFiles(files), mediaTypes.zip);
}

/** Returns the verdict and one line per component, for chats and LLM prompts. */
export function prepareDescription(state: SessionState): ClipboardExport {
  const context = reportContextOf(state);
  if (context === null) return { data: null, message: invalidDesignMessage };
  const lines = [`${designName(state.stored)}. ${verdictOf(context)}`, ...describeComponents(context)];
  return {
    data: { "text/plain": lines.join("\n") },
    message: "Copied a description. For text that reopens as a design, choose Share > Design file.",
  };
}

/** Returns the diagram as a fenced Mermaid block, which GitHub renders in READMEs, issues, and pull requests. */
export function prepareMermaid(session: Session, sequence = openSequence(session)): ClipboardExport {
  const { design, diagram, report } = session.getState();
  const isSketch = !shouldShowMetrics(session.getState());
  const text =
    sequence === null ? writeMermaid(diagram, catalog, report, { isSketch }) : writeMermaidSequence(design, sequence);
  if (text === null) return { data: null, message: "This design is too large for Mermaid. Export an SVG instead." };
  return {
    data: { "text/plain": toFencedBlock(text) },
    message: "Copied the diagram. Paste it into a README, an issue, or a pull request.",
  };
}

/** Returns the visible tables in their current sort order. */
export function prepareTables(): ClipboardExport {
  const tables = [...document.querySelectorAll("table")]
    .filter(({ offsetWidth }) => offsetWidth > 0)
    .map(({ rows }) => [...rows].map(({ cells }) => [...cells].map(cellText)));
  if (tables.length === 0)
    return { data: null, message: "No tables are visible. Open a page with a table in the analysis pane." };
  const text = tables.map((rows) => rows.map((cells) => cells.join("\t")).join("\n")).join("\n\n");
  const html = writeFragment(tables.flatMap(([head = [], ...rows]) => table(head, rows)));
  return {
    data: { "text/plain": text, "text/html": html },
    message: tables.length === 1 ? "Copied the table." : `Copied ${tables.length} tables.`,
  };
}

/** Omits the text that a cell's buttons have for screen readers, such as ", explain utilization". */
function cellText(cell: HTMLElement): string {
  let text = cell.innerText;
  for (const hidden of cell.querySelectorAll<HTMLElement>(`button > .${hiddenStyles["hidden"]}`))
    text = text.replace(hidden.innerText, "");
  return escapeFormula(text.replace(/[\s"]+/g, " ").trim());
}

export async function preparePng(session: Session, subject = selectedSubject(session)): Promise<ClipboardExport> {
  const image = await rasterize(await renderSession(session, subject), 2);
  return {
    data: { "image/png": image.png },
    message: `Copied the ${subject.selection ? "selection as an " : ""}image. ${describeDownscale(image, 2)}`.trim(),
  };
}

/** Omits the embedded font, because apps ignore it in pasted SVG. Like any copied image, it never has the design. */
export async function prepareSvg(session: Session): Promise<ClipboardExport> {
  const subject = selectedSubject(session);
  return {
    data: { "text/plain": await renderSession(session, subject) },
    message: `Copied the ${subject.selection ? "selection" : "diagram"} as SVG.`,
  };
}

/** Renders a sequence, or else a diagram with the whole design's metrics. */
export function renderDiagramSvg(
  state: Pick<SessionState, "design" | "stored" | "proposalId" | "report" | "metricsVisibility">,
  image: ImagePreferences,
  subject: ImageSubject,
  answers?: SavedAnswers,
): string {
  const { design, stored, report } = state;
  const { diagram, subtitle, highlight, sequence = null, selection = null } = subject;
  const name = shownDesignName(stored, subject);
  const { changes, caption } = proposalImage(stored, state.proposalId, catalog);
  const { theme, background = defaultBackground(theme), hasTitle, hasLegend, hasJourney } = image;
  if (sequence !== null) {
    const showMetrics =
      shouldShowMetrics(state) && findRow(report?.journeys, sequence.journey)?.flow?.sequence === sequence;
    return renderJourneySvg({ ...design, name }, sequence, {
      theme,
      background,
      title: hasTitle,
      caption,
      logos: shownLogos(),
      showMetrics,
      nodes: report?.nodes,
    });
  }
  const shown = hasJourney ? highlight : null;
  return renderSvg({ ...diagram, name }, catalog, report, {
    theme,
    background,
    title: joinNonEmpty([hasTitle && name, caption, subtitle], "\n"),
    changes,
    hasLegend,
    fitsColumn: image.hasLargeText,
    hasAllNumbers: showAllNumbers.isOn(),
    selection,
    journey: shown?.path ? { ...shown, name: journeyLabel(design, shown.journeyId), path: shown.path } : null,
    logos: shownLogos(),
    isSketch: !shouldShowMetrics(state),
    answers: shouldShowMetrics(state) ? answers : undefined,
  });
}

async function renderSession(session: Session, requested: ImageSubject): Promise<string> {
  const subject = await analyzedSubject(session, requested);
  const answers = subject.diagram.shown?.view.scenario ? await waitForAnswers(session) : undefined;
  await loadLogos(subject.diagram);
  return renderDiagramSvg(session.getState(), preferences.getState().image, subject, answers);
}

function describeDownscale({ scale, width, height }: RasterImage, requestedScale: number): ExportMessage {
  if (scale === requestedScale) return "";
  const size = `${width.toLocaleString("en")} × ${height.toLocaleString("en")}`;
  return `The image was limited to ${size} pixels (${scale.toFixed(2)}× scale), the browser's maximum. SVG has no size limit.`;
}
