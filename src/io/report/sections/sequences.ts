import { layoutSequence } from "#src/analysis/appearance/sequence/layout-sequence.ts";
import type { SequenceLayout, SequenceOptions } from "#src/analysis/appearance/sequence/sequence-layout.ts";
import { journeyLabel, journeyPhrase } from "#src/core/design/names.ts";
import type { JourneySequence } from "#src/core/results/journey-sequence.ts";
import { lastInteger } from "#src/core/util/numbers.ts";
import { writeMermaidSequence } from "../../formats/mermaid/write-mermaid-sequence.ts";
import { renderSequenceSvg } from "../../svg/sequence/render-sequence-svg.ts";
import { type Block, type Blocks, heading, slugify } from "../document.ts";
import { textArea } from "../page-layout.ts";
import type { ReportContext } from "../report-context.ts";

/** In pixels. The smallest text then prints at 7 points. */
const maxWidth = 835;
const pageHeight = textArea.height - 80;

type LayOut = (options: Partial<SequenceOptions>) => SequenceLayout;

const printedHeight = ({ width, height }: SequenceLayout): number => ((height + 2) * textArea.width) / (width + 2);
const fits = (layout: SequenceLayout, height: number): boolean =>
  layout.width <= maxWidth && printedHeight(layout) <= height;

/**
 * Draws a journey's sequence, folded to a height in points. If that's null, it shows every call, in as many images as
 * it takes. Formats without images show `data`.
 */
export function sequenceBlocks(
  { design, logos, report }: Pick<ReportContext, "design" | "report" | "logos">,
  sequence: JourneySequence,
  maxHeight: number | null,
  data: Blocks,
): Blocks {
  const name = journeyLabel(design, sequence.journey);
  const layOut: LayOut = (options) =>
    layoutSequence(design, sequence, { width: maxWidth, nodes: report.nodes, showMetrics: true, ...options });
  const layouts = maxHeight === null ? split(layOut) : [fold(layOut, maxHeight)];
  const charts = layouts.map((layout, index): Block => {
    const alt = `Sequence diagram of ${journeyPhrase(design, sequence.journey)}${layouts.length > 1 ? `, ${index + 1} of ${layouts.length}` : ""}`;
    const svg = renderSequenceSvg(design, layout, {
      theme: "page",
      background: "transparent",
      logos,
      name: alt,
      margin: 1,
    });
    const image = { svg, alt, width: textArea.width, height: printedHeight(layout) };
    return index > 0
      ? { type: "chart", image, data: [] }
      : { type: "chart", image, data, mermaid: writeMermaidSequence(design, sequence, name) };
  });
  return [heading(3, name, slugify(`sequence of ${name}`)), ...charts];
}

/** Omits async work first, then the deepest calls, and then the last or first rows, but never the slowest step. */
function fold(layOut: LayOut, height: number): SequenceLayout {
  const whole = layOut({});
  if (fits(whole, height)) return whole;
  const footnote = "Some calls are omitted. The full report shows them all.";
  const visibleKey = whole.rows.find(({ latency }) => latency?.isSlowest)?.key;
  for (const maxDepth of [Number.POSITIVE_INFINITY, 5, 4, 3, 2]) {
    const end = layOut({ maxDepth, visibleKey }).rows.filter((row) => !row.isAfterResponse).length;
    const layout = layOut({ maxDepth, visibleKey, footnote, range: { start: 0, end } });
    if (end > 0 && fits(layout, height)) return layout;
  }
  const options = { maxDepth: 2, visibleKey, footnote };
  const end = layOut(options).rows.findIndex(({ key }) => key === visibleKey) + 1;
  let start = Math.max(0, end - maxRows);
  while (start < end - 1 && !fits(layOut({ ...options, range: { start, end } }), height)) start++;
  return longestFit(layOut, options, start, height);
}

function split(layOut: LayOut): readonly SequenceLayout[] {
  const options = { showAsyncCalls: true };
  const { rows } = layOut(options);
  const syncCount = rows.filter((row) => !row.isAfterResponse).length;
  const layouts: SequenceLayout[] = [];
  let start = 0;
  do {
    const longest = longestFit(layOut, options, start, pageHeight);
    const end = start + longest.rows.length;
    const breaksAtResponse = start < syncCount && syncCount < end && end < rows.length;
    layouts.push(breaksAtResponse ? layOut({ ...options, range: { start, end: syncCount } }) : longest);
    start = breaksAtResponse ? syncCount : end;
  } while (start < rows.length);
  return layouts;
}

/** No page fits more rows. */
const maxRows = 32;

function longestFit(layOut: LayOut, options: Partial<SequenceOptions>, start: number, height: number): SequenceLayout {
  const upTo = (end: number): SequenceLayout => layOut({ ...options, range: { start, end } });
  const longest = upTo(start + maxRows);
  return fits(longest, height)
    ? longest
    : upTo(lastInteger(start + 1, start + maxRows, (end) => fits(upTo(end), height)));
}
