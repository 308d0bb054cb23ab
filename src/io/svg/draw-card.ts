import { type CardAppearance, formatCardMetric, tagAppearance } from "#src/core/appearance/card-appearance.ts";
import { type CardIcon, riskIcons, tagIcons } from "#src/core/appearance/card-icons.ts";
import {
  cardScales,
  hasMetricText,
  layoutCaption,
  layoutName,
  type NodeDetailLevel,
  nameLeft,
} from "#src/core/appearance/card-layout.ts";
import { type NumberRow, rowWidth } from "#src/core/appearance/card-numbers.ts";
import { sheetCount } from "#src/core/appearance/node-appearance.ts";
import { categoryColors, type DiagramPalette } from "#src/core/appearance/palette.ts";
import { tileSize } from "#src/core/appearance/tile-shapes.ts";
import type { Position } from "#src/core/design/document.ts";
import { type Box, expandBox } from "#src/core/design/geometry/box.ts";
import { textWidth } from "#src/core/design/geometry/text-width.ts";
import { isRightToLeft } from "#src/core/design/geometry/wrap-text.ts";
import type { Severity } from "#src/core/results/finding.ts";
import { joinNonEmpty } from "#src/core/util/collections.ts";
import { drawBars, drawNumbers, metricsLayout } from "./draw-card-metrics.ts";
import { drawGroupBody } from "./draw-group-body.ts";
import { type DrawnCard, drawTile } from "./draw-tile.ts";
import { baselineAt, escapeXml, num, svgRect, svgText } from "./svg-text.ts";

export interface CardOptions {
  readonly level: NodeDetailLevel;
  readonly isSketch: boolean;
  readonly rows: readonly NumberRow[];
  readonly severity: Severity | null;
  /** Whether the selected journey uses the component. Null if no journey is selected. */
  readonly journeyRole: "on-path" | "off-path" | null;
}

const radius = 10;

/** Draws a card as the canvas shows it. Its tooltip has the full name, caption, and numbers. */
export function drawCard(box: Box, drawn: DrawnCard, options: CardOptions, palette: DiagramPalette): string {
  const { card, group } = drawn;
  const { level, severity, journeyRole } = options;
  const isSketch = options.isSketch && group === undefined;
  const { onOver } = palette;
  const isOver = card.state === "over";
  const inks = isOver ? { ...palette, ink: onOver, muted: onOver, overText: onOver, bar: onOver } : palette;
  const fill = isOver ? palette.over : categoryColors(card.category, palette).tint;
  const numbers = [card.throughput, card.status].map((metric) => metric !== null && formatCardMetric(metric));
  return [
    `<g><title>${escapeXml(joinNonEmpty([card.name, card.caption, card.zones, ...numbers], ", "))}</title>`,
    hasMetricText(level) ? drawSheets(box, card, palette) : "",
    drawFace(box, fill, card, journeyRole, palette),
    drawHeader(box, drawn, { ...options, isSketch }, inks),
    isSketch || card.isSource
      ? ""
      : drawBody(box, drawn, level, inks) + drawNumbers(box, options.rows, level, fill, inks),
    severity === null ? "" : drawRiskIcon({ x: box.x + box.width - 9, y: box.y - 7 }, severity, palette),
    drawTag(box, card, level, palette),
    "</g>",
  ].join("");
}

function drawBody(box: Box, { card, group }: DrawnCard, level: NodeDetailLevel, palette: DiagramPalette): string {
  const x = box.x + metricsLayout.inset;
  const height = hasMetricText(level) ? 4 : 6;
  const track = { x, y: box.y + box.height - 6 - height, width: rowWidth, height };
  const bar = card.bar === null ? "" : drawBars(track, card.shardBars ?? [card.bar], palette);
  if (group === undefined) return bar;
  if (hasMetricText(level)) return drawGroupBody(box, group, palette) + bar;
  return svgText(x, box.y + 82, card.caption, { size: 20, ink: palette.ink }) + bar;
}

function drawSheets(box: Box, { machineCount, category, state }: CardAppearance, palette: DiagramPalette): string {
  const { accent, tint } = categoryColors(category, palette);
  const paint =
    state === "over"
      ? `fill="${palette.overWash}" stroke="${palette.over}"`
      : `fill="${tint}" stroke="${accent}" stroke-opacity="0.42"`;
  const drawSheet = (offset: number, extra = ""): string =>
    svgRect(expandBox({ ...box, x: box.x + offset, y: box.y - offset }, -0.5), radius, paint + extra);
  const sheets = state === "down" ? 0 : sheetCount(machineCount);
  return (sheets === 2 ? drawSheet(8, ' opacity="0.65"') : "") + (sheets > 0 ? drawSheet(4) : "");
}

function drawFace(
  box: Box,
  fill: string,
  card: CardAppearance,
  journeyRole: CardOptions["journeyRole"],
  palette: DiagramPalette,
): string {
  const { category, state } = card;
  const { accent } = categoryColors(category, palette);
  const outline = (paint: string): string => svgRect(expandBox(box, -0.5), radius, `fill="none" ${paint}`);
  if (state === "down")
    return svgRect(box, radius, 'fill="url(#down)"') + outline(`stroke="${palette.over}" stroke-dasharray="3 2"`);
  const isFaded = journeyRole === "off-path" && state !== "over";
  const normalOutline =
    journeyRole === "on-path"
      ? `stroke="${palette.brand}"`
      : `stroke="${accent}" stroke-opacity="${isFaded ? 0.32 : 0.42}"`;
  return [
    // Translucent rectangles stand in for shadows, because presentation software drops filters.
    state === "over"
      ? svgRect(expandBox(box, 5), radius + 5, `fill="${palette.over}" fill-opacity="0.14"`)
      : svgRect({ ...box, y: box.y + 1.5 }, radius, 'fill="#000000" fill-opacity="0.06"'),
    svgRect(box, radius, `fill="${fill}"`),
    isFaded ? svgRect(box, radius, `fill="${palette.panel}" fill-opacity="0.45"`) : "",
    outline(state === "ok" ? normalOutline : `stroke="${palette[state]}" stroke-width="2"`),
  ].join("");
}

function drawHeader(box: Box, drawn: DrawnCard, options: CardOptions, palette: DiagramPalette): string {
  const { card } = drawn;
  const { level, isSketch, rows } = options;
  const layout = layoutName(card.name, options);
  const { lines, fontSize, lineHeight, hasTile } = layout;
  const [caption, lastLine] = layoutCaption(card, layout, options);
  const { fontSize: size, headerHeight } = cardScales[level];
  const left = box.x + (hasTile ? nameLeft.besideTile : nameLeft.alone);
  const padding = hasMetricText(level) ? 7 : 2;
  const middle = box.y + (isSketch || card.isSource ? box.height : headerHeight + padding) / 2;
  const nameHeight = lines.length * lineHeight;
  const captionHeight = size + 3;
  const top = middle - (nameHeight + (caption === "" ? 0 : captionHeight)) / 2;
  const nameStyle = { size: fontSize, ink: palette.ink, isStrong: true, isRightToLeft: isRightToLeft(card.name) };
  const drawCaption = (y: number, text: string): string =>
    svgText(left, baselineAt(y + captionHeight / 2, size), text, { size, ink: palette.muted });
  return [
    hasTile ? drawTile(box.x + 9, middle - tileSize / 2, tileSize, drawn, palette) : "",
    ...lines.map((line, index) =>
      svgText(left, baselineAt(top + (index + 0.5) * lineHeight, fontSize), line, nameStyle),
    ),
    drawCaption(top + nameHeight, caption),
    rows.length > 0 ? "" : drawCaption(box.y + box.height - 30, lastLine),
  ].join("");
}

export function drawRiskIcon({ x, y }: Position, severity: Severity, palette: DiagramPalette): string {
  const icon = riskIcons[severity];
  return icon === undefined ? "" : drawIcon(x, y, 16, icon, palette.onOver, palette.over);
}

function drawTag(box: Box, card: CardAppearance, level: CardOptions["level"], palette: DiagramPalette): string {
  const tag = tagAppearance(card);
  if (tag === null) return "";
  const colors = {
    ok: [palette.ink, palette.panel],
    near: [palette.nearTag, palette.onNearTag],
    over: [palette.over, palette.onOver],
  } as const;
  const [fill, ink] = colors[tag.state];
  const size = cardScales[level].fontSize;
  const width = textWidth(tag.text, size, 600) + 2.15 * size;
  const height = level === "whole" ? 20 : level === "medium" ? 23 : 29;
  const x = box.x + (hasMetricText(level) ? box.width - 12 - width : (box.width - width) / 2);
  const y =
    level === "whole" ? box.y - 17 : box.y + box.height + (level === "medium" ? -1 : level === "small" ? 4 : 11);
  const ring = tag.state !== "over" ? "" : ` stroke="${palette.canvas}" stroke-width="1.5"`;
  return [
    svgRect({ x, y, width, height }, height / 2, `fill="${fill}"${ring}`),
    drawIcon(x + 0.54 * size, y + (height - 0.9 * size) / 2, 0.9 * size, tagIcons[tag.icon], ink, "none"),
    svgText(x + 1.74 * size, baselineAt(y + height / 2, size), tag.text, { size, ink, isStrong: true }),
  ].join("");
}

function drawIcon(x: number, y: number, size: number, icon: CardIcon, ink: string, fill: string): string {
  return [
    `<g transform="translate(${num(x)} ${num(y)}) scale(${num(size / 24)})" fill="none" stroke="${ink}" stroke-width="2.2" stroke-linecap="round" stroke-linejoin="round">`,
    `<path d="${icon.outline}" fill="${fill}"/><path d="${icon.mark}"/>`,
    "</g>",
  ].join("");
}
