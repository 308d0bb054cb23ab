import type { DiagramPalette } from "#src/analysis/appearance/palette.ts";
import type { Position } from "#src/core/design/document.ts";
import { type Box, bottomOf, type Size } from "#src/core/design/geometry/box.ts";
import { textWidth } from "#src/core/design/geometry/text-width.ts";
import { truncateToWidth, wrapText } from "#src/core/design/geometry/wrap-text.ts";
import { type LegendEntry, symbolHeight } from "./legend-entries.ts";
import { baselineAt, num, svgText } from "./svg-text.ts";

const titleFont = { size: 22, weight: 600 } as const;
const titleLineHeight = 28;
const legendFont = { size: 14 } as const;
const gap = { diagram: 32, entry: 20, symbol: 7, row: 8 } as const;
/** A narrow diagram gets this much width for its text. */
const minTextWidth = 480;

/** Draws a title above the diagram's bounds and a legend below them. Returns the bounds that include both. */
export function drawTitleAndLegend(
  diagram: Box,
  title: string,
  legend: readonly LegendEntry[],
  palette: DiagramPalette,
  scale = 1,
): { readonly svg: string; readonly bounds: Box } {
  if (scale !== 1) {
    const { svg, bounds } = drawTitleAndLegend(scaleBox(diagram, 1 / scale), title, legend, palette);
    return { svg: svg && `<g transform="scale(${num(scale)})">${svg}</g>`, bounds: scaleBox(bounds, scale) };
  }
  const maxWidth = Math.max(minTextWidth, diagram.width);
  const lines = (title.trim() === "" ? [] : wrapText(title.trim(), titleFont, maxWidth)).flatMap(
    ({ lines: wrapped, isRightToLeft }) => wrapped.map((text) => ({ text, isRightToLeft })),
  );
  const top = diagram.y - (lines.length === 0 ? 0 : lines.length * titleLineHeight + gap.diagram);
  const elements = lines.map(({ text, isRightToLeft }, index) => {
    const style = { size: titleFont.size, ink: palette.ink, isStrong: true, isRightToLeft };
    return svgText(diagram.x, baselineAt(top + (index + 0.5) * titleLineHeight, titleFont.size), text, style);
  });
  const bottom = bottomOf(diagram) + (legend.length === 0 ? 0 : gap.diagram);
  const drawn = drawLegend(legend, { x: diagram.x, y: bottom }, maxWidth, palette);
  const width = Math.max(
    diagram.width,
    drawn.width,
    ...lines.map(({ text }) => textWidth(text, titleFont.size, titleFont.weight)),
  );
  return {
    svg: [...elements, drawn.svg].join("\n").trim(),
    bounds: { x: diagram.x, y: top, width, height: bottom + drawn.height - top },
  };
}

function scaleBox({ x, y, width, height }: Box, scale: number): Box {
  return { x: x * scale, y: y * scale, width: width * scale, height: height * scale };
}

/** Draws the entries in rows that wrap, or in one column. */
export function drawLegend(
  legend: readonly LegendEntry[],
  origin: Position,
  maxWidth: number,
  palette: DiagramPalette,
  isColumn = false,
): Size & { readonly svg: string } {
  const elements: string[] = [];
  let [x, y, width, height] = [0, 0, 0, 0];
  for (const entry of legend) {
    const indent = entry.width === 0 ? 0 : entry.width + gap.symbol;
    const label = truncateToWidth(entry.label, legendFont, maxWidth - indent);
    const entryWidth = indent + textWidth(label, legendFont.size);
    if (x > 0 && (isColumn || x + entryWidth > maxWidth)) [x, y] = [0, y + symbolHeight + gap.row];
    const baseline = baselineAt(symbolHeight / 2, legendFont.size);
    const text = svgText(indent, baseline, label, { size: legendFont.size, ink: palette.muted });
    elements.push(`<g transform="translate(${num(origin.x + x)} ${num(origin.y + y)})">${entry.symbol}${text}</g>`);
    width = Math.max(width, x + entryWidth);
    height = y + symbolHeight;
    x += entryWidth + gap.entry;
  }
  return { svg: elements.join("\n"), width, height };
}
