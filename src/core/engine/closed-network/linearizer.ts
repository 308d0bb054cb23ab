import { clamp, ratioOrZero } from "#src/core/util/numbers.ts";
import { erlangC } from "../queueing/erlang-formulas.ts";
import { meanMixedWait, meanWaitFromQueueLength, RESIDUAL_FADE_EXPONENT } from "./finite-source-wait.ts";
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
    // By Little's law, a shorter delay would give the users more servers than open traffic leaves them.
    const spare = Math.max(1e-9, station.servers - station.openPerMs * serviceMs);
    const present = core.queue.reduce((sum, row) => sum + (row[index] ?? 0), 0);
    const minWaitMs = station.openPerMs > 0 ? serviceMs * (Math.min(present, bound) / spare - 1) : 0;
    /**
     * Returns the queueing delay for a user of `removedClass`, who doesn't queue behind itself. Pass −1 for a
     * fixed-rate request.
     */
    const waitOf = (removedClass: number): number => {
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
      const seen = clamp(seenUsers, 0, others);
      return Math.max(minWaitMs, computeStationWait({ ...station, serviceMs }, seen, busy, utilization, others));
    };
    classes.forEach(({ visits }, removedClass) => {
      const row = core.waitMs[removedClass];
      if (row === undefined || (visits[index] ?? 0) === 0) return;
      const previous = row[index] ?? 0;
      row[index] = previous + weight * (waitOf(removedClass) - previous);
    });
    if (station.openPerMs > 0) {
      const previous = core.openWaitMs[index] ?? 0;
      core.openWaitMs[index] = previous + weight * (waitOf(-1) - previous);
    }
  });
}

/** Returns the mean queueing delay over all traffic, weighted by arrival rate. */
function averageWait({ classes, stations }: MulticlassNetwork, core: CoreSolution, index: number): number {
  let totalRate = stations[index]?.openPerMs ?? 0;
  let sum = totalRate * (core.openWaitMs[index] ?? 0);
  classes.forEach(({ visits }, classIndex) => {
    const rate = (core.cyclesPerMs[classIndex] ?? 0) * (visits[index] ?? 0);
    totalRate += rate;
    sum += rate * (core.waitMs[classIndex]?.[index] ?? 0);
  });
  return ratioOrZero(sum, totalRate);
}

function computeStationWait(
  { serviceMs, servers, serviceScv, openPerMs }: SharedStation,
  seenUsers: number,
  busy: number,
  utilization: number,
  others: number,
): number {
  const open = openPerMs * serviceMs;
  if (open === 0) return serviceMs * meanWaitFromQueueLength(servers, others, seenUsers, serviceScv, busy, utilization);
  const used = Math.min(1, utilization);
  const fullServiceWeight = used > 0 ? Math.max(0, 1 - open / servers / used) * used ** RESIDUAL_FADE_EXPONENT : 0;
  const residual = ((1 - fullServiceWeight) * (serviceScv - 1)) / 2;
  const spare = Math.max(1e-9 * servers, servers - open);
  // An arrival finds `seenUsers` plus λ(W + S) fixed-rate requests, for their rate λ, delay W, and service time S.
  const wait = servers === 1 ? (seenUsers + open) / spare : meanMixedWait(servers, servers - spare, others, seenUsers);
  // Only a request that queues waits for the remainder of a service.
  const queueing = Math.min(wait * spare, busy < servers ? erlangC(servers, busy) : 1);
  return serviceMs * (wait + (queueing * residual) / spare);
}
