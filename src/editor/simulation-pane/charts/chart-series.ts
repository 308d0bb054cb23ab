import { type FailureCause, failureCauses } from "#src/core/engine/simulation/replication-record.ts";
import type { SeriesPoint } from "#src/core/results/simulation-report.ts";
import { sumBy } from "#src/core/util/collections.ts";
import type { LineSeries } from "#src/editor/widgets/charts/line-chart-spec.ts";
import { failureCauseLabels } from "../simulation-text.ts";

/** Time series with one value per bucket. `x` is in simulated seconds. */
export interface ChartSeries {
  readonly x: readonly number[];
  readonly series: readonly LineSeries[];
}

/** Above this count, adjacent points are merged into buckets. */
const maxPoints = 240;
const maxSeries = 4;
/** A node is left off a metric's chart if its value never reaches this threshold. */
const minPeak = { queueLength: 0.1, utilization: 0.001, hitRatio: 0 } as const;
const maxNameLength = 15;

/** Styles that distinguish the series of one metric without using the warning colors. */
const seriesStyles: readonly Pick<LineSeries, "tone" | "dash">[] = [
  { tone: "load" },
  { tone: "ink" },
  { tone: "muted" },
  { tone: "load", dash: true },
];

type PointReader = (point: SeriesPoint) => number | null;

/** A shared time axis for one or two runs, with equal buckets that span the longer run. */
export class TimeGrid {
  readonly x: readonly number[];
  readonly #width: number;

  constructor(...runs: readonly (readonly SeriesPoint[])[]) {
    const step = stepOf(runs.find((points) => points.length > 1) ?? []);
    const last = Math.max(0, ...runs.map((points) => points.at(-1)?.second ?? 0));
    const count = Math.round(last / step) + 1;
    const pointsPerBucket = Math.max(1, Math.ceil(count / maxPoints));
    this.#width = step * pointsPerBucket;
    this.x = Array.from({ length: Math.ceil(count / pointsPerBucket) }, (_, index) => index * this.#width);
  }

  /** Returns each bucket's mean or maximum, or null for an empty bucket. */
  values(
    points: readonly SeriesPoint[],
    read: PointReader,
    aggregate: "mean" | "largest" = "mean",
  ): readonly (number | null)[] {
    const sums = new Float64Array(this.x.length);
    const counts = new Float64Array(this.x.length);
    for (const point of points) {
      const value = read(point);
      if (value === null) continue;
      const bucket = Math.min(this.x.length - 1, Math.floor(point.second / this.#width + 1e-9));
      sums[bucket] = aggregate === "mean" ? (sums[bucket] ?? 0) + value : Math.max(sums[bucket] ?? 0, value);
      counts[bucket] = aggregate === "mean" ? (counts[bucket] ?? 0) + 1 : 1;
    }
    return this.x.map((_, bucket) => {
      const count = counts[bucket] ?? 0;
      return count === 0 ? null : (sums[bucket] ?? 0) / count;
    });
  }
}

function stepOf(points: readonly SeriesPoint[]): number {
  const [first, second] = points;
  return first === undefined || second === undefined ? 1 : second.second - first.second;
}

const journeyOf = (point: SeriesPoint, id: string) => point.journeys.find((journey) => journey.id === id);

export interface ChartRuns {
  readonly points: readonly SeriesPoint[];
  /** Points of the run that's being compared, if any. */
  readonly earlier: readonly SeriesPoint[] | null;
}

export function throughputSeries({ points, earlier }: ChartRuns, journey: string): ChartSeries {
  const grid = new TimeGrid(points, earlier ?? []);
  const completed: PointReader = (point) => journeyOf(point, journey)?.completedPerSecond ?? null;
  return {
    x: grid.x,
    series: [
      { label: "completed", tone: "load", values: grid.values(points, completed) },
      {
        label: "offered",
        tone: "ink",
        dash: true,
        values: grid.values(points, (point) => journeyOf(point, journey)?.offeredPerSecond ?? null),
      },
      ...(earlier === null
        ? []
        : [{ label: "earlier run", tone: "muted" as const, values: grid.values(earlier, completed) }]),
    ],
  };
}

export function latencySeries(
  { points, earlier }: ChartRuns,
  journey: string,
  analyticP99: number | null,
): ChartSeries {
  const grid = new TimeGrid(points, earlier ?? []);
  const p99: PointReader = (point) => journeyOf(point, journey)?.latencyMs.p99 ?? null;
  const p50: PointReader = (point) => journeyOf(point, journey)?.latencyMs.p50 ?? null;
  return {
    x: grid.x,
    series: [
      { label: "p99", tone: "load", values: grid.values(points, p99, "largest") },
      { label: "p50", tone: "ink", values: grid.values(points, p50) },
      ...(earlier === null
        ? []
        : [{ label: "earlier p99", tone: "muted" as const, values: grid.values(earlier, p99, "largest") }]),
      ...(analyticP99 === null
        ? []
        : [{ label: "analytic p99", tone: "muted" as const, dash: true, values: grid.x.map(() => analyticP99) }]),
    ],
  };
}

/** Returns the failure rate by cause, most frequent first. There are no series if nothing failed. */
export function errorSeries({ points, earlier }: ChartRuns, journey: string): ChartSeries {
  const grid = new TimeGrid(points, earlier ?? []);
  const of = (cause: FailureCause) => (point: SeriesPoint) =>
    journeyOf(point, journey)?.failedPerSecondByCause[cause] ?? 0;
  const total = (cause: FailureCause) => sumBy(points, (point) => of(cause)(point));
  const occurred = failureCauses
    .map((cause) => ({ cause, total: total(cause) }))
    .filter((entry) => entry.total > 0)
    .sort((one, other) => other.total - one.total)
    .slice(0, maxSeries);
  const failed: PointReader = (point) => journeyOf(point, journey)?.failedPerSecond ?? null;
  const failedBefore = earlier?.some((point) => (failed(point) ?? 0) > 0) === true;
  return {
    x: grid.x,
    series: [
      ...occurred.map(({ cause }, index) => ({
        ...(index === 0 ? { tone: "over" as const } : seriesStyles[index]),
        label: failureCauseLabels[cause],
        values: grid.values(points, of(cause)),
      })),
      ...(failedBefore && earlier !== null
        ? [{ label: "earlier run", tone: "muted" as const, dash: true, values: grid.values(earlier, failed) }]
        : []),
    ],
  };
}

/** Returns the series of the nodes with the highest peak values, highest first. */
export function nodeSeries(
  points: readonly SeriesPoint[],
  metric: "queueLength" | "utilization" | "hitRatio",
  nameOf: (id: string) => string,
): ChartSeries {
  const grid = new TimeGrid(points);
  const peaks = new Map<string, number>();
  for (const point of points) {
    for (const node of point.nodes) {
      const value = node[metric];
      if (value === null || (metric !== "hitRatio" && node.servers === 0)) continue;
      peaks.set(node.id, Math.max(peaks.get(node.id) ?? 0, value));
    }
  }
  // Every data point in a run lists its nodes in the same order, so take their indexes from the first point.
  const indexById = new Map(points[0]?.nodes.map((node, nodeIndex) => [node.id, nodeIndex]));
  const shown = [...peaks]
    .filter(([, peak]) => peak >= minPeak[metric])
    .sort(([, one], [, other]) => other - one)
    .slice(0, maxSeries);
  return {
    x: grid.x,
    series: shown.map(([id], index) => ({
      ...seriesStyles[index],
      label: truncateName(nameOf(id)),
      values: grid.values(points, (point) => point.nodes[indexById.get(id) ?? -1]?.[metric] ?? null),
    })),
  };
}

export function truncateName(name: string): string {
  return name.length <= maxNameLength ? name : `${name.slice(0, maxNameLength - 1).trimEnd()}…`;
}
