import { palettes } from "#src/analysis/appearance/palette.ts";
import { bandLabel } from "#src/analysis/metrics/correct-curve.ts";
import { textWidth } from "#src/core/design/geometry/text-width.ts";
import { truncateToWidth } from "#src/core/design/geometry/wrap-text.ts";
import { linearTicks } from "#src/core/util/axis-ticks.ts";
import { unique } from "#src/core/util/collections.ts";
import { formatDurationMs, formatRate } from "#src/core/util/format.ts";
import { finiteOrNull } from "#src/core/util/numbers.ts";
import { escapeXml, num, svgRect, svgText } from "../svg/svg-text.ts";
import type { ReportImage } from "./document.ts";
import { fontSizes, textArea } from "./page-layout.ts";

/** One journey's latency. Each series has a value in milliseconds per rate, or null if it's unbounded. */
export interface LatencyPanel {
  readonly title: string;
  readonly rates: readonly number[];
  readonly saturation: { readonly rate: number; readonly label: string } | null;
  readonly p50: readonly (number | null)[];
  readonly p99: readonly (number | null)[];
  /** The ends of the likely range of `p99`. Empty if it has none. */
  readonly band: readonly LatencyPanel["p99"][];
  /** The p99 latency at the current rate. */
  readonly currentMs: number | null;
  readonly slo: { readonly ms: number; readonly label: string } | null;
}

/** Rates are the design's total traffic in req/s. */
interface LatencyChart {
  readonly current: { readonly rate: number; readonly label: string };
  readonly panels: readonly LatencyPanel[];
}

const { ink, muted, line, load, over, overText, overWash, panel: background } = palettes.page;
const size = fontSizes.note;
const [height, plotTop, plotBottom, axisWidth, panelGap] = [158, 36, 130, 36, 14];
const bandOpacity = 0.14;
const strokes = {
  p99: `stroke="${load}" stroke-width="1.6"`,
  p50: `stroke="${muted}" stroke-width="1"`,
  slo: `stroke="${over}" stroke-width="0.9" stroke-dasharray="4 2.5"`,
  current: `stroke="${ink}" stroke-width="0.7" stroke-dasharray="1.5 1.5"`,
  grid: `stroke="${line}" stroke-width="0.5"`,
} as const;

/** Draws latency against traffic, with one panel per journey. One SVG unit prints as one point. */
export function drawLatencyChart(chart: LatencyChart, alt: string): ReportImage {
  const { width } = textArea;
  const panelWidth = (width + panelGap) / chart.panels.length - panelGap;
  const content = [
    `<title>${escapeXml(alt)}</title>`,
    drawLegend(chart),
    ...chart.panels.map((panel, index) => drawPanel(chart, panel, index * (panelWidth + panelGap), panelWidth)),
    svgText(width / 2, height - 3, "Total traffic", { size, ink: muted, align: "middle" }),
  ];
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" font-family="Inter, 'Inter Variable', sans-serif" role="img"><defs></defs>${content.join("")}</svg>`;
  return { svg, alt, width, height };
}

type Point = readonly [x: number, y: number];

const polyline = (points: readonly Point[], stroke: string, fill = "none"): string =>
  `<polyline points="${points.map(([x, y]) => `${num(x)},${num(y)}`).join(" ")}" fill="${fill}" stroke-linejoin="round" ${stroke}/>`;

const horizontal = (left: number, right: number, y: number, stroke: string): string =>
  `<path d="M${num(left)} ${num(y)}H${num(right)}" ${stroke}/>`;

function drawLegend({ current, panels }: LatencyChart): string {
  const [cause, ...otherCauses] = unique(panels.flatMap(({ saturation }) => saturation?.label ?? []));
  const saturated = otherCauses.length === 0 ? cause : "Saturated";
  const entries = [
    ["p99", strokes.p99],
    ...(panels.some(({ band }) => band.length > 0)
      ? [[bandLabel, `stroke="${load}" stroke-opacity="${bandOpacity}" stroke-width="8"`]]
      : []),
    ["p50", strokes.p50],
    [current.label, strokes.current],
    ...(saturated === undefined ? [] : [[saturated, `stroke="${overWash}" stroke-width="8"`, "Saturated"]]),
  ];
  let left = 0;
  return entries
    .map(([label = "", stroke = "", shortLabel = label]) => {
      const text = textWidth(label, size) <= textArea.width - left - 20 ? label : shortLabel;
      const entry = horizontal(left, left + 14, 6, stroke) + svgText(left + 18, 8.7, text, { size, ink: muted });
      left += 30 + textWidth(text, size);
      return entry;
    })
    .join("");
}

function drawPanel({ current }: LatencyChart, panel: LatencyPanel, x: number, width: number) {
  const { rates, saturation } = panel;
  const [left, right] = [x + axisWidth, x + width];
  const lastRate = rates[panel.p99.findLastIndex((ms) => ms !== null)] ?? 0;
  // Leave space for the saturated range. Beyond it, only a rate limit keeps the curve going.
  const maxRate = Math.max(1.08 * current.rate, saturation === null ? lastRate : 1.1 * saturation.rate);
  // Latency is unbounded near saturation, so scale the axis to the SLO, today's latency, and the band.
  const shownMs = Math.max(panel.slo?.ms ?? 0, panel.currentMs ?? 0, finiteOrNull(panel.band[1]?.[0] ?? 0) ?? 0);
  const maxMs = Math.max(1.3 * shownMs, 2.5 * (panel.p99[0] ?? 0)) || 1;
  const toX = (rate: number) => left + ((right - left) * rate) / maxRate;
  const toY = (ms: number) => plotBottom - ((plotBottom - plotTop) * ms) / maxMs;
  const series = (values: LatencyPanel["p99"]) =>
    clipSeries(rates, values, maxRate, maxMs).map(([rate, ms]): Point => [toX(rate), toY(ms)]);
  const [currentX, saturationX] = [toX(current.rate), toX(saturation?.rate ?? maxRate)];
  const title = truncateToWidth(panel.title, { size: fontSizes.table, weight: 600 }, width);
  return [
    svgText(x, plotTop - 9, title, { size: fontSizes.table, ink, isStrong: true }),
    svgRect(
      { x: saturationX, y: plotTop, width: right - saturationX, height: plotBottom - plotTop },
      0,
      `fill="${overWash}"`,
    ),
    ...linearTicks(0, maxMs, 6).flatMap((ms) => [
      horizontal(left, right, toY(ms), strokes.grid),
      svgText(left - 4, toY(ms) + 2.7, ms === 0 ? "0" : formatDurationMs(ms), { size, ink: muted, align: "right" }),
    ]),
    ...linearTicks(0, maxRate, Math.max(3, Math.floor((right - left) / 52))).map((rate) => {
      const label = rate === 0 ? "0" : formatRate(rate);
      const center = Math.min(toX(rate), right - textWidth(label, size) / 2);
      const tick = `<path d="M${num(toX(rate))} ${plotBottom}v3" stroke="${muted}" stroke-width="0.5"/>`;
      return tick + svgText(center, plotBottom + 11, label, { size, ink: muted, align: "middle" });
    }),
    `<path d="M${num(currentX)} ${plotTop}V${plotBottom}" ${strokes.current}/>`,
    drawBand(panel.band.map(series), left),
    polyline(series(panel.p50), strokes.p50),
    polyline(series(panel.p99), strokes.p99),
    ...(panel.slo === null
      ? []
      : [
          horizontal(left, right, toY(panel.slo.ms), strokes.slo),
          svgText(left + 3, toY(panel.slo.ms) - 3, panel.slo.label, { size, ink: overText }),
        ]),
    panel.currentMs === null
      ? ""
      : `<circle cx="${num(currentX)}" cy="${num(toY(panel.currentMs))}" r="2.6" fill="${load}" stroke="${background}" stroke-width="0.8"/>`,
  ].join("");
}

/** Fills the area between two clipped series. After the upper one leaves the plot, the area follows the plot's top. */
function drawBand([low = [], high = []]: readonly (readonly Point[])[], left: number): string {
  const [end, upper] = [low.at(-1), high.at(-1) ?? ([left, plotTop] as const)];
  if (end === undefined) return "";
  return polyline([...low, [end[0], upper[1]], upper, ...high.toReversed()], `fill-opacity="${bandOpacity}"`, load);
}

/** Returns a series from no traffic up to where it leaves the plot. An unbounded value sends it straight up. */
function clipSeries(rates: readonly number[], values: LatencyPanel["p99"], maxRate: number, maxMs: number): Point[] {
  const [firstMs = null] = values;
  if (firstMs === null || firstMs > maxMs) return [];
  const points: Point[] = [[0, firstMs]];
  for (const [index, rate] of rates.entries()) {
    const [ms = null, [lastRate, lastMs] = [0, 0]] = [values[index], points.at(-1)];
    if (ms === null || !Number.isFinite(ms)) return [...points, [lastRate, maxMs]];
    const fraction = Math.min(
      ms > maxMs ? (maxMs - lastMs) / (ms - lastMs) : 1,
      rate > maxRate ? (maxRate - lastRate) / (rate - lastRate) : 1,
    );
    points.push([lastRate + fraction * (rate - lastRate), lastMs + fraction * (ms - lastMs)]);
    if (fraction < 1) break;
  }
  return points;
}
