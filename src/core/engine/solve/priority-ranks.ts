import { sumBy } from "#src/core/util/collections.ts";
import { clamp } from "#src/core/util/numbers.ts";
import type { OutcomeProbabilities } from "../flow/outcome-probabilities.ts";
import { sequence } from "../latency/sequence.ts";
import { serviceTimeDistribution } from "../latency/service-time-distribution.ts";
import { approximationOf, type StationAccuracy } from "../model/accuracy.ts";
import type { Priorities, Station } from "../model/analysis-model.ts";
import { type ClassLoad, solvePriorityQueue, sumClassLoads } from "../queueing/priority-queue.ts";
import type { StationLoad, StationSolution } from "../queueing/solve-station.ts";
import { mixWeighted } from "./outcome.ts";
import type { Demand, StationState } from "./station-types.ts";

/** Splits a resource's FIFO queueing results by priority. `load` is null if its servers are blocked forever. */
export function withPriorityRanks(
  state: StationState,
  { ranks, firstLane, rankOfJourney }: Priorities,
  demands: readonly Demand[],
  load: StationLoad | null,
): StationState {
  const offers = Array.from({ length: ranks }, (_, rank) =>
    sumClassLoads(demands.filter(({ lane }) => lane === firstLane + rank).map(offerOf)),
  );
  const aggregate = state.solution;
  if (load === null || aggregate === null) {
    return { ...state, ranks: offers.map(([rate]) => ({ work: rate, state: { ...state, arrivalsPerSecond: rate } })) };
  }
  const accuracy = priorityAccuracy(load, aggregate, demands);
  const service = serviceTimeDistribution(load.serviceTimeMs * aggregate.serviceStretch, load.serviceVariability);
  const withWait = (distribution: StationSolution["waitDistribution"]): StationSolution => ({
    ...aggregate,
    exactness: accuracy,
    saturated: distribution === null,
    otherQueues: undefined,
    meanWaitMs: distribution?.meanMs ?? null,
    waitDistribution: distribution,
    servedWaitDistribution: distribution,
    sojournDistribution: distribution === null ? null : sequence([distribution, service]),
  });
  const rankStates = solvePriorityQueue(load, aggregate, offers).map(
    ({ completedFraction, droppedFraction, waitDistribution }, rank) => {
      const [arrivalsPerSecond = 0, work = 0] = offers[rank] ?? [];
      return {
        work,
        state: {
          ...state,
          arrivalsPerSecond,
          completedFraction,
          rejectedFraction: droppedFraction,
          solution: withWait(waitDistribution),
        },
      };
    },
  );
  const overallWait = aggregate.saturated
    ? null
    : mixWeighted(
        rankStates.map(({ state: own }) => ({
          weight: own.arrivalsPerSecond * own.completedFraction,
          distribution: own.solution.waitDistribution,
        })),
      );
  const hasRejections = state.rejectedFraction > 0;
  return {
    ...state,
    solution:
      overallWait === null
        ? { ...aggregate, exactness: accuracy }
        : {
            ...withWait(overallWait),
            ...(!hasRejections && { meanQueueLength: (state.arrivalsPerSecond * overallWait.meanMs) / 1000 }),
          },
    ranks: rankStates,
    byJourney: new Map(rankOfJourney.map((rank, journey) => [journey, rankStates[rank]?.state ?? state])),
  };
}

/**
 * Returns the arrival rate × E[Sᵏ] for service time S and k = 0 to 3. E[S³] assumes a gamma distribution, or a
 * hyperexponential one with balanced means.
 */
function offerOf({ ratePerSecond: rate, distribution }: Demand): ClassLoad {
  if (distribution === null || distribution.meanMs === 0) return [rate, 0, 0, 0];
  const { meanMs } = distribution;
  const scv = distribution.varianceMs2 / meanMs ** 2;
  const second = rate * meanMs ** 2 * (1 + scv);
  return [rate, rate * meanMs, second, second * meanMs * (scv <= 1 ? 1 + 2 * scv : 3 * scv)];
}

/** Measured in `tests/models/priorities.slow.test.ts`. */
const TYPICAL_ERROR_PERCENT = 10;

function priorityAccuracy(
  load: StationLoad,
  { exactness: accuracy }: StationSolution,
  demands: readonly Demand[],
): StationAccuracy {
  const model = `${accuracy.model}, with priority scheduling`;
  const source = `${accuracy.source}; Cobham 1954`;
  const isSimple =
    load.queueLimit === null && load.patienceMs === null && load.scalability === null && load.arrivalScv === 1;
  const isPoisson = load.dispatch === "shared-queue" || (load.dispatch === "random" && load.shares === undefined);
  const hasUniformService =
    load.serviceVariability === 1 && demands.every(({ distribution }) => distribution === demands[0]?.distribution);
  if (isSimple && isPoisson && hasUniformService) return { ...accuracy, model, source };
  return approximationOf(accuracy, model, source, TYPICAL_ERROR_PERCENT);
}

/**
 * Divides a station's completed work among its priorities. Until the solver converges, the station's total can differ
 * from their sum. Extra work goes to the highest priorities with unserved requests, and a deficit comes from the
 * lowest.
 */
export function allocateToLanes(
  conditions: OutcomeProbabilities,
  station: Station | undefined,
  index: number,
  state: StationState,
): void {
  if (station?.priorities === undefined) return;
  const { firstLane, ranks } = station.priorities;
  const { completed, rejected } = conditions;
  const fraction = completed[index] ?? 1;
  completed.fill(fraction, firstLane, firstLane + ranks);
  rejected.fill(rejected[index] ?? 0, firstLane, firstLane + ranks);
  const activeRanks = [...(state.ranks ?? []).entries()].filter(([, { work }]) => work > 0);
  let remainingWork = sumBy(activeRanks, ([, { work }]) => work * (fraction - state.completedFraction));
  for (const [rank, { work, state: own }] of remainingWork > 0 ? activeRanks : activeRanks.reverse()) {
    const allocated = clamp(own.completedFraction + remainingWork / work, 0, 1);
    remainingWork -= work * (allocated - own.completedFraction);
    completed[firstLane + rank] = allocated;
    rejected[firstLane + rank] = station.queueLimit === null && station.patienceMs === null ? 0 : 1 - allocated;
  }
}
