import { isBacklog } from "#src/analysis/compile/simulation/run-totals.ts";
import { busyFraction, type LiveState } from "#src/analysis/metrics/simulation/live-state.ts";
import {
  isJourneyDown,
  type LiveJourney,
  type LiveTraffic,
  liveFailedShare,
  trafficAt,
} from "#src/analysis/metrics/simulation/live-traffic.ts";
import { ownerId, replicaSetId } from "#src/core/design/replica-set-id.ts";
import { isOverloaded, type NodeLoad } from "#src/core/results/loads-report.ts";
import type { SeriesPoint } from "#src/core/results/simulation-report.ts";
import { maxBy } from "#src/core/util/collections.ts";
import { formatCount, formatDurationMs, formatUtilization, NO_VALUE } from "#src/core/util/format.ts";

export interface ChartSample {
  readonly value: number | null;
  readonly isAlert: boolean;
}

export interface LiveChartData {
  readonly title: string;
  /** Replaces the title in a narrow player. */
  readonly shortTitle?: string;
  /** The value at the playhead, and the text after it. */
  readonly valueText: string;
  readonly note: string;
  /** One sample per time series point, up to the playhead. */
  readonly samples: readonly ChartSample[];
  /** A dashed line: either a constant or one value per sample. */
  readonly reference: { readonly label: string; readonly values: readonly number[] } | null;
  readonly formatTick: (value: number) => string;
}

const formatCountTick = (count: number): string =>
  count >= 1000 && count < 1e6 ? `${formatCount(count / 1000)}k` : formatCount(count);

const trafficByPoint = new WeakMap<SeriesPoint, ReturnType<typeof trafficAt>>();

function trafficSeries(points: readonly SeriesPoint[]): readonly ReturnType<typeof trafficAt>[] {
  return points.map((point, index) => {
    return trafficByPoint.getOrInsertComputed(point, () => trafficAt(points, index));
  });
}

/** A stall of one point, such as a cache refill, is no backlog if the points on both sides are healthy. */
function isUnhealthy(history: readonly (LiveTraffic | undefined)[], index: number): boolean {
  const status = history[index]?.status;
  const isIsolated = history[index - 1]?.status === "ok" && history[index + 1]?.status === "ok";
  return status === "failing" || (status === "falling-behind" && !isIsolated);
}

/** Charts successful against offered requests. While a backlog drains, more succeed than arrive. */
export function successChart(points: readonly SeriesPoint[]): LiveChartData {
  const totals = trafficSeries(points).map(({ total }) => total);
  const now: LiveTraffic | undefined = totals.at(-1);
  return {
    title: "Successful requests",
    shortTitle: "Successful",
    valueText: now === undefined ? NO_VALUE : formatCount(now.successfulPerSecond),
    note: now === undefined ? "" : `req/s, ${formatCount(now.offeredPerSecond)} offered`,
    samples: totals.map(({ successfulPerSecond }, index) => ({
      value: successfulPerSecond,
      isAlert: isUnhealthy(totals, index),
    })),
    reference: {
      label: now?.status === "falling-behind" ? "Offered (queues grow)" : "Offered",
      values: totals.map(({ offeredPerSecond }) => offeredPerSecond),
    },
    formatTick: formatCountTick,
  };
}

/** Returns each journey's traffic at the worst point so far, so that the chart stays on a journey as it recovers. */
export function worstJourneyTraffic(points: readonly SeriesPoint[]): ReadonlyMap<string, LiveJourney> {
  const history = trafficSeries(points).map(({ journeys }) => journeys);
  const latest = (test: (journey: LiveJourney) => boolean) => history.findLast((each) => [...each.values()].some(test));
  return latest(isJourneyDown) ?? latest(({ status }) => status !== "ok") ?? new Map();
}

interface ChartedJourney {
  readonly id: string;
  /** Null if it's the only journey. */
  readonly name: string | null;
  readonly sloMs: number | null;
}

/** Charts the p99 latency of one journey's successful requests. */
export function latencyChart(points: readonly SeriesPoint[], { id, name, sloMs }: ChartedJourney): LiveChartData {
  const history = trafficSeries(points).map(({ journeys }) => journeys.get(id));
  const now = history.at(-1);
  const isAlert = (journey: LiveJourney, index: number): boolean => {
    const { p99Ms, sustainedP99Ms, status } = journey;
    if (p99Ms === null) return status !== "ok";
    if (sloMs === null) return status === "falling-behind" && isUnhealthy(history, index);
    // Failed requests count against the SLO, so more than 1% of them misses it.
    return sustainedP99Ms > sloMs || liveFailedShare(journey) > 0.01;
  };
  return {
    title: name === null ? "p99 latency" : `p99 latency, ${name}`,
    valueText: formatDurationMs(now?.p99Ms ?? null),
    note: now === undefined ? "" : describeSample(now, sloMs ?? Number.POSITIVE_INFINITY),
    samples: history.map((each, index) => ({
      value: each?.p99Ms ?? null,
      isAlert: each !== undefined && isAlert(each, index),
    })),
    reference: sloMs === null ? null : { label: `SLO ${formatDurationMs(sloMs)}`, values: [sloMs] },
    formatTick: (ms) => (ms === 0 ? "0" : formatDurationMs(ms)),
  };
}

function describeSample({ p99Ms, sustainedP99Ms, status }: LiveJourney, sloMs: number): string {
  if (p99Ms === null) return status === "ok" ? "" : "(none succeed)";
  if (status === "failing") return "(excludes errors)";
  return p99Ms > sloMs && sustainedP99Ms <= sloMs ? "(few requests)" : "";
}

/** Charts the requests or messages that wait for a component. */
export function backlogChart(points: readonly SeriesPoint[], id: string, name: string): LiveChartData {
  const index = points[0]?.nodes.findIndex((node) => node.id === id) ?? -1;
  const samples = points.map(({ nodes }): ChartSample => {
    const node = nodes[index];
    return { value: node ? Math.round(node.queueLength) : null, isAlert: node !== undefined && isBacklog(node) };
  });
  return {
    title: `${name} backlog`,
    valueText: formatCount(samples.at(-1)?.value ?? null),
    note: "queued",
    samples,
    reference: null,
    formatTick: formatCountTick,
  };
}

/** Charts how busy a component is. For a database, it's the higher of the primaries' and the replicas'. */
export function busyChart(points: readonly SeriesPoint[], id: string, name: string | null): LiveChartData {
  const indices = [id, replicaSetId(id)].map((each) => points[0]?.nodes.findIndex((node) => node.id === each) ?? -1);
  const samples = points.map(({ nodes }): ChartSample => {
    const tiers = indices.flatMap((index) => nodes[index] ?? []);
    const loads = tiers.flatMap((node) => busyFraction(node) ?? []);
    return { value: loads.length === 0 ? null : Math.max(...loads), isAlert: tiers.some(isOverloaded) };
  });
  return {
    title: name ?? "Bottleneck",
    valueText: formatUtilization(samples.at(-1)?.value ?? null),
    note: "busy",
    samples,
    reference: { label: "Capacity", values: [1] },
    formatTick: (fraction) => (fraction === 0 ? "0" : `${formatCount(fraction * 100)}%`),
  };
}

/** Returns the component to chart if auto-sizing leaves no bottleneck. */
export function busiestOf(nodes: readonly Pick<NodeLoad, "id" | "demandUtilization">[]): string | null {
  const used = nodes.filter(({ demandUtilization }) => demandUtilization > 0);
  const busiest = maxBy(used, ({ demandUtilization }) => demandUtilization);
  return busiest === undefined ? null : ownerId(busiest.id);
}

/** Returns the overloaded component to chart. A new bottleneck doesn't replace one that has a longer queue. */
export function overloadToChart({ bottleneck, nodes }: LiveState, charted: string | null): string | null {
  const node = nodes.get(bottleneck ?? "");
  if (node === undefined || !isOverloaded(node)) return charted;
  return node.queueLength >= Math.floor(nodes.get(charted ?? "")?.queueLength ?? 0) ? bottleneck : charted;
}
