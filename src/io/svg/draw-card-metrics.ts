import { type CardAppearance, type CardMetric, compactMetricOf } from "#src/core/appearance/card-appearance.ts";
import { cardScales } from "#src/core/appearance/card-layout.ts";
import { type Bar, shardBarWidth } from "#src/core/appearance/shard-bars.ts";
import type { Box } from "#src/core/design/geometry/box.ts";
import { textWidth } from "#src/core/design/geometry/text-width.ts";
import type { DiagramPalette } from "./palette.ts";
import { svgRect, svgText } from "./svg-text.ts";

/** Positions in a full card, from its edges. The GIF export draws its metrics at the same positions. */
export const metricsLayout = { inset: 11, fontSize: 13, baseline: 60, baselineWithoutBar: 64, barTop: 66 } as const;
const { inset, fontSize } = metricsLayout;

/** Defines the hatch patterns that mark an overloaded bar and a card that's down, without relying on color. */
export function definePatterns({ over, panel, canvas }: DiagramPalette): string {
  const pattern = (id: string, size: number, fill: string, stripe: string): string =>
    `<pattern id="${id}" width="${size}" height="${size}" patternUnits="userSpaceOnUse" patternTransform="rotate(45)"><rect width="${size}" height="${size}" fill="${fill}"/><rect width="2" height="${size}" ${stripe}/></pattern>`;
  return (
    pattern("over", 5, over, `fill="${panel}" fill-opacity="0.45"`) +
    pattern("down", 8, canvas, `fill="${over}" fill-opacity="0.11"`)
  );
}

export function drawCardMetrics({ x, y, width }: Box, card: CardAppearance, palette: DiagramPalette): string {
  const { throughput, status, bar, shardBars } = card;
  const [left, right] = [x + inset, x + width - inset];
  const baseline = y + (bar === null || shardBars !== null ? metricsLayout.baselineWithoutBar : metricsLayout.baseline);
  if (shardBars !== null)
    return drawMetric(left, baseline, status, fontSize, palette) + drawShardBars(right, y + 50, shardBars, palette);
  return [
    drawMetric(left, baseline, throughput, fontSize, palette),
    drawMetric(right - metricWidth(status, fontSize), baseline, status, fontSize, palette),
    bar === null ? "" : drawBar({ x: left, y: y + metricsLayout.barTop, width: right - left, height: 4 }, bar, palette),
  ].join("");
}

export function drawCompactMetrics({ x, y, width }: Box, card: CardAppearance, palette: DiagramPalette): string {
  const size = cardScales.medium.fontSize;
  const metric = compactMetricOf(card);
  const left = x + inset;
  if (card.bar === null) return drawMetric(left, y + 67, metric, size, palette);
  const metricLeft = x + width - inset - metricWidth(metric, size);
  const track = { x: left, y: y + 58, width: Math.max(0, metricLeft - 9 - left), height: 6 };
  return drawBar(track, card.bar, palette) + drawMetric(metricLeft, y + 67, metric, size, palette);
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

export const metricWidth = (metric: CardMetric | null, size: number): number => runsOf(metric, size).at(-1)?.end ?? 0;

export function drawMetric(
  x: number,
  y: number,
  metric: CardMetric | null,
  size: number,
  palette: DiagramPalette,
): string {
  const stateInk = { ok: null, near: palette.nearText, over: palette.overText }[metric?.state ?? "ok"];
  return runsOf(metric, size)
    .map(({ text, isStrong, start }) =>
      svgText(x + start, y, text, { size, isStrong, ink: stateInk ?? (isStrong ? palette.ink : palette.muted) }),
    )
    .join("");
}

function barPaint({ state }: Bar, palette: DiagramPalette): string {
  if (state === "down") return `fill="none" stroke="${palette.over}"`;
  return `fill="${{ ok: palette.bar, near: palette.near, over: "url(#over)" }[state]}"`;
}

export function drawBar(track: Box, bar: Bar, palette: DiagramPalette): string {
  const filled = { ...track, width: Math.max(3, bar.fill * track.width) };
  const radius = track.height / 2;
  return (
    svgRect(track, radius, `fill="${palette.track}"`) +
    (bar.fill === 0 ? "" : svgRect(filled, radius, barPaint(bar, palette)))
  );
}

export function drawShardBars(
  right: number,
  top: number,
  bars: readonly Bar[],
  palette: DiagramPalette,
  width = shardBarWidth(bars.length),
): string {
  const height = 20;
  return bars
    .map((bar, index) => {
      const x = right - (bars.length - index) * (width + 2) + 2;
      const filled = bar.state === "down" ? height : Math.max(2, bar.fill * height);
      return (
        svgRect({ x, y: top, width, height }, 1.5, `fill="${palette.track}"`) +
        svgRect({ x, y: top + height - filled, width, height: filled }, 1.5, barPaint(bar, palette))
      );
    })
    .join("");
}
