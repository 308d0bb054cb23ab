import { cardScales, type NodeDetailLevel } from "#src/analysis/appearance/card-layout.ts";
import { hasFill, type IconLayout } from "#src/analysis/appearance/icon-layout.ts";
import { exactTextMarks } from "#src/analysis/appearance/marks/text-marks.ts";
import { type DiagramPalette, palettes, resolveColor } from "#src/analysis/appearance/palette.ts";
import { type Box, boxAround, centerOf, expandBox, moveBox, rightOf } from "#src/core/design/geometry/box.ts";
import type { FittedText } from "#src/core/design/geometry/shrink-to-fit.ts";
import { isRightToLeft } from "#src/core/design/geometry/wrap-text.ts";
import { type DrawnCard, drawBareLogo, drawTile } from "./draw-tile.ts";
import { marksToSvg } from "./marks-to-svg.ts";
import { baselineAt, svgRect, svgText, type TextStyle } from "./svg-text.ts";

interface IconPaint {
  readonly level: NodeDetailLevel;
  /** The color around an icon that has a status. */
  readonly ring: string | null;
  readonly palette: DiagramPalette;
  /** The palette for the text on the label's fill. */
  readonly inks: DiagramPalette;
}

const ringWidth = 3;
const anchors = { left: ["left", 0], center: ["middle", 0.5], right: ["right", 1] } as const;

/** Draws the icon and the text of a node in the icon style, as `IconCard` does. */
export function drawIconCard(box: Box, drawn: DrawnCard, layout: IconLayout, paint: IconPaint): string {
  const { ring, palette } = paint;
  const icon = moveBox(layout.icon, box);
  const side = Math.max(icon.width, icon.height);
  const { x, y } = boxAround(centerOf(icon), { width: side, height: side });
  const isSeeThrough = drawn.node.fontSize !== undefined && palette.panel === palettes.light.panel;
  const logoPalette = isSeeThrough ? { ...palette, logoTile: "none" } : palette;
  const size = cardScales[paint.level].fontSize;
  return [
    ring === null
      ? ""
      : svgRect(expandBox(icon, ringWidth / 2), 7, `fill="none" stroke="${ring}" stroke-width="${ringWidth}"`),
    drawn.logo === null ? drawTile(x, y, side, drawn, palette) : drawBareLogo(x, y, side, drawn.logo, logoPalette),
    svgText(rightOf(icon) + 5, baselineAt(icon.y + 0.6 * size, size), layout.count, { size, ink: palette.muted }),
    drawText(moveBox(layout.text, box), drawn, layout, paint.inks),
  ].join("");
}

function drawText(box: Box, { card, node }: DrawnCard, layout: IconLayout, inks: DiagramPalette): string {
  const [align, fraction] = anchors[layout.align];
  const x = box.x + fraction * box.width;
  const ink = resolveColor((!hasFill(card) && node.textColor) || "ink", inks);
  let top = box.y;
  const drawBlock = ({ lines, fontSize, lineHeight }: FittedText, style: Omit<TextStyle, "size">): string[] =>
    lines.map((line) => {
      top += lineHeight;
      return svgText(x, baselineAt(top - lineHeight / 2, fontSize), line, { ...style, size: fontSize, align });
    });
  const fill = hasFill(card) ? undefined : node.fillColor;
  const drawName = (): string[] => {
    const { exact } = layout;
    if (exact === undefined)
      return [
        ...drawBlock(layout.name, { ink, isStrong: layout.isBold, isRightToLeft: isRightToLeft(card.name) }),
        ...drawBlock(layout.description, { ink: node.fontSize === undefined ? inks.muted : ink }),
      ];
    top += box.height;
    return [marksToSvg(exactTextMarks({ ...exact, area: moveBox(exact.area, box) }, ink, inks))];
  };
  return [
    fill === undefined ? "" : svgRect(box, 0, `fill="${resolveColor(fill, inks)}"`),
    ...drawName(),
    ...drawBlock(layout.data, { ink: inks.muted }),
  ].join("");
}
