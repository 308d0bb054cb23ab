import { barAt, type CardAppearance, tagAppearance, tagOf } from "#src/core/appearance/card-appearance.ts";
import { type CardIcon, riskIcons, tagIcons } from "#src/core/appearance/card-icons.ts";
import {
  captionFontSize,
  cardScales,
  fitCaption,
  hasMetricText,
  layoutName,
  type NodeDetailLevel,
  nameLeft,
} from "#src/core/appearance/card-layout.ts";
import { sheetCount } from "#src/core/appearance/node-appearance.ts";
import { tileSize } from "#src/core/appearance/tile-shapes.ts";
import type { Position } from "#src/core/design/document.ts";
import { type Box, expandBox } from "#src/core/design/geometry/box.ts";
import { textWidth } from "#src/core/design/geometry/text-width.ts";
import { isRightToLeft } from "#src/core/design/geometry/wrap-text.ts";
import type { Severity } from "#src/core/results/finding.ts";
import { joinNonEmpty } from "#src/core/util/collections.ts";
import { drawBar, drawCardMetrics, drawCompactMetrics, metricsLayout } from "./draw-card-metrics.ts";
import { drawGroupBody } from "./draw-group-body.ts";
import { type DrawnCard, drawTile } from "./draw-tile.ts";
import { categoryColors, type DiagramPalette } from "./palette.ts";
import { baselineAt, escapeXml, num, svgRect, svgText } from "./svg-text.ts";

export interface CardOptions {
  readonly level: NodeDetailLevel;
  readonly isSketch: boolean;
  readonly severity: Severity | null;
  /** Whether the selected journey uses the component. Null if no journey is selected. */
  readonly journeyRole: "on-path" | "off-path" | null;
}

const radius = 10;
const captionLineHeight = 16;

/** Draws a card as the canvas shows it. Its tooltip has the full name and caption. */
export function drawCard(box: Box, drawn: DrawnCard, options: CardOptions, palette: DiagramPalette): string {
  const { card, group } = drawn;
  const { level, severity, journeyRole } = options;
  const isSketch = options.isSketch && group === undefined;
  const isNameOnly = isSketch || (!hasMetricText(level) && barAt(card, level) === null && group === undefined);
  const header = { ...box, height: isNameOnly ? box.height : cardScales[level].headerHeight + 1 };
  const bodyPalette = journeyRole === "off-path" ? { ...palette, ink: palette.muted } : palette;
  return [
    `<g><title>${escapeXml(joinNonEmpty([card.name, card.caption], ", "))}</title>`,
    hasMetricText(level) ? drawSheets(box, card, palette) : "",
    drawFace(box, header.height, card, journeyRole, palette),
    drawHeader(header, drawn, { ...options, isSketch }, palette),
    isNameOnly ? "" : drawBody(box, drawn, level, bodyPalette),
    severity === null || level !== "whole"
      ? ""
      : drawRiskIcon({ x: box.x + box.width - 22, y: box.y + 8 }, severity, card.state, palette),
    drawTag(box, card, level, palette),
    "</g>",
  ].join("");
}

function drawBody(box: Box, { card, group }: DrawnCard, level: NodeDetailLevel, palette: DiagramPalette): string {
  if (hasMetricText(level)) {
    if (group !== undefined) return drawGroupBody(box, group, palette);
    return (level === "whole" ? drawCardMetrics : drawCompactMetrics)(box, card, palette);
  }
  const x = box.x + metricsLayout.inset;
  const y = box.y + box.height - 4 - (74 - cardScales[level].headerHeight) / 2;
  const bar = barAt(card, level);
  const track = { x, y, width: box.width - 2 * metricsLayout.inset, height: 6 };
  return (
    (group === undefined ? "" : svgText(x, box.y + 93, card.caption, { size: 20, ink: palette.muted })) +
    (bar === null ? "" : drawBar(track, bar, palette))
  );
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
  headerHeight: number,
  card: CardAppearance,
  journeyRole: CardOptions["journeyRole"],
  palette: DiagramPalette,
): string {
  const { x, y, width, height } = box;
  const { category, state } = card;
  const { accent, tint } = categoryColors(category, palette);
  const outline = (paint: string): string => svgRect(expandBox(box, -0.5), radius, `fill="none" ${paint}`);
  if (state === "down")
    return svgRect(box, radius, 'fill="url(#down)"') + outline(`stroke="${palette.over}" stroke-dasharray="3 2"`);
  const hasMetrics = headerHeight < height;
  const arc = `a${radius} ${radius} 0 0 1 ${radius}`;
  const headerPath = `M${num(x)} ${num(y + headerHeight)}V${num(y + radius)}${arc} ${-radius}h${num(width - 2 * radius)}${arc} ${radius}V${num(y + headerHeight)}Z`;
  const isFaded = journeyRole === "off-path" && state !== "over";
  const normalOutline =
    journeyRole === "on-path"
      ? `stroke="${palette.brand}"`
      : `stroke="${accent}" stroke-opacity="${isFaded ? 0.32 : 0.42}"`;
  const hasDivider = hasMetrics && state !== "over" && (category === "external" || category === "platform");
  return [
    // Translucent rectangles stand in for shadows, because presentation software drops filters.
    state === "over"
      ? svgRect(expandBox(box, 5), radius + 5, `fill="${palette.over}" fill-opacity="0.14"`)
      : svgRect({ ...box, y: y + 1.5 }, radius, 'fill="#000000" fill-opacity="0.06"'),
    svgRect(box, radius, `fill="${hasMetrics ? palette.panel : state === "over" ? palette.over : tint}"`),
    hasMetrics
      ? `<path d="${headerPath}" fill="${state === "over" ? palette.over : tint}"${isFaded ? ' fill-opacity="0.55"' : ""}/>`
      : "",
    hasDivider ? `<path d="M${num(x)} ${num(y + headerHeight)}h${num(width)}" stroke="${palette.track}"/>` : "",
    outline(state === "ok" ? normalOutline : `stroke="${palette[state]}" stroke-width="2"`),
  ].join("");
}

function drawHeader(header: Box, drawn: DrawnCard, options: CardOptions, palette: DiagramPalette): string {
  const { card } = drawn;
  const { level, isSketch, severity } = options;
  const nameOptions = { level, isSketch, hasRisk: severity !== null };
  const layout = layoutName(card.name, nameOptions);
  const { lines, fontSize, lineHeight, hasTile } = layout;
  const caption = fitCaption(card.caption, layout, nameOptions);
  const left = header.x + (hasTile ? nameLeft.besideTile : nameLeft.alone);
  const middle = header.y + header.height / 2 + (isSketch ? 0 : 1);
  const nameHeight = lines.length * lineHeight;
  const top = middle - (nameHeight + (caption === "" ? 0 : captionLineHeight)) / 2;
  const [ink, muted] = card.state === "over" ? [palette.onOver, palette.onOver] : [palette.ink, palette.muted];
  const nameStyle = { size: fontSize, ink, isStrong: true, isRightToLeft: isRightToLeft(card.name) };
  const captionBaseline = baselineAt(top + nameHeight + captionLineHeight / 2, captionFontSize);
  const hasBadge =
    caption === "" && card.countBadge !== "" && (level === "whole" ? tagOf(card) === null : level === "medium");
  return [
    hasTile ? drawTile(header.x + 9, middle - tileSize / 2, tileSize, drawn, palette) : "",
    ...lines.map((line, index) =>
      svgText(left, baselineAt(top + (index + 0.5) * lineHeight, fontSize), line, nameStyle),
    ),
    svgText(left, captionBaseline, caption, { size: captionFontSize, ink: muted }),
    hasBadge ? drawCountBadge(header, card, cardScales[level].fontSize, palette) : "",
  ].join("");
}

function drawCountBadge({ x, y, width }: Box, card: CardAppearance, size: number, palette: DiagramPalette): string {
  const text = card.countBadge;
  const badgeWidth = textWidth(text, size, 600) + 0.8 * size;
  const badge = {
    x: x + width + 0.36 * size - badgeWidth,
    y: y + 5 - 1.35 * size,
    width: badgeWidth,
    height: 1.35 * size,
  };
  const { accent } = categoryColors(card.category, palette);
  const style = { size, ink: palette.ink, isStrong: true, align: "middle" } as const;
  return (
    svgRect(badge, badge.height / 2, `fill="${palette.panel}" stroke="${accent}" stroke-opacity="0.42"`) +
    svgText(badge.x + badgeWidth / 2, baselineAt(badge.y + badge.height / 2, size), text, style)
  );
}

export function drawRiskIcon(
  { x, y }: Position,
  severity: Severity,
  state: CardAppearance["state"],
  palette: DiagramPalette,
): string {
  const icon = riskIcons[severity];
  const severityInk = icon.isFilled ? palette.over : severity === "medium" ? palette.nearText : palette.muted;
  const [ink, markInk] = state === "over" ? [palette.onOver, palette.over] : [severityInk, palette.onOver];
  return drawIcon(x, y, 14, icon, ink, icon.isFilled ? markInk : null);
}

function drawTag(box: Box, card: CardAppearance, level: CardOptions["level"], palette: DiagramPalette): string {
  const tag = tagAppearance(card, level);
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
  const x = box.x + (hasMetricText(level) ? box.width - 6 - width : (box.width - width) / 2);
  const y = level === "whole" ? box.y - 17 : box.y + box.height + (level === "medium" ? -1 : 4);
  const ring = tag.state !== "over" ? "" : ` stroke="${palette.canvas}" stroke-width="1.5"`;
  return [
    svgRect({ x, y, width, height }, height / 2, `fill="${fill}"${ring}`),
    drawIcon(x + 0.54 * size, y + (height - 0.9 * size) / 2, 0.9 * size, tagIcons[tag.icon], ink, null),
    svgText(x + 1.74 * size, baselineAt(y + height / 2, size), tag.text, { size, ink, isStrong: true }),
  ].join("");
}

/** If `markInk` is set, fills the outline and draws the mark on top in that color. */
function drawIcon(x: number, y: number, size: number, icon: CardIcon, ink: string, markInk: string | null): string {
  return [
    `<g transform="translate(${num(x)} ${num(y)}) scale(${num(size / 24)})" fill="none" stroke="${ink}" stroke-width="2.2" stroke-linecap="round" stroke-linejoin="round">`,
    markInk === null
      ? `<path d="${icon.outline}${icon.mark}"/>`
      : `<path d="${icon.outline}" fill="${ink}"/><path d="${icon.mark}" stroke="${markInk}"/>`,
    "</g>",
  ].join("");
}
