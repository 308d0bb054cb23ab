import { type CardMetric, formatCardMetric } from "#src/analysis/appearance/card-appearance.ts";
import type { NodeDetailLevel } from "#src/analysis/appearance/card-layout.ts";
import { minRowGap, type NumberRow, numberFontSize, rowBottoms } from "#src/analysis/appearance/card-numbers.ts";
import type { DiagramPalette } from "#src/analysis/appearance/palette.ts";
import type { Bar } from "#src/analysis/appearance/shard-bars.ts";
import { type Box, bottomOf } from "#src/core/design/geometry/box.ts";
import { textWidth } from "#src/core/design/geometry/text-width.ts";
import { baselineAt, svgRect, svgText } from "./svg-text.ts";

/** Positions in a full card, from its edges. The GIF export draws its metrics at the same positions. */
export const metricsLayout = { inset: 11, fontSize: 13, baseline: 62, barTop: 68 } as const;

/** Defines the hatch pattern that marks a card that's down, without relying on color. */
export function definePatterns({ over, canvas }: DiagramPalette): string {
  return `<pattern id="down" width="8" height="8" patternUnits="userSpaceOnUse" patternTransform="rotate(45)"><rect width="8" height="8" fill="${canvas}"/><rect width="2" height="8" fill="${over}" fill-opacity="0.11"/></pattern>`;
}

/** Extends a card's box over its numbers, which hang below the smallest cards. */
export function withNumbers(card: Box, rows: readonly NumberRow[], level: NodeDetailLevel): Box {
  const overhang = rows.length === 0 ? 0 : Math.max(0, -rowBottoms[level]);
  return { ...card, height: card.height + overhang };
}

interface RowPaint {
  readonly fill: string;
  /** Emphasizes a routine status, which is otherwise quieter than the rate. */
  readonly statusInk: string | null;
}

/** Draws rows above the bar. On a tiny card, they cover it with the card's `fill`. */
export function drawNumbers(
  card: Box,
  rows: readonly NumberRow[],
  level: NodeDetailLevel,
  { fill, statusInk }: RowPaint,
  palette: DiagramPalette,
): string {
  const fontSize = numberFontSize(level);
  const height = Math.max(18, fontSize);
  const widthOf = (metric: CardMetric | null): number => runsOf(metric, fontSize).at(-1)?.end ?? 0;
  const drawn = rows.flatMap(([left, right], index) => {
    const isQuiet = statusInk === null && right?.state === "ok";
    const status = isQuiet ? { value: "", label: formatCardMetric(right) } : right;
    const width = Math.max(card.width - 2 * metricsLayout.inset, widthOf(left) + minRowGap + widthOf(status));
    const x = card.x + (card.width - width) / 2;
    const y = bottomOf(card) - rowBottoms[level] - (rows.length - index) * height;
    const baseline = baselineAt(y + height / 2, fontSize);
    return [
      level === "tiny" ? svgRect({ x, y, width, height }, 4, `fill="${fill}"`) : "",
      drawMetric(x, baseline, left, fontSize, palette),
      drawMetric(x + width - widthOf(status), baseline, status, fontSize, {
        ...palette,
        ink: statusInk ?? palette.ink,
      }),
    ];
  });
  return drawn.join("");
}

/** Splits a metric into runs of one font weight, each with its offset from the left. */
function runsOf(metric: CardMetric | null, size: number) {
  const space = 0.22 * size;
  let end = -space;
  return [metric?.prefix, metric?.value, metric?.label].flatMap((text = "", index) => {
    if (text === "") return [];
    const isStrong = index === 1;
    const start = end + space;
    end = start + textWidth(text, size, isStrong ? 600 : 400);
    return [{ text, isStrong, start, end }];
  });
}

function drawMetric(x: number, y: number, metric: CardMetric | null, size: number, palette: DiagramPalette): string {
  const stateInk = { ok: null, near: palette.nearText, over: palette.overText }[metric?.state ?? "ok"];
  return runsOf(metric, size)
    .map(({ text, isStrong, start }) =>
      svgText(x + start, y, text, { size, isStrong, ink: stateInk ?? (isStrong ? palette.ink : palette.muted) }),
    )
    .join("");
}

/** Draws a bar, with one segment for each shard. */
export function drawBars(box: Box, bars: readonly Bar[], palette: DiagramPalette): string {
  const pitch = (box.width + 2) / bars.length;
  const radius = box.height / 2;
  const drawn = bars.map(({ state, fill }, index) => {
    const track = { ...box, x: box.x + index * pitch, width: pitch - 2 };
    if (state === "down") return svgRect(track, radius, `fill="none" stroke="${palette.overText}"`);
    const paint = `fill="${{ ok: palette.bar, near: palette.near, over: palette.overText }[state]}"`;
    const filled = fill === 0 ? "" : svgRect({ ...track, width: Math.max(3, fill * track.width) }, radius, paint);
    return svgRect(track, radius, `${paint} fill-opacity="0.22"`) + filled;
  });
  return drawn.join("");
}
