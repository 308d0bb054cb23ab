import type { GroupAppearance } from "#src/analysis/appearance/group-appearance.ts";
import type { DiagramPalette } from "#src/analysis/appearance/palette.ts";
import type { Box } from "#src/core/design/geometry/box.ts";
import { textWidth } from "#src/core/design/geometry/text-width.ts";
import { sum } from "#src/core/util/collections.ts";
import { formatCount } from "#src/core/util/format.ts";
import { metricsLayout } from "./draw-card-metrics.ts";
import { drawTile } from "./draw-tile.ts";
import { baselineAt, svgText } from "./svg-text.ts";

const { inset, fontSize: size } = metricsLayout;
const tileSize = 18;

/** Draws the list of a collapsed group's contents, as `group-card.module.css` lays it out. */
export function drawGroupBody({ x, y, width }: Box, group: GroupAppearance, palette: DiagramPalette): string {
  const { card, contents } = group;
  const [left, right] = [x + inset, x + width - inset];
  const middle = y + 64;
  const widths = contents.map(({ count }) => tileSize + 3 + textWidth(formatCount(count), size));
  const freeWidth = right - left - sum(widths);
  const gap = Math.min(9, freeWidth / Math.max(1, contents.length - 1));
  const tiles = contents.map(({ category, kind, count }, index) => {
    const start = widths.slice(0, index).reduce((sum, one) => sum + one + gap, left);
    const drawn = { node: { id: "", kind }, card: { ...card, name: "", category, state: "ok" }, logo: null } as const;
    return (
      drawTile(start, middle - tileSize / 2, tileSize, drawn, palette) +
      svgText(start + tileSize + 3, baselineAt(middle, size), formatCount(count), { size, ink: palette.ink })
    );
  });
  return tiles.join("");
}
