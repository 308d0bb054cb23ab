import { type CardAppearance, cardColors, formatCardMetric } from "#src/analysis/appearance/card-appearance.ts";
import { layoutCard } from "#src/analysis/appearance/card-content.ts";
import { type CardIcon, riskIcons } from "#src/analysis/appearance/card-icons.ts";
import { cardScales, hasMetricText, type NodeDetailLevel } from "#src/analysis/appearance/card-layout.ts";
import { barBottoms, type NumberRow } from "#src/analysis/appearance/card-numbers.ts";
import { type CardTone, describeStatus, tagAppearance, toneOf } from "#src/analysis/appearance/card-status.ts";
import { hasFill, type IconLayout } from "#src/analysis/appearance/icon-layout.ts";
import { shapeMarks } from "#src/analysis/appearance/marks/box-marks.ts";
import { sheetCount } from "#src/analysis/appearance/node-appearance.ts";
import type { DiagramPalette } from "#src/analysis/appearance/palette.ts";
import type { Position } from "#src/core/design/document.ts";
import type { Backdrop } from "#src/core/design/geometry/backdrops.ts";
import { type Box, bottomOf, centerOf, expandBox, moveBox, rightOf } from "#src/core/design/geometry/box.ts";
import { isRightToLeft } from "#src/core/design/geometry/wrap-text.ts";
import { nodeSize } from "#src/core/design/node-sizes.ts";
import { isOutlinedShape, isShape, outlineOf } from "#src/core/design/style/shapes.ts";
import type { Severity } from "#src/core/results/finding.ts";
import { joinNonEmpty } from "#src/core/util/collections.ts";
import { drawBars, drawNumbers, metricsLayout } from "./draw-card-metrics.ts";
import { drawGroupBody } from "./draw-group-body.ts";
import { drawIconCard } from "./draw-icon-card.ts";
import { drawOutline } from "./draw-outline.ts";
import { type DrawnCard, drawTile } from "./draw-tile.ts";
import { marksToSvg } from "./marks-to-svg.ts";
import { baselineAt, escapeXml, num, svgPill, svgRect, svgText, type TextStyle } from "./svg-text.ts";

interface CardOptions {
  readonly textSide?: Backdrop["textSide"] | undefined;
  readonly level: NodeDetailLevel;
  readonly isSketch: boolean;
  readonly keepsIcon: boolean;
  /** Set for the icon style. */
  readonly icon: IconLayout | undefined;
  readonly rows: readonly NumberRow[];
  readonly severity: Severity | null;
  /** The box of the status tag, if the card has one. */
  readonly tag: Box | undefined;
  /** Whether the selected journey uses the component. Null if no journey is selected. */
  readonly journeyRole: "on-path" | "off-path" | null;
}

const radius = 10;

/** Draws a card as the canvas shows it. Its tooltip has the full name, caption, and numbers. */
export function drawCard(box: Box, drawn: DrawnCard, options: CardOptions, palette: DiagramPalette): string {
  const { node, card, group } = drawn;
  if (isOutlinedShape(node)) return marksToSvg(shapeMarks(node, box, palette, options.textSide));
  const { level, severity, journeyRole, icon } = options;
  const isSketch = (options.isSketch && group === undefined) || isShape(node);
  const tone = toneOf(card);
  const paint = paintOf(card, tone, palette);
  const { inks } = paint;
  const numbers = [card.throughput, card.status].map((metric) => metric !== null && formatCardMetric(metric));
  const title = joinNonEmpty([card.name, card.caption, card.zones, ...numbers, ...describeStatus(card)], ", ");
  const hasSheets = hasMetricText(level) && !icon && (group !== undefined || !card.isAnalyzed);
  // The label of an icon has the fill and the metrics of a card.
  const face = icon ? moveBox(icon.box, box) : box;
  const corner = icon ? moveBox(icon.icon, box) : box;
  const numbersBox = icon ? { ...face, x: centerOf(face).x, width: 0 } : face;
  const hasFace = !icon || (hasFill(card) && face.height > 0);
  const drawContent = (): readonly string[] => [
    hasSheets ? drawSheets(box, card, palette) : "",
    hasFace ? drawFace(face, paint, card, journeyRole, palette) : "",
    icon
      ? drawIconCard(box, drawn, icon, { level, ring: ringOf(card, paint, journeyRole, palette), palette, inks })
      : drawHeader(box, drawn, { ...options, isSketch }, inks),
    isSketch ? "" : drawBody(face, drawn, level, inks) + drawNumbers(numbersBox, options.rows, level, paint, inks),
  ];
  const placed = { ...drawn, box, level, rows: options.rows };
  return [
    `<g><title>${escapeXml(title)}</title>`,
    ...(outlineOf(node) ? [drawOutline(placed, journeyRole === "on-path", palette)] : drawContent()),
    severity === null ? "" : drawRiskIcon({ x: rightOf(corner) - 9, y: corner.y - 7 }, severity, palette),
    options.tag === undefined ? "" : drawTag(options.tag, card, level, palette),
    "</g>",
  ].join("");
}

interface CardPaint {
  readonly fill: string;
  /** The color of a thick outline. */
  readonly ring: string | null;
  readonly statusInk: string | null;
  /** The palette for everything on the fill. */
  readonly inks: DiagramPalette;
}

/** Returns the colors that `card.module.css` gives a tone. */
function paintOf(card: CardAppearance, tone: CardTone, palette: DiagramPalette): CardPaint {
  const { near, over, onOver, brand } = palette;
  const plain: CardPaint = {
    fill: cardColors(card, palette).tint,
    ring: null,
    statusInk: card.journeyRole ? brand : null,
    inks: card.journeyRole ? { ...palette, bar: brand } : palette,
  };
  switch (tone) {
    case "idle":
      return { ...plain, fill: palette.canvas, inks: { ...palette, ink: palette.muted } };
    case "slowest":
      return { ...plain, fill: palette.wash, ring: brand };
    case "limit":
      return { fill: palette.nearWash, ring: near, statusInk: palette.ink, inks: { ...palette, bar: near } };
    case "near":
      return { ...plain, ring: near };
    case "alert":
      return { ...plain, fill: palette.overWash, ring: over };
    case "over": {
      const text = { ink: onOver, muted: onOver, overText: onOver, nearText: onOver };
      return { fill: over, ring: over, statusInk: onOver, inks: { ...palette, ...text, bar: onOver, near: onOver } };
    }
    default:
      return plain;
  }
}

/** Returns the color of the ring around an icon, if it has one. */
function ringOf(
  card: CardAppearance,
  { ring }: CardPaint,
  role: CardOptions["journeyRole"],
  palette: DiagramPalette,
): string | null {
  if (card.state === "down") return palette.over;
  if (ring === null && role === "on-path") return palette.brand;
  return ring ?? (hasFill(card) ? cardColors(card, palette).accent : null);
}

function drawBody(box: Box, { card, group }: DrawnCard, level: NodeDetailLevel, palette: DiagramPalette): string {
  const x = box.x + metricsLayout.inset;
  const height = level === "tiny" ? 6 : 4;
  const track = {
    x,
    y: bottomOf(box) - barBottoms[level] - height,
    width: box.width - 2 * metricsLayout.inset,
    height,
  };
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
  { fill, ring }: CardPaint,
  card: CardAppearance,
  journeyRole: CardOptions["journeyRole"],
  palette: DiagramPalette,
): string {
  const { state, color } = card;
  const { accent } = cardColors(card, palette);
  const outline = (paint: string): string => svgRect(expandBox(box, -0.5), radius, `fill="none" ${paint}`);
  if (state === "down")
    return svgRect(box, radius, 'fill="url(#down)"') + outline(`stroke="${palette.over}" stroke-dasharray="3 2"`);
  if (toneOf(card) === "idle")
    return (
      svgRect(box, radius, `fill="${fill}"`) +
      outline(`stroke="${color ? accent : palette.fieldLine}" stroke-dasharray="3 2"`)
    );
  const thinOutline =
    journeyRole === "on-path" ? `stroke="${palette.brand}"` : `stroke="${accent}" stroke-opacity="${color ? 1 : 0.42}"`;
  return [
    // A translucent rectangle stands in for a shadow, because presentation software drops filters.
    svgRect({ ...box, y: box.y + 1.5 }, radius, 'fill="#000000" fill-opacity="0.06"'),
    svgRect(box, radius, `fill="${fill}"`),
    outline(ring === null ? thinOutline : `stroke="${ring}" stroke-width="2.5"`),
  ].join("");
}

function drawHeader(box: Box, drawn: DrawnCard, options: CardOptions, palette: DiagramPalette): string {
  const { card, node, group } = drawn;
  // A collapsed group lists its contents below a header of the default size.
  const content = layoutCard({ ...card, description: node.description }, group ? nodeSize : box, options);
  const { isStacked, tile, text, name, description, data, count } = content;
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
  const header = [
    tile === null ? "" : drawTile(box.x + tile.x, box.y + tile.y, tile.width, drawn, palette),
    ...name.lines.map((line) => drawLine(line, name.lineHeight, nameStyle)),
    ...description.lines.map((line) =>
      drawLine(line, description.lineHeight, { ...muted, size: description.fontSize }),
    ),
    ...data.lines.map((line) => drawLine(line, data.lineHeight, { ...muted, size: data.fontSize })),
    drawLine(content.caption, muted.size + 3, muted),
  ].join("");
  if (count === null) return header;
  const baseline = baselineAt(box.y + count.y + count.height / 2, muted.size);
  return header + svgText(box.x + count.x, baseline, card.count ?? "", muted);
}

export function drawRiskIcon({ x, y }: Position, severity: Severity, palette: DiagramPalette): string {
  const icon = riskIcons[severity];
  return icon === undefined ? "" : drawIcon(x, y, 16, icon, palette.onOver, palette.over);
}

function drawTag(box: Box, card: CardAppearance, level: CardOptions["level"], palette: DiagramPalette): string {
  const tag = tagAppearance(card);
  if (tag === null) return "";
  const colors = {
    plain: [palette.ink, palette.panel],
    slowest: [palette.brand, palette.onBrand],
    limit: [palette.nearText, palette.panel],
    near: [palette.nearTag, palette.onNearTag],
    over: [palette.over, palette.onOver],
  } as const;
  const [fill, ink] = colors[tag.tone];
  return svgPill(box, `fill="${fill}"`, tag.text, { size: cardScales[level].fontSize, ink, isStrong: true });
}

function drawIcon(x: number, y: number, size: number, icon: CardIcon, ink: string, fill: string): string {
  return [
    `<g transform="translate(${num(x)} ${num(y)}) scale(${num(size / 24)})" fill="none" stroke="${ink}" stroke-width="2.2" stroke-linecap="round" stroke-linejoin="round">`,
    `<path d="${icon.outline}" fill="${fill}"/><path d="${icon.mark}"/>`,
    "</g>",
  ].join("");
}
