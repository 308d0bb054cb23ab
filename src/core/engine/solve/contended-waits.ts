import { sumBy } from "#src/core/util/collections.ts";
import { contentionSlowdown } from "../closed-network/contention-slowdown.ts";
import { approximation } from "../model/accuracy.ts";
import {
  type ClosedWaitsSolution,
  solveClosedWaits,
  type VisitedStation,
  type VisitingClass,
} from "./closed-network.ts";

const contentionAccuracy = approximation(
  "Mean value analysis with Universal Scalability Law service times",
  "Reiser and Lavenberg 1980; Gunther 1993",
  10,
);

/** The iteration stops when no slowdown factor changes by more than this relative amount. */
const TOLERANCE = 1e-10;
const MAX_ITERATIONS = 100;

/** Slowdown factors by station and queue. */
type Slowdowns = readonly (readonly number[])[];

/**
 * Computes queueing delays for a fixed number of users if `contention` and `coherency` lengthen service times. The
 * slowdown depends on how many servers are busy, which depends on the slowdown, so this iterates until they agree.
 *
 * All times in `classes` and `stations` exclude the slowdown.
 */
export function solveContendedWaits(
  classes: readonly VisitingClass[],
  stations: readonly VisitedStation[],
): ClosedWaitsSolution {
  if (stations.every(({ contention }) => contention === null)) return solveClosedWaits(classes, stations);
  let slowdowns: Slowdowns = stations.map(({ queueGroups }) => queueGroups.map(() => 1));
  for (let iteration = 1; ; iteration++) {
    const solution = solveWithSlowdowns(classes, stations, slowdowns);
    const next = stations.map((station, index) =>
      slowdownsAt(station, index, classes, solution, slowdowns[index] ?? []),
    );
    const previous = slowdowns.flat();
    const isConverged = next
      .flat()
      .every((factor, index) => Math.abs(factor / (previous[index] ?? 1) - 1) <= TOLERANCE);
    if (isConverged || iteration === MAX_ITERATIONS)
      return { ...solution, converged: solution.converged && isConverged };
    slowdowns = next;
  }
}

function solveWithSlowdowns(
  classes: readonly VisitingClass[],
  stations: readonly VisitedStation[],
  slowdowns: Slowdowns,
): ClosedWaitsSolution {
  const means = stations.map(({ queueGroups, contention }, index) =>
    contention === null
      ? 1
      : sumBy(queueGroups, ({ fraction, count }, queue) => fraction * count * (slowdowns[index]?.[queue] ?? 1)),
  );
  const extraMs = stations.map(({ serviceMs }, index) => serviceMs * ((means[index] ?? 1) - 1));
  const extraMsOf = (visits: readonly number[] | null): number =>
    sumBy(visits ?? [], (count, index) => count * (extraMs[index] ?? 0));
  const solution = solveClosedWaits(
    classes.map((userClass) => ({ ...userClass, delayMs: userClass.delayMs + extraMsOf(userClass.visits) })),
    stations.map((station, index) => {
      // A blocked worker also waits for the slowdown of the components that it calls.
      const baseMs = station.serviceMs + extraMsOf(station.nestedVisits);
      const lines = station.queueGroups.map((group, queue) => ({
        ...group,
        serviceMs: baseMs * (slowdowns[index]?.[queue] ?? 1),
      }));
      return { ...station, serviceMs: baseMs + (extraMs[index] ?? 0), queueGroups: lines };
    }),
  );
  const waits = solution.waits.map((wait, index) =>
    stations[index]?.contention == null
      ? wait
      : { ...wait, serviceStretch: means[index] ?? 1, accuracy: contentionAccuracy },
  );
  return { ...solution, waits };
}

/**
 * Computes how much contention slows each queue, treating time spent elsewhere as a pause between a user's requests.
 */
function slowdownsAt(
  { queueGroups, contention, serviceMs, openPerMs, maxUsers }: VisitedStation,
  index: number,
  classes: readonly VisitingClass[],
  { cyclesPerMs, queueWaitsMs }: ClosedWaitsSolution,
  current: readonly number[],
): readonly number[] {
  const visitsPerMs = sumBy(classes, ({ visits }, classIndex) => (cyclesPerMs[classIndex] ?? 0) * (visits[index] ?? 0));
  if (contention === null || !(visitsPerMs > 0)) return current;
  const visitors = sumBy(classes, ({ users, visits }) => ((visits[index] ?? 0) > 0 ? users : 0));
  const users = Math.min(visitors, maxUsers ?? visitors);
  return queueGroups.map(({ fraction, servers }, queue) => {
    const residenceMs = (queueWaitsMs[index]?.[queue] ?? 0) + serviceMs * (current[queue] ?? 1);
    return contentionSlowdown({
      scalability: contention.scalability,
      servers,
      instances: servers / contention.instanceServers,
      users,
      thinkTime: (users / (visitsPerMs * fraction) - residenceMs) / serviceMs,
      openLoad: openPerMs * fraction * serviceMs,
      closedFraction: visitsPerMs / (visitsPerMs + openPerMs),
    });
  });
}
