import { catalog } from "#library/catalog.ts";
import { planSimulation } from "#src/analysis/compile/simulation/simulation-plan.ts";
import type { Design } from "#src/core/design/document.ts";
import { meanInterval, quantileInterval } from "#src/core/engine/simulation/confidence-interval.ts";
import { QuantileSketch } from "#src/core/engine/simulation/kernel/quantile-sketch.ts";
import type {
  NodeRecord,
  ReplicationRecord,
  SimulationLogEvent,
} from "#src/core/engine/simulation/replication-record.ts";
import { SimulationRun } from "#src/core/engine/simulation/results/simulation-run.ts";
import { deserializeSketch } from "#src/core/engine/simulation/sketch-data.ts";

interface LessonOptions {
  readonly scenario: string | null;
  /** Total simulated time, including the warm-up. */
  readonly seconds: number;
  readonly load?: number;
  readonly replications?: number;
  /** Counts and samples exclude the warm-up, but time series include it. */
  readonly warmUpSeconds?: number;
  /** Time series resolution. Defaults to 1. */
  readonly pointSeconds?: number;
}

const SEED = 20261122;
const SLICE_EVENTS = 1_000_000;
/** At this confidence level, a correct test fails for 1 seed in 1,000. */
const CONFIDENCE = 0.999;

export interface Interval {
  readonly value: number;
  readonly low: number;
  readonly high: number;
}

/** Time series whose value at index i starts at i × pointSeconds. */
interface TimeSeries {
  readonly pointSeconds: number;
  readonly values: readonly number[];
}

/** Measurements of a simulated lesson, looked up by the template's IDs. Arrays have one entry per run. */
export interface SimulatedLesson {
  /** Returns the per-second rate between two times, given in seconds from the start. */
  rates(journey: string, metric: "offered" | "completed" | "failed", from: number, until: number): readonly number[];
  station(node: string, metric: "waiting" | "busy" | "servers"): readonly TimeSeries[];
  hitRatios(node: string): readonly TimeSeries[];
  nodes(node: string): readonly NodeRecord[];
  /** Merges the simulation runs into `groups` groups, so that each has enough samples above the percentile. */
  percentile(journey: string, probability: number, groups: number): Interval;
  /** Returns the maximum latency of a completed request across all runs. */
  longestSeconds(journey: string): number;
  events(node: string): readonly (readonly SimulationLogEvent[])[];
  readonly replications: number;
}

export function simulateLesson(design: Design, run: LessonOptions): SimulatedLesson {
  const { scenario, seconds, load = 1, replications = 8, warmUpSeconds = 0, pointSeconds = 1 } = run;
  const planned = planSimulation(design, catalog, {
    load,
    seed: SEED,
    durationMs: (seconds - warmUpSeconds) * 1000,
    warmUpMs: warmUpSeconds * 1000,
    scenario,
    intervalMs: pointSeconds * 1000,
    tracedRequests: 0,
  });
  if (!planned.ok) throw new Error(JSON.stringify(planned.problem));
  const { plan, compiled } = planned.value;
  const simulation = new SimulationRun(plan, replications);
  while (!simulation.advance(SLICE_EVENTS));
  const { records } = simulation.result;
  const { nodeIds, journeyIds } = plan.model;
  const points = (values: ArrayLike<number>): TimeSeries => ({ pointSeconds, values: Array.from(values) });
  const journeyOf = (record: ReplicationRecord, id: string) => required(record.journeys[indexOfId(journeyIds, id)]);
  return {
    replications,
    rates: (id, metric, from, until) =>
      records.map(({ series }) => {
        const journey = required(series.journeys[indexOfId(journeyIds, id)]);
        const counts = metric === "failed" ? journey.failedByCause : [journey[metric]];
        const chosen = [from, until].map((second) => Math.round(second / pointSeconds));
        const sums = counts.map((count) => sumOf(Array.from(count.slice(chosen[0], chosen[1]))));
        return sumOf(sums) / (until - from);
      }),
    station: (id, metric) => {
      const station = required(compiled.stationOfNode[indexOfId(nodeIds, id)] ?? undefined);
      return records.map(({ series }) => points(required(series.stations[station])[metric]));
    },
    hitRatios: (id) =>
      records.map(({ series }) => points(required(series.hitRatios[indexOfId(nodeIds, id)] ?? undefined))),
    nodes: (id) => records.map(({ nodes }) => required(nodes[indexOfId(nodeIds, id)])),
    percentile: (id, probability, groups) => {
      const samples = Array.from({ length: groups }, () => new QuantileSketch());
      for (const [index, record] of records.entries()) {
        required(samples[index % groups]).merge(deserializeSketch(journeyOf(record, id).latencyMs));
      }
      return intervalFrom(quantileInterval(samples, probability, CONFIDENCE));
    },
    longestSeconds: (id) => Math.max(...records.map((record) => journeyOf(record, id).latencyMs.maximum)) / 1000,
    events: (id) => records.map(({ eventLog }) => eventLog.filter(({ node }) => node === indexOfId(nodeIds, id))),
  };
}

/** Returns the 99.9% confidence interval for the mean of the runs. */
export function meanOf(samples: readonly number[]): Interval {
  return intervalFrom(meanInterval(samples, CONFIDENCE));
}

function intervalFrom(estimate: ReturnType<typeof meanInterval>): Interval {
  if (estimate.kind !== "interval") throw new Error(`Can't compute a confidence interval: too few ${estimate.reason}`);
  const { value, halfWidth } = estimate;
  return { value, low: value - halfWidth, high: value + halfWidth };
}

export function valueAt({ pointSeconds, values }: TimeSeries, second: number): number {
  return required(values[Math.floor(second / pointSeconds + 1e-9)]);
}

/** Returns the first time at or after `from` when the predicate is true, in seconds, or Infinity if it never is. */
export function findFirstTime(
  { pointSeconds, values }: TimeSeries,
  from: number,
  predicate: (value: number) => boolean,
): number {
  const position = values.findIndex((value, index) => index * pointSeconds >= from - 1e-9 && predicate(value));
  return position < 0 ? Number.POSITIVE_INFINITY : position * pointSeconds;
}

export function withEdge(design: Design, id: string, settings: Readonly<Record<string, number>>): Design {
  const edge = required(design.edges.get(id));
  const changed = { ...edge, settings: { ...edge.settings, ...settings } };
  return { ...design, edges: new Map([...design.edges, [id, changed]]) };
}

/** Returns the design reduced to one path of the lesson: the items whose IDs start with the path name. */
export function onlyPath(design: Design, path: string): Design {
  const filterByPath = <Item>(table: ReadonlyMap<string, Item>): ReadonlyMap<string, Item> =>
    new Map([...table].filter(([id]) => id.startsWith(`${path}-`)));
  const scenarios = new Map(
    [...design.scenarios].map(([id, scenario]) => [
      id,
      {
        ...scenario,
        effects: (scenario.effects ?? []).filter(({ target }) => target === undefined || target.startsWith(`${path}-`)),
      },
    ]),
  );
  return {
    ...design,
    journeys: filterByPath(design.journeys),
    nodes: filterByPath(design.nodes),
    edges: filterByPath(design.edges),
    scenarios,
  };
}

function sumOf(samples: readonly number[]): number {
  return samples.reduce((sum, metric) => sum + metric, 0);
}

function indexOfId(ids: readonly string[], id: string): number {
  const position = ids.indexOf(id);
  if (position < 0) throw new Error(`Unknown ID "${id}"`);
  return position;
}

function required<Item>(item: Item | undefined): Item {
  if (item === undefined) throw new Error("The simulation record is missing an expected entry");
  return item;
}
