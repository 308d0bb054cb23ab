import type { GroupAppearance } from "#src/core/appearance/group-appearance.ts";
import type { Box } from "#src/core/design/geometry/box.ts";
import { textWidth } from "#src/core/design/geometry/text-width.ts";
import { truncateToWidth } from "#src/core/design/geometry/wrap-text.ts";
import { sum } from "#src/core/util/collections.ts";
import { formatCount } from "#src/core/util/format.ts";
import { drawBar, drawMetric, metricsLayout, metricWidth } from "./draw-card-metrics.ts";
import { drawTile } from "./draw-tile.ts";
import type { DiagramPalette } from "./palette.ts";
import { baselineAt, svgText } from "./svg-text.ts";

const { inset, fontSize: size } = metricsLayout;
const tileSize = 18;

/** Draws the part of a collapsed group's card below its header, as `group-card.module.css` lays it out. */
export function drawGroupBody({ x, y, width }: Box, group: GroupAppearance, palette: DiagramPalette): string {
  const { card, contents, worstName } = group;
  const { throughput, status, bar } = card;
  const [left, right] = [x + inset, x + width - inset];
  const middle = y + (throughput === null && status === null ? 84 : 60);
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
  const statusLeft = right - metricWidth(status, size);
  return [
    ...tiles,
    drawMetric(left, y + 88, throughput, size, palette),
    svgText(left, y + 106, truncateToWidth(worstName, { size }, statusLeft - left - 6), { size, ink: palette.muted }),
    drawMetric(statusLeft, y + 106, status, size, palette),
    bar === null ? "" : drawBar({ x: left, y: y + 112, width: right - left, height: 4 }, bar, palette),
  ].join("");
}
