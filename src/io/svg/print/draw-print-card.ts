import { compactMetricOf, tagOf } from "#src/core/appearance/card-appearance.ts";
import type { Box } from "#src/core/design/geometry/box.ts";
import { textWidth } from "#src/core/design/geometry/text-width.ts";
import { isRightToLeft, truncateToWidth, wrapParagraph } from "#src/core/design/geometry/wrap-text.ts";
import { drawFace, drawSheets } from "../draw-card.ts";
import { drawBar, drawMetric, metricWidth } from "../draw-card-metrics.ts";
import { type DrawnCard, drawTile } from "../draw-tile.ts";
import type { DiagramPalette } from "../palette.ts";
import { baselineAt, escapeXml, svgText } from "../svg-text.ts";

export const printFontSize = 14;
const nameFont = { size: printFontSize, weight: 600 } as const;
const lineHeight = 15;
const nameLeft = 30;
const inset = 7;
const metricsHeight = 20;

/** Wraps a name for a card of this width. */
export const nameLines = (name: string, cardWidth: number): readonly string[] =>
  wrapParagraph(name.replace(/\s+/g, " "), nameFont, () => cardWidth - nameLeft - 4);

export const printCardHeight = (lineCount: number): number => 10 + lineCount * lineHeight + metricsHeight;

/** Draws a small card with its name, instance count, and one metric. */
export function drawPrintCard(box: Box, drawn: DrawnCard, palette: DiagramPalette): string {
  const { card } = drawn;
  const headerHeight = box.height - metricsHeight;
  const maxLines = Math.floor(headerHeight / lineHeight);
  const wrapped = nameLines(card.name, box.width);
  const lastLine = truncateToWidth(wrapped.slice(maxLines - 1).join(" "), nameFont, box.width - nameLeft - 4);
  const lines = wrapped.length <= maxLines ? wrapped : [...wrapped.slice(0, maxLines - 1), lastLine];
  const middle = box.y + headerHeight / 2 + 0.5;
  const ink = card.state === "over" ? palette.onOver : palette.ink;
  const style = { size: printFontSize, ink, isStrong: true, isRightToLeft: isRightToLeft(card.name) };
  const baselineOf = (index: number) =>
    baselineAt(middle + (index - (lines.length - 1) / 2) * lineHeight, printFontSize);
  return [
    `<g><title>${escapeXml([card.name, card.caption].filter((text) => text !== "").join(", "))}</title>`,
    drawSheets(box, card, palette),
    drawFace(box, headerHeight, card, null, palette),
    drawTile(box.x + 6, middle - 9.5, 19, drawn, palette),
    ...lines.map((line, index) => svgText(box.x + nameLeft, baselineOf(index), line, style)),
    drawMetrics(box, drawn, palette),
    "</g>",
  ].join("");
}

/** A tag, such as "Bottleneck", replaces the bar, and also the count if both don't fit. */
function drawMetrics({ x, y, width, height }: Box, { card }: DrawnCard, palette: DiagramPalette): string {
  const size = printFontSize;
  const middle = y + height - metricsHeight / 2 - 0.5;
  const baseline = baselineAt(middle, size);
  const compact = compactMetricOf(card);
  const metric = compact === null || card.bar === null ? compact : { ...compact, label: "" };
  const right = x + width - inset - metricWidth(metric, size);
  const tag = tagOf(card) ?? "";
  const free = right - 5 - x - inset;
  const label = textWidth(tag, size, 600) <= free ? tag : "";
  const fullCount = card.countBadge === "" ? "" : `${card.countBadge} `;
  const count = textWidth(fullCount + label, size, 600) <= free ? fullCount : "";
  const left = x + inset + textWidth(count, size, 600);
  const track = { x: left, y: middle - 2.5, width: right - 6 - left, height: 5 };
  const tagInk = card.state === "ok" ? palette.ink : card.state === "near" ? palette.nearText : palette.overText;
  return [
    svgText(x + inset, baseline, count.trim(), { size, ink: palette.muted }),
    svgText(left, baseline, label, { size, ink: tagInk, isStrong: true }),
    card.bar === null || label !== "" || track.width < 10 ? "" : drawBar(track, card.bar, palette),
    drawMetric(right, baseline, metric, size, palette),
  ].join("");
}
