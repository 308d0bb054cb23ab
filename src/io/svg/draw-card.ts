import {
  type CardAppearance,
  cardColors,
  formatCardMetric,
  tagAppearance,
} from "#src/analysis/appearance/card-appearance.ts";
import { layoutCard } from "#src/analysis/appearance/card-content.ts";
import { type CardIcon, riskIcons, tagIcons } from "#src/analysis/appearance/card-icons.ts";
import { cardScales, hasMetricText, type NodeDetailLevel } from "#src/analysis/appearance/card-layout.ts";
import type { NumberRow } from "#src/analysis/appearance/card-numbers.ts";
import { shapeMarks } from "#src/analysis/appearance/marks/box-marks.ts";
import { sheetCount } from "#src/analysis/appearance/node-appearance.ts";
import type { DiagramPalette } from "#src/analysis/appearance/palette.ts";
import type { Position } from "#src/core/design/document.ts";
import type { Backdrop } from "#src/core/design/geometry/backdrops.ts";
import { type Box, bottomOf, expandBox, rightOf } from "#src/core/design/geometry/box.ts";
import { textWidth } from "#src/core/design/geometry/text-width.ts";
import { isRightToLeft } from "#src/core/design/geometry/wrap-text.ts";
import { nodeSize } from "#src/core/design/node-sizes.ts";
import { isOutlinedShape, isShape } from "#src/core/design/style/shapes.ts";
import type { Severity } from "#src/core/results/finding.ts";
import { joinNonEmpty } from "#src/core/util/collections.ts";
import { drawBars, drawNumbers, metricsLayout } from "./draw-card-metrics.ts";
import { drawGroupBody } from "./draw-group-body.ts";
import { type DrawnCard, drawBareLogo, drawTile } from "./draw-tile.ts";
import { marksToSvg } from "./marks-to-svg.ts";
import { baselineAt, escapeXml, num, svgRect, svgText, type TextStyle } from "./svg-text.ts";

interface CardOptions {
  readonly textSide?: Backdrop["textSide"] | undefined;
  readonly level: NodeDetailLevel;
  readonly isSketch: boolean;
  readonly keepsIcon: boolean;
  readonly rows: readonly NumberRow[];
  readonly severity: Severity | null;
  /** Whether the selected journey uses the component. Null if no journey is selected. */
  readonly journeyRole: "on-path" | "off-path" | null;
}

const radius = 10;

/** Draws a card as the canvas shows it. Its tooltip has the full name, caption, and numbers. */
export function drawCard(box: Box, drawn: DrawnCard, options: CardOptions, palette: DiagramPalette): string {
  const { node, card, group } = drawn;
  if (isOutlinedShape(node)) return marksToSvg(shapeMarks(node, box, palette, options.textSide));
  const { level, severity, journeyRole } = options;
  const isSketch = (options.isSketch && group === undefined) || isShape(node);
  const isIcon = node.cardStyle === "icon" && group === undefined;
  const isBare = isIcon && card.state === "ok" && card.color === undefined && journeyRole !== "on-path";
  const { onOver } = palette;
  const isOver = card.state === "over";
  const inks = isOver ? { ...palette, ink: onOver, muted: onOver, overText: onOver, bar: onOver } : palette;
  const fill = isOver ? palette.over : cardColors(card, palette).tint;
  const numbers = [card.throughput, card.status].map((metric) => metric !== null && formatCardMetric(metric));
  return [
    `<g><title>${escapeXml(joinNonEmpty([card.name, card.caption, card.zones, ...numbers], ", "))}</title>`,
    hasMetricText(level) && !isIcon ? drawSheets(box, card, palette) : "",
    isBare ? "" : drawFace(box, fill, card, journeyRole, palette),
    drawHeader(box, drawn, { ...options, isSketch }, inks),
    isSketch || card.isSource
      ? ""
      : drawBody(box, drawn, level, inks) + drawNumbers(box, options.rows, level, fill, inks),
    severity === null ? "" : drawRiskIcon({ x: rightOf(box) - 9, y: box.y - 7 }, severity, palette),
    drawTag(box, card, level, palette),
    "</g>",
  ].join("");
}

function drawBody(box: Box, { card, group }: DrawnCard, level: NodeDetailLevel, palette: DiagramPalette): string {
  const x = box.x + metricsLayout.inset;
  const height = hasMetricText(level) ? 4 : 6;
  const track = { x, y: bottomOf(box) - 6 - height, width: box.width - 2 * metricsLayout.inset, height };
  const bar = card.bar === null ? "" : drawBars(track, card.shardBars ?? [card.bar], palette);
  if (group === undefined) return bar;
  if (hasMetricText(level)) return drawGroupBody(box, group, palette) + bar;
  return svgText(x, box.y + 82, card.caption, { size: 20, ink: palette.ink }) + bar;
}

function drawSheets(box: Box, card: CardAppearance, palette: DiagramPalette): string {
  const { machineCount, state } = card;
  const { accent, tint } = cardColors(card, palette);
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
  const { state, color } = card;
  const { accent } = cardColors(card, palette);
  const outline = (paint: string): string => svgRect(expandBox(box, -0.5), radius, `fill="none" ${paint}`);
  if (state === "down")
    return svgRect(box, radius, 'fill="url(#down)"') + outline(`stroke="${palette.over}" stroke-dasharray="3 2"`);
  const isFaded = journeyRole === "off-path" && state !== "over";
  const normalOutline =
    journeyRole === "on-path"
      ? `stroke="${palette.brand}"`
      : `stroke="${accent}" stroke-opacity="${isFaded ? 0.32 : color ? 1 : 0.42}"`;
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
  const { card, node, group } = drawn;
  // A collapsed group lists its contents below a header of the default size.
  const cardStyle = group ? undefined : node.cardStyle;
  const content = layoutCard({ ...card, description: node.description, cardStyle }, group ? nodeSize : box, options);
  const { isStacked, tile, text, name, description, data } = content;
  const x = box.x + text.x + (isStacked ? text.width / 2 : 0);
  let top = box.y + text.y;
  const drawLine = (line: string, height: number, style: TextStyle): string => {
    top += height;
    return svgText(x, baselineAt(top - height / 2, style.size), line, {
      ...style,
      align: isStacked ? "middle" : "left",
    });
  };
  const nameStyle = { size: name.fontSize, ink: palette.ink, isStrong: true, isRightToLeft: isRightToLeft(card.name) };
  const muted = { size: cardScales[options.level].fontSize, ink: palette.muted };
  const drawIconAt = (left: number, y: number, size: number): string =>
    cardStyle === "icon" && drawn.logo !== null
      ? drawBareLogo(left, y, size, drawn.logo, palette)
      : drawTile(left, y, size, drawn, palette);
  const header = [
    tile === null ? "" : drawIconAt(box.x + tile.x, box.y + tile.y, tile.width),
    ...name.lines.map((line) => drawLine(line, name.lineHeight, nameStyle)),
    ...description.lines.map((line) =>
      drawLine(line, description.lineHeight, { ...muted, size: description.fontSize }),
    ),
    ...data.lines.map((line) => drawLine(line, data.lineHeight, { ...muted, size: data.fontSize })),
    drawLine(content.caption, muted.size + 3, muted),
  ].join("");
  top = bottomOf(box) - 30;
  return options.rows.length > 0 ? header : header + drawLine(content.lastLine, muted.size + 3, muted);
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
  const y = level === "whole" ? box.y - 17 : bottomOf(box) + (level === "medium" || level === "small" ? -1 : 16);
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
