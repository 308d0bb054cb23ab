import { sum, sumBy } from "#src/core/util/collections.ts";
import { exactMeans } from "../closed-network/exact-means.ts";
import { tailFromMeanWait } from "../closed-network/finite-source-wait.ts";
import { solveLinearizer } from "../closed-network/linearizer.ts";
import type { ClosedClass, SharedStation } from "../closed-network/multiclass-network.ts";
import { type ClosedNetwork, isSolvable, maxCyclesPerMs, solveClosedNetwork } from "../closed-network/product-form.ts";
import { mixture } from "../latency/mixture.ts";
import { type Accuracy, approximation, exact } from "../model/accuracy.ts";
import type { Scalability } from "../model/analysis-model.ts";
import type { LatencyDistribution } from "../model/latency-distribution.ts";
import { type ArrivalTail, waitDistributionFromTail, waitMomentsFromTail } from "../queueing/arrival-tail.ts";

/** A resource that serves a fixed number of users (a closed network). It can also receive fixed-rate traffic. */
export interface VisitedStation {
  /** Index in `AnalysisModel.stations`. */
  readonly index: number;
  /** Groups of `count` identical queues. Each queue receives `fraction` of the visits and has `servers` servers. */
  readonly queueGroups: readonly {
    readonly fraction: number;
    readonly count: number;
    readonly servers: number;
    /** Overrides the station's service time. */
    readonly serviceMs?: number;
  }[];
  /** Mean service time, excluding queueing at the stations in `nestedVisits`. */
  readonly serviceMs: number;
  /** Requests to other resources while a server here is blocked, in resource list order. Null if it never blocks. */
  readonly nestedVisits: readonly number[] | null;
  readonly serviceScv: number;
  readonly openPerMs: number;
  readonly maxUsers: number | null;
  /**
   * True if exact analysis doesn't apply, such as when servers block on calls or queues aren't independent.
   */
  readonly needsApproximation: boolean;
  /** How concurrent servers slow each other down, or null if they don't. Only `solveContendedWaits` applies it. */
  readonly contention: { readonly scalability: Scalability; readonly instanceServers: number } | null;
}

export interface VisitingClass extends ClosedClass {
  /** Visits per user request, by position in the station list. */
  readonly visits: readonly number[];
  /** True if a request makes no parallel calls. */
  readonly isSequential: boolean;
}

export interface Wait {
  readonly meanWaitMs: number;
  readonly waitProbability: number;
  readonly waitDistribution: LatencyDistribution;
}

/**
 * Queueing delays at a resource with a fixed number of users. They replace the delays computed for a fixed request
 * rate.
 */
export interface ClosedWait {
  /** Mean queueing delay over all requests. */
  readonly all: Wait;
  /** Delay per user class. Empty if there is only one class. */
  readonly byClass: readonly Wait[];
  /** Queueing delay of traffic that arrives at a fixed rate, not from the users. Null if there is none. */
  readonly open: Wait | null;
  /** Factor by which contention lengthens the service time. Default 1. */
  readonly serviceStretch?: number;
  readonly accuracy: Accuracy;
}

export interface ClosedWaitsSolution {
  readonly cyclesPerMs: readonly number[];
  /** Indexed by position in the station list. */
  readonly waits: readonly ClosedWait[];
  /** Mean queueing delay of the users, by station and queue. */
  readonly queueWaitsMs: readonly (readonly number[])[];
  readonly converged: boolean;
}

const exactAccuracy = exact(
  "Closed product-form network, mean value analysis",
  "Gordon and Newell 1967; Reiser and Lavenberg 1980",
);
const multiclassAccuracy = approximation(
  "Approximate multiclass mean value analysis",
  "Chandy and Neuse 1982 (Linearizer); Reiser and Kobayashi 1975 (open classes)",
  3,
);
/** `typicalErrorPercent` was measured on random designs. See `tests/slow/two-solvers.test.ts`. */
const mixedNetworkAccuracy: Accuracy = { ...multiclassAccuracy, typicalErrorPercent: 10 };
export const exactMeansAccuracy: Accuracy = { ...mixedNetworkAccuracy, model: "Mixed network with fitted percentiles" };
const nonProductFormAccuracy = approximation(
  "Approximate mean value analysis for blocking I/O or general service times",
  "Schweitzer 1979; Reiser 1979",
  10,
);

const EPSILON = 1e-9;
/**
 * A delay distribution is rescaled to a target mean by at most this factor. Beyond that, it's recomputed from a
 * single-queue model.
 */
const MAX_RESCALE_FACTOR = 4;

interface FlatQueueGroup {
  /** Position in the station list. */
  readonly stationIndex: number;
  readonly fraction: number;
  readonly count: number;
  readonly servers: number;
  readonly serviceMs: number;
}

/**
 * Computes queueing delays for a fixed number of users. The result is exact for one class of users and simple
 * (product-form) queues. Several classes, fixed-rate traffic, non-exponential service times, or blocking calls use
 * approximate mean value analysis. Their delay distributions come from merging all classes and rescaling to the
 * approximate means.
 */
export function solveClosedWaits(
  classes: readonly VisitingClass[],
  stations: readonly VisitedStation[],
): ClosedWaitsSolution {
  const queueGroups = stations.flatMap(({ queueGroups: own, serviceMs }, index): FlatQueueGroup[] =>
    own.map((group) => ({ stationIndex: index, serviceMs, ...group })),
  );
  const active = classes.filter(({ users }) => users > 0);
  const isProductForm =
    active.length === 1 &&
    active.every(({ isSequential }) => isSequential) &&
    stations.every((one) => one.openPerMs === 0 && Math.abs(one.serviceScv - 1) < EPSILON && !one.needsApproximation);
  const exactTails = isProductForm
    ? computeArrivalTails(
        classes.map(({ users }) => (users > 0 ? 1 : 0)),
        classes,
        stations,
        queueGroups,
      )
    : null;
  if (exactTails !== null) return solveExactly(classes, stations, queueGroups, exactTails);
  return solveApproximately(classes, stations, queueGroups);
}

function solveExactly(
  classes: readonly VisitingClass[],
  stations: readonly VisitedStation[],
  queueGroups: readonly FlatQueueGroup[],
  tails: readonly ArrivalTail[],
): ClosedWaitsSolution {
  const groupWaits = queueGroups.map((group, at) =>
    waitOf(tails[at] ?? new Float64Array(0), group.serviceMs / group.servers),
  );
  const waits = stations.map((_, stationIndex): ClosedWait => {
    return {
      all: mixAcrossQueues(queueGroups, stationIndex, groupWaits),
      byClass: [],
      open: null,
      accuracy: exactAccuracy,
    };
  });
  const cyclesPerMs = classes.map(({ users, delayMs, visits }) => {
    const waiting = sumBy(visits, (count, stationIndex) => count * (waits[stationIndex]?.all.meanWaitMs ?? 0));
    return users / (delayMs + waiting);
  });
  return {
    cyclesPerMs,
    waits,
    queueWaitsMs: byStation(
      stations,
      groupWaits.map(({ meanWaitMs }) => meanWaitMs),
    ),
    converged: true,
  };
}

function solveApproximately(
  classes: readonly VisitingClass[],
  stations: readonly VisitedStation[],
  queueGroups: readonly FlatQueueGroup[],
): ClosedWaitsSolution {
  const visits = classes.map(({ visits: own }) =>
    queueGroups.map(({ stationIndex, fraction }) => (own[stationIndex] ?? 0) * fraction),
  );
  const shared = queueGroups.map(({ stationIndex, servers, fraction, count, serviceMs }): SharedStation => {
    const { nestedVisits = null, serviceScv = 1, openPerMs = 0, maxUsers = null } = stations[stationIndex] ?? {};
    const own = { serviceMs, serviceScv, servers, openPerMs: openPerMs * fraction, maxUsers, count };
    if (nestedVisits === null) return own;
    return {
      ...own,
      nestedVisits: queueGroups.map((other) => (nestedVisits[other.stationIndex] ?? 0) * other.fraction * other.count),
    };
  });
  const network = { classes: classes.map((one, at) => ({ ...one, visits: visits[at] ?? [] })), stations: shared };
  const exact = classes.every(({ isSequential }) => isSequential) ? exactMeans(network) : null;
  const means = exact ?? solveLinearizer(network);
  const mixedAccuracy = exact === null ? mixedNetworkAccuracy : exactMeansAccuracy;
  const tails = computeArrivalTails(means.cyclesPerMs, classes, stations, queueGroups);
  const total = sumBy(classes, ({ users }) => users);
  const rescaledWait = (group: number, targetMs: number): Wait => {
    const { servers = 1, serviceMs = 1, openPerMs = 0 } = shared[group] ?? {};
    const own = tails?.[group];
    const departures = (targetMs * servers) / serviceMs;
    const found = own === undefined ? 0 : waitMomentsFromTail(own).mean;
    const isSimilar =
      found > 1e-9 && departures > found / MAX_RESCALE_FACTOR && departures < found * MAX_RESCALE_FACTOR;
    const sources = openPerMs > 0 ? Number.POSITIVE_INFINITY : total - 1;
    const shape = own !== undefined && isSimilar ? own : tailFromMeanWait(servers, sources, departures);
    const { mean } = waitMomentsFromTail(shape);
    return mean > 0 && targetMs > 0 ? waitOf(shape, targetMs / mean) : waitOf(new Float64Array(0), 1);
  };
  const needsApproximation = stations.some((one) => one.needsApproximation || Math.abs(one.serviceScv - 1) >= EPSILON);
  const byClass = classes.map((_, at) =>
    queueGroups.map((__, group) => rescaledWait(group, means.waitMs[at]?.[group] ?? 0)),
  );
  const open = queueGroups.map((_, group) => rescaledWait(group, means.openWaitMs[group] ?? 0));
  const waits = stations.map(({ openPerMs }, stationIndex): ClosedWait => {
    const own = byClass.map((found) => mixAcrossQueues(queueGroups, stationIndex, found));
    const openWait = openPerMs > 0 ? mixAcrossQueues(queueGroups, stationIndex, open) : null;
    const weightedWaits = own.map((wait, at) => ({
      weight: (means.cyclesPerMs[at] ?? 0) * (classes[at]?.visits[stationIndex] ?? 0),
      wait,
    }));
    if (openWait !== null) weightedWaits.push({ weight: openPerMs, wait: openWait });
    return {
      all: mixWaits(weightedWaits),
      byClass: own,
      open: openWait,
      accuracy: needsApproximation ? nonProductFormAccuracy : openPerMs > 0 ? mixedAccuracy : multiclassAccuracy,
    };
  });
  const meanWaitsMs = queueGroups.map((_, group) => {
    const rates = visits.map((row, at) => (means.cyclesPerMs[at] ?? 0) * (row[group] ?? 0));
    const queued = sumBy(rates, (rate, at) => rate * (means.waitMs[at]?.[group] ?? 0));
    return queued > 0 ? queued / sum(rates) : 0;
  });
  return {
    cyclesPerMs: means.cyclesPerMs,
    waits,
    queueWaitsMs: byStation(stations, meanWaitsMs),
    converged: means.converged,
  };
}

function byStation(stations: readonly VisitedStation[], values: readonly number[]): readonly (readonly number[])[] {
  const remaining = [...values];
  return stations.map(({ queueGroups }) => remaining.splice(0, queueGroups.length));
}

function waitOf(tail: ArrivalTail, departureMs: number): Wait {
  const waitDistribution = waitDistributionFromTail(tail, departureMs);
  return { meanWaitMs: waitDistribution.meanMs, waitProbability: Math.min(1, tail[0] ?? 0), waitDistribution };
}

/** Combines the delay distributions of a resource's queues, weighted by traffic. */
function mixAcrossQueues(queueGroups: readonly FlatQueueGroup[], stationIndex: number, waits: readonly Wait[]): Wait {
  return mixWaits(
    queueGroups.flatMap((group, at) => {
      const wait = waits[at];
      return group.stationIndex === stationIndex && wait !== undefined
        ? [{ weight: group.fraction * group.count, wait }]
        : [];
    }),
  );
}

function mixWaits(weightedWaits: readonly { readonly weight: number; readonly wait: Wait }[]): Wait {
  const nonzero = weightedWaits.filter(({ weight }) => weight > 0);
  const [only] = nonzero;
  if (only === undefined) return waitOf(new Float64Array(0), 1);
  if (nonzero.length === 1) return only.wait;
  const totalWeight = sumBy(nonzero, ({ weight }) => weight);
  const waitDistribution = mixture(
    nonzero.map(({ weight, wait }) => ({ probability: weight / totalWeight, distribution: wait.waitDistribution })),
  );
  return {
    meanWaitMs: waitDistribution.meanMs,
    waitProbability: sumBy(nonzero, ({ weight, wait }) => (weight / totalWeight) * wait.waitProbability),
    waitDistribution,
  };
}

/**
 * Returns the distribution of queue lengths that arriving requests find, with all user classes merged. Null if the
 * network is too large.
 */
function computeArrivalTails(
  cyclesPerMs: readonly number[],
  classes: readonly VisitingClass[],
  stations: readonly VisitedStation[],
  queueGroups: readonly FlatQueueGroup[],
): readonly ArrivalTail[] | null {
  const users = sumBy(classes, (one) => one.users);
  const cycles = sum(cyclesPerMs);
  if (!(cycles > 0) || users <= 0) return null;
  const fraction = (at: number): number => (cyclesPerMs[at] ?? 0) / cycles;
  const closedStations = queueGroups.map(({ stationIndex, fraction: queueFraction, count, servers, serviceMs }) => {
    const { openPerMs = 0 } = stations[stationIndex] ?? {};
    const visits = sumBy(classes, (one, at) => fraction(at) * (one.visits[stationIndex] ?? 0));
    const spareCapacity = Math.max(1e-6, 1 - (openPerMs * queueFraction * serviceMs) / servers);
    return { visits: visits * queueFraction, serviceMs: serviceMs / spareCapacity, servers, count };
  });
  const delayMs = classes.reduce((sum, one, at) => {
    const served = sumBy(one.visits, (count, stationIndex) => count * (stations[stationIndex]?.serviceMs ?? 0));
    return sum + fraction(at) * Math.max(0, one.delayMs - served);
  }, 0);
  const network = (count: number): ClosedNetwork => ({ users: count, delayMs, stations: closedStations });
  const low = Math.floor(users);
  const high = Math.ceil(users);
  // Users with no think time and no visits have infinite throughput, so there is no network to solve.
  if (!Number.isFinite(maxCyclesPerMs(high, delayMs, closedStations)) || !isSolvable(network(high))) return null;
  const above = solveClosedNetwork(network(high)).arrivalTails;
  if (low === high) return above;
  // The user count can be fractional, so interpolate between the adjacent integers.
  const below = solveClosedNetwork(network(low)).arrivalTails;
  return above.map((tail, at) =>
    tail.map((probability, k) => probability * (users - low) + (below[at]?.[k] ?? 0) * (high - users)),
  );
}
