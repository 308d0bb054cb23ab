import uPlot from "uplot";
import { maxOf } from "#src/core/util/collections.ts";
import { clamp } from "#src/core/util/numbers.ts";
import "uplot/dist/uPlot.min.css";
import { linearTicks } from "#src/core/util/axis-ticks.ts";
import { logTicks } from "../fields/slider-scale.ts";
import { readTokens } from "../theme.ts";
import {
  findLabelStart,
  type LineAxis,
  type LineChartSpec,
  type LineTone,
  lastVisibleValue,
  layoutLabelRow,
  spreadLabels,
  xRange,
  yRange,
} from "./line-chart-spec.ts";

const LABEL_FONT = '500 11px "Inter Variable", system-ui, sans-serif';
const AXIS_FONT = '11px "Inter Variable", system-ui, sans-serif';
const TOKENS = [
  "--load",
  "--ink",
  "--muted",
  "--faint",
  "--near",
  "--over",
  "--line",
  "--line-soft",
  "--panel",
  "--load-text",
  "--near-text",
  "--over-text",
] as const;

type ChartColors = Readonly<Record<(typeof TOKENS)[number], string>>;

const TEXT_COLOR: Readonly<Record<LineTone, keyof ChartColors>> = {
  load: "--load-text",
  ink: "--ink",
  muted: "--muted",
  near: "--near-text",
  over: "--over-text",
};

export interface PlotHandle {
  readonly setWidth: (width: number) => void;
  /** Updates the data. The set of series must be unchanged. */
  readonly update: (spec: LineChartSpec) => void;
  readonly destroy: () => void;
}

interface Painting {
  readonly plot: uPlot;
  readonly spec: LineChartSpec;
  readonly colors: ChartColors;
  readonly pixelRatio: number;
}

interface PlotEvents {
  readonly onCursor: (index: number | null) => void;
  /** Called with the x value when the user clicks the plot. */
  readonly onPick: ((x: number) => void) | undefined;
}

function textWidth(text: string): number {
  const context = document.createElement("canvas").getContext("2d");
  if (context === null) return text.length * 6.5;
  context.font = AXIS_FONT;
  return context.measureText(text).width;
}

function drawBand({ plot, spec, colors, pixelRatio }: Painting): void {
  if (spec.band === undefined) return;
  const { ctx, bbox } = plot;
  const { low, high } = spec.band;
  const toY = (value: number): number => (Number.isFinite(value) ? plot.valToPos(value, "y", true) : bbox.top);
  const points = spec.x.flatMap((x, index) => {
    const bottom = low[index];
    const top = high[index];
    return typeof bottom === "number" && typeof top === "number" ? [{ x, bottom, top }] : [];
  });
  ctx.beginPath();
  ctx.rect(bbox.left, bbox.top, bbox.width, bbox.height);
  ctx.clip();
  ctx.beginPath();
  for (const { x, top } of points) ctx.lineTo(plot.valToPos(x, "x", true), toY(top));
  for (const { x, bottom } of points.reverse()) ctx.lineTo(plot.valToPos(x, "x", true), toY(bottom));
  ctx.closePath();
  ctx.globalAlpha = 0.16;
  ctx.fillStyle = colors["--load"];
  ctx.fill();
  ctx.globalAlpha = 1;
  // The fill alone has too little contrast.
  ctx.strokeStyle = colors["--load"];
  ctx.lineWidth = pixelRatio;
  ctx.setLineDash([pixelRatio, 2 * pixelRatio]);
  ctx.stroke();
}

/** Draws the target as a dashed horizontal line with its label. */
function drawTarget({ plot, spec, colors, pixelRatio }: Painting): void {
  if (spec.target === undefined) return;
  const { ctx, bbox } = plot;
  const y = Math.round(plot.valToPos(spec.target.value, "y", true));
  if (!(y >= bbox.top - 1 && y <= bbox.top + bbox.height + 1)) return;
  ctx.strokeStyle = colors["--muted"];
  ctx.lineWidth = pixelRatio;
  ctx.setLineDash([4 * pixelRatio, 3 * pixelRatio]);
  ctx.beginPath();
  ctx.moveTo(bbox.left, y);
  ctx.lineTo(bbox.left + bbox.width, y);
  ctx.stroke();
  ctx.setLineDash([]);
  ctx.fillStyle = colors["--muted"];
  ctx.textAlign = "left";
  ctx.textBaseline = "bottom";
  const markers = (spec.markers ?? []).map((marker) => plot.valToPos(marker.x, "x", true));
  const width = ctx.measureText(spec.target.label).width;
  const start = findLabelStart(bbox.left + 4 * pixelRatio, width, markers, 5 * pixelRatio, bbox.left + bbox.width);
  const baseline = y - 3 * pixelRatio;
  // An outline in the background color keeps the label readable over lines.
  ctx.lineJoin = "round";
  ctx.lineWidth = 4 * pixelRatio;
  ctx.strokeStyle = colors["--panel"];
  ctx.strokeText(spec.target.label, start, baseline);
  ctx.fillText(spec.target.label, start, baseline);
}

/** Pixels reserved above the plot for marker labels and their leader lines. */
const markerSpace = { label: 14, lead: 6 } as const;

/** Draws vertical marker lines, with their labels in a row above the plot. */
function drawMarkers({ plot, spec, colors, pixelRatio }: Painting): void {
  const { ctx, bbox } = plot;
  const visibleMarkers = (spec.markers ?? [])
    .map((marker) => ({ marker, x: Math.round(plot.valToPos(marker.x, "x", true)) }))
    .filter(({ x }) => x >= bbox.left - 1 && x <= bbox.left + bbox.width + 1);
  const centers = layoutLabelRow(
    visibleMarkers.map(({ marker, x }) => ({ at: x, width: ctx.measureText(marker.label).width })),
    8 * pixelRatio,
    bbox.left,
    bbox.left + bbox.width,
  );
  for (const [index, { marker, x }] of visibleMarkers.entries()) {
    const middle = centers[index] ?? x;
    ctx.strokeStyle = colors[`--${marker.tone ?? "muted"}`];
    ctx.lineWidth = pixelRatio;
    ctx.setLineDash([3 * pixelRatio, 3 * pixelRatio]);
    ctx.beginPath();
    ctx.moveTo(x, bbox.top + bbox.height);
    ctx.lineTo(x, bbox.top);
    if (marker.label !== "") ctx.lineTo(middle, bbox.top - markerSpace.lead * pixelRatio);
    ctx.stroke();
    ctx.setLineDash([]);
    ctx.fillStyle = colors[TEXT_COLOR[marker.tone ?? "muted"]];
    ctx.textAlign = "center";
    ctx.textBaseline = "bottom";
    if (marker.label !== "") ctx.fillText(marker.label, middle, bbox.top - (markerSpace.lead + 1) * pixelRatio);
  }
}

function drawDirectLabels({ plot, spec, colors, pixelRatio }: Painting): void {
  const { ctx, bbox } = plot;
  const bottom = bbox.top + bbox.height;
  const ends = spec.series.flatMap((line) => {
    const last = lastVisibleValue(spec, line);
    return last === null ? [] : [{ line, y: clamp(plot.valToPos(last, "y", true), bbox.top, bottom) }];
  });
  const spread = spreadLabels(
    ends.map((end) => end.y),
    13 * pixelRatio,
    bbox.top,
    bottom,
  );
  ctx.textAlign = "left";
  ctx.textBaseline = "middle";
  for (const [index, { line }] of ends.entries()) {
    ctx.fillStyle = colors[TEXT_COLOR[line.tone ?? "load"]];
    ctx.fillText(line.label, bbox.left + bbox.width + 6 * pixelRatio, spread[index] ?? 0);
  }
}

/** The axis ranges and margins that the current data requires. */
interface ChartLayout {
  readonly x: readonly [number, number];
  readonly y: readonly [number, number];
  readonly yWidth: number;
  readonly rightPadding: number;
  readonly topPadding: number;
}

function ticksOf({ scale }: LineAxis, [min, max]: readonly [number, number], count: number): readonly number[] {
  return (scale === "log" ? logTicks : linearTicks)(min, max, count);
}

function computeLayout(spec: LineChartSpec): ChartLayout {
  const y = yRange(spec);
  const ticks = ticksOf(spec.yAxis, y, 5);
  const yWidth = Math.ceil(maxOf(ticks, (tick) => textWidth(spec.yAxis.format(tick))) + 12);
  const labelWidth = Math.ceil(maxOf(spec.series, (line) => textWidth(line.label), 0) + 12);
  const markerWidth = maxOf(spec.markers ?? [], (marker) => textWidth(marker.label), 0);
  return {
    x: xRange(spec),
    y,
    yWidth,
    rightPadding: Math.max(labelWidth, markerWidth / 2),
    topPadding: (spec.markers ?? []).some(({ label }) => label !== "") ? markerSpace.label + markerSpace.lead : 8,
  };
}

function dataOf({ x, series, yAxis }: LineChartSpec): uPlot.AlignedData {
  return [
    [...x],
    ...series.map((line) =>
      line.values.map((value) =>
        value === null || !Number.isFinite(value) || (yAxis.scale === "log" && value <= 0) ? null : value,
      ),
    ),
  ];
}

/** Draws the chart into an empty element. Call it again if the theme or the set of series changes. */
export function drawLineChart(
  host: HTMLElement,
  initialSpec: LineChartSpec,
  size: { readonly width: number; readonly height: number },
  events: PlotEvents,
): PlotHandle {
  const colors = readTokens(host, TOKENS);
  let spec = initialSpec;
  let layout = computeLayout(spec);
  const isLogY = spec.yAxis.scale === "log";
  const decorate =
    (...painters: readonly ((painting: Painting) => void)[]) =>
    (plot: uPlot) => {
      plot.ctx.save();
      plot.ctx.setLineDash([]);
      plot.ctx.font = LABEL_FONT.replace("11px", `${11 * uPlot.pxRatio}px`);
      for (const paint of painters) paint({ plot, spec, colors, pixelRatio: uPlot.pxRatio });
      plot.ctx.restore();
    };
  const axisOf = (axis: "xAxis" | "yAxis", maxTicks: () => number): uPlot.Axis => ({
    stroke: colors["--faint"],
    font: AXIS_FONT,
    grid: { stroke: colors["--line-soft"], width: 1 },
    ticks: { show: false },
    border: { show: false },
    splits: () => [...ticksOf(spec[axis], axis === "xAxis" ? layout.x : layout.y, maxTicks())],
    values: (_plot, splits) => splits.map((split) => (split === null ? "" : spec[axis].format(split))),
    // Without this filter, uPlot hides log axis labels that aren't powers of ten.
    filter: (_plot, splits) => splits,
  });
  let currentWidth = size.width;
  const plot = new uPlot(
    {
      ...size,
      padding: [() => layout.topPadding, () => layout.rightPadding, 0, 0],
      legend: { show: false },
      cursor: {
        y: false,
        drag: { x: false, y: false, setScale: false },
        points: { size: 7 },
      },
      scales: {
        x: { time: false, distr: spec.xAxis.scale === "log" ? 3 : 1, range: () => [...layout.x] },
        y: { distr: isLogY ? 3 : 1, range: () => [...layout.y] },
      },
      axes: [
        {
          ...axisOf("xAxis", () => Math.max(2, Math.floor((currentWidth - layout.yWidth - layout.rightPadding) / 70))),
          size: 22,
          gap: 5,
        },
        { ...axisOf("yAxis", () => 5), size: () => layout.yWidth, gap: 6 },
      ],
      series: [
        {},
        ...spec.series.map((line) => ({
          label: line.label,
          stroke: colors[`--${line.tone ?? "load"}`],
          width: 1.75,
          points: { show: false },
          ...(line.hasFill && {
            fill: `color-mix(in srgb, ${colors[`--${line.tone ?? "load"}`]} 10%, transparent)`,
          }),
          ...(line.dash === true ? { dash: [5, 4] } : {}),
        })),
      ],
      hooks: {
        drawAxes: [decorate(drawBand)],
        draw: [decorate(drawTarget, drawMarkers, drawDirectLabels)],
        setCursor: [(moved) => events.onCursor(moved.cursor.idx ?? null)],
      },
    },
    dataOf(spec),
    host,
  );
  plot.over.addEventListener("click", () => {
    const { left } = plot.cursor;
    if (typeof left === "number" && left >= 0) events.onPick?.(plot.posToVal(left, "x"));
  });
  return {
    setWidth(width) {
      currentWidth = width;
      plot.setSize({ width, height: size.height });
    },
    update(next) {
      const before = layout;
      spec = next;
      layout = computeLayout(spec);
      plot.setData(dataOf(spec));
      // uPlot recomputes its margins only in `setSize`.
      if (
        before.topPadding !== layout.topPadding ||
        before.rightPadding !== layout.rightPadding ||
        before.yWidth !== layout.yWidth
      ) {
        plot.setSize({ width: currentWidth, height: size.height });
      }
    },
    destroy: () => plot.destroy(),
  };
}
