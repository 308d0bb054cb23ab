import { clamp } from "#src/core/util/numbers.ts";
import { meanWaitFromQueueLength, RESIDUAL_FADE_EXPONENT } from "./finite-source-wait.ts";
import type { MulticlassNetwork, MulticlassSolution, SharedStation } from "./multiclass-network.ts";

/** The iteration has converged when the relative change in throughput is at most this value. */
const TOLERANCE = 1e-10;
const MAX_ITERATIONS = 2000;
/** One more than Linearizer's authors use. Rounds after the second change only the third digit of the results. */
const CORRECTION_ROUNDS = 3;

/**
 * Estimates throughput and queueing delay for several classes of users, each of fixed size. Uses Linearizer (Chandy and
 * Neuse 1982, Comm. ACM 25(2)), an approximate mean value analysis (MVA) that starts from Schweitzer–Bard (1979).
 *
 * An arrival sees the network with one user of its class removed, and the fraction of each class at each resource is
 * assumed to be linear in the user count. Fixed-rate traffic inflates service times (Reiser and Kobayashi 1975; Bolch
 * et al. 2006, section 8.3). `meanWaitFromQueueLength` handles multiple servers and non-exponential service.
 *
 * With two classes and three resources, the maximum throughput error against exact MVA is 0.5% (Schweitzer–Bard: 6%).
 * Resources with several servers or with `maxUsers` use Schweitzer–Bard.
 */
export function solveLinearizer(network: MulticlassNetwork, corrections = CORRECTION_ROUNDS): MulticlassSolution {
  const { classes, stations } = network;
  const deviations = classes.map(() => classes.map(() => new Float64Array(stations.length)));
  const users = classes.map((userClass) => userClass.users);
  let solution = solveCore(network, users, deviations, null);
  const isLinear = stations.some(({ servers, maxUsers }) => servers === 1 && maxUsers === null);
  for (let round = 0; round < (isLinear ? corrections : 0); round++) {
    const reducedSolutions = classes.map((userClass, removedClass) =>
      userClass.users <= 0
        ? null
        : solveCore(
            network,
            users.map((count, index) => (index === removedClass ? Math.max(0, count - 1) : count)),
            deviations,
            solution,
          ),
    );
    classes.forEach((_, removedClass) => {
      const other = reducedSolutions[removedClass] ?? null;
      if (other === null) return;
      classes.forEach((__, classIndex) => {
        const population = users[classIndex] ?? 0;
        const reducedPopulation = classIndex === removedClass ? Math.max(0, population - 1) : population;
        const deviationRow = deviations[removedClass]?.[classIndex];
        if (deviationRow === undefined || population <= 0 || reducedPopulation <= 0) return;
        stations.forEach((station, index) => {
          if (station.maxUsers !== null || station.servers > 1) return;
          deviationRow[index] =
            (other.queue[classIndex]?.[index] ?? 0) / reducedPopulation -
            (solution.queue[classIndex]?.[index] ?? 0) / population;
        });
      });
    });
    solution = solveCore(network, users, deviations, solution);
  }
  const { cyclesPerMs, waitMs, openWaitMs, converged } = solution;
  return { cyclesPerMs, waitMs, openWaitMs, converged };
}

interface CoreSolution {
  readonly cyclesPerMs: number[];
  readonly waitMs: number[][];
  readonly openWaitMs: number[];
  /** Mean number of users queued or in service, indexed by user class and resource. */
  readonly queue: number[][];
  readonly converged: boolean;
}

/**
 * Recomputes throughputs and delays from each other until they converge (Linearizer's Core algorithm). `deviations`
 * gives the change in each user class's fraction at each resource if one user is removed.
 */
function solveCore(
  network: MulticlassNetwork,
  users: readonly number[],
  deviations: readonly (readonly Float64Array[])[],
  start: CoreSolution | null,
): CoreSolution {
  const { classes, stations } = network;
  const core: CoreSolution = {
    cyclesPerMs: classes.map(() => 0),
    waitMs: classes.map((_, classIndex) => stations.map((__, index) => start?.waitMs[classIndex]?.[index] ?? 0)),
    openWaitMs: stations.map((_, index) => start?.openWaitMs[index] ?? 0),
    queue: classes.map(() => stations.map(() => 0)),
    converged: true,
  };
  for (let round = 0; ; round++) {
    const maxChange = updateThroughputs(network, users, core);
    if (maxChange <= TOLERANCE || round === MAX_ITERATIONS) return { ...core, converged: maxChange <= TOLERANCE };
    const weight = round < UNDAMPED_ITERATIONS ? 1 : round < 10 * UNDAMPED_ITERATIONS ? 0.5 : 0.1;
    updateWaits(network, users, deviations, core, weight);
  }
}

/**
 * After this many iterations, updates are damped, because results for saturated or multiserver resources can oscillate.
 */
const UNDAMPED_ITERATIONS = 40;

/** Sets each class's throughput to users / cycle time, and returns the largest relative change. */
function updateThroughputs(
  { classes, stations }: MulticlassNetwork,
  users: readonly number[],
  core: CoreSolution,
): number {
  let maxChange = 0;
  classes.forEach(({ delayMs, visits }, classIndex) => {
    const waiting = visits.reduce((sum, count, index) => {
      return sum + count * (stations[index]?.count ?? 1) * (core.waitMs[classIndex]?.[index] ?? 0);
    }, 0);
    const cycles = (users[classIndex] ?? 0) / Math.max(delayMs + waiting, Number.MIN_VALUE);
    const previous = core.cyclesPerMs[classIndex] ?? 0;
    maxChange = Math.max(maxChange, cycles === previous ? 0 : Math.abs(cycles - previous) / Math.max(cycles, previous));
    core.cyclesPerMs[classIndex] = cycles;
  });
  return maxChange;
}

function updateWaits(
  network: MulticlassNetwork,
  users: readonly number[],
  deviations: readonly (readonly Float64Array[])[],
  core: CoreSolution,
  weight: number,
): void {
  const { classes, stations } = network;
  const total = users.reduce((sum, count) => sum + count, 0);
  const average = stations.map((_, index) => averageWait(network, core, index));
  stations.forEach((station, index) => {
    const serviceMs =
      station.serviceMs +
      (station.nestedVisits ?? []).reduce((sum, count, other) => sum + count * (average[other] ?? 0), 0);
    const rate = (classIndex: number): number =>
      (core.cyclesPerMs[classIndex] ?? 0) * (classes[classIndex]?.visits[index] ?? 0);
    classes.forEach((_, classIndex) => {
      const row = core.queue[classIndex];
      if (row !== undefined) row[index] = rate(classIndex) * ((core.waitMs[classIndex]?.[index] ?? 0) + serviceMs);
    });
    const bound = station.maxUsers ?? total;
    const utilization =
      classes.reduce((sum, _, classIndex) => sum + rate(classIndex) * serviceMs, station.openPerMs * serviceMs) /
      station.servers;
    /**
     * Returns the queueing delay for a user of `removedClass`, who doesn't queue behind itself. Pass −1 for a
     * fixed-rate request.
     */
    const waitOf = (removedClass: number, previousMs: number): number => {
      let seenUsers = 0;
      let busy = station.openPerMs * serviceMs;
      classes.forEach((__, classIndex) => {
        const population = users[classIndex] ?? 0;
        if (population <= 0) return;
        const maxPopulation = Math.min(population, bound);
        const fraction = classIndex === removedClass ? Math.max(0, maxPopulation - 1) / maxPopulation : 1;
        const reducedPopulation = classIndex === removedClass ? Math.max(0, population - 1) : population;
        seenUsers +=
          (core.queue[classIndex]?.[index] ?? 0) * fraction +
          reducedPopulation * (deviations[removedClass]?.[classIndex]?.[index] ?? 0);
        busy += rate(classIndex) * serviceMs * fraction;
      });
      const others = Math.max(0, Math.min(total, bound) - (removedClass < 0 ? 0 : 1));
      return computeStationWait(
        { ...station, serviceMs },
        clamp(seenUsers, 0, others),
        busy,
        utilization,
        others,
        previousMs,
      );
    };
    classes.forEach(({ visits }, removedClass) => {
      const row = core.waitMs[removedClass];
      if (row === undefined || (visits[index] ?? 0) === 0) return;
      const previous = row[index] ?? 0;
      row[index] = previous + weight * (waitOf(removedClass, previous) - previous);
    });
    if (station.openPerMs > 0) {
      const previous = core.openWaitMs[index] ?? 0;
      core.openWaitMs[index] = previous + weight * (waitOf(-1, previous) - previous);
    }
  });
}

/** Returns the mean queueing delay over all classes, weighted by arrival rate. */
function averageWait({ classes }: MulticlassNetwork, core: CoreSolution, index: number): number {
  let totalRate = 0;
  let sum = 0;
  classes.forEach(({ visits }, classIndex) => {
    const rate = (core.cyclesPerMs[classIndex] ?? 0) * (visits[index] ?? 0);
    totalRate += rate;
    sum += rate * (core.waitMs[classIndex]?.[index] ?? 0);
  });
  return totalRate > 0 ? sum / totalRate : 0;
}

function computeStationWait(
  { serviceMs, servers, serviceScv, openPerMs }: SharedStation,
  seenUsers: number,
  busy: number,
  utilization: number,
  others: number,
  previousMs: number,
): number {
  const open = openPerMs * serviceMs;
  if (open === 0) return serviceMs * meanWaitFromQueueLength(servers, others, seenUsers, serviceScv, busy, utilization);
  if (servers === 1) {
    // Solve for the queueing delay W. An arrival finds `seenUsers` plus λ(W + S) fixed-rate requests, where λ is their
    // rate and S is the service time.
    const used = Math.min(1, utilization);
    const fullServiceWeight = used > 0 ? Math.max(0, 1 - open / used) * used ** RESIDUAL_FADE_EXPONENT : 0;
    // The number of requests in service can't exceed the number present.
    const extra = (Math.min(1, busy, seenUsers + open) * (1 - fullServiceWeight) * (serviceScv - 1)) / 2;
    return (serviceMs * (seenUsers + open + extra)) / Math.max(1e-9, 1 - open);
  }
  const openInSystem = openPerMs * (previousMs + serviceMs);
  const finiteSourceWait = meanWaitFromQueueLength(servers, others, seenUsers, serviceScv, busy, utilization);
  const infiniteSourceWait = meanWaitFromQueueLength(
    servers,
    Number.POSITIVE_INFINITY,
    seenUsers + openInSystem,
    serviceScv,
    busy,
    open / servers,
  );
  // Blend the delays for a fixed and an unlimited number of users, weighted by the fixed-rate traffic's fraction of the
  // queue.
  const fraction = openInSystem / Math.max(seenUsers + openInSystem, Number.MIN_VALUE);
  const nextMs =
    serviceMs * Math.max(finiteSourceWait, fraction * infiniteSourceWait + (1 - fraction) * finiteSourceWait);
  // A longer delay leaves more fixed-rate requests queued, which lengthens it further. Enlarge this iteration's update
  // to match.
  const slope = Math.min(1, (nextMs * servers) / (serviceMs * Math.max(seenUsers + openInSystem, Number.MIN_VALUE)));
  return Math.max(0, previousMs + (nextMs - previousMs) / Math.max(1e-3, 1 - (open / servers) * slope * fraction));
}
