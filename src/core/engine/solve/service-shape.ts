import { sumBy } from "#src/core/util/collections.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { lazyDistribution } from "../latency/distribution-cache.ts";
import { scaleDistribution } from "../latency/scale-distribution.ts";
import { sequence } from "../latency/sequence.ts";
import { approximationOf, type StationAccuracy } from "../model/accuracy.ts";
import { serverCountOf } from "../model/model-queries.ts";
import { shapedWait } from "../queueing/shaped-wait.ts";
import type { StationLoad, StationSolution } from "../queueing/solve-station.ts";
import { mixWeighted, type WeightedDistribution } from "./outcome.ts";

/** Rarer waits and rejections don't affect any reported percentile. */
const NEGLIGIBLE = 1e-6;

function withTwoMoments(base: StationAccuracy): StationAccuracy {
  const model = `${base.model}, from the mean and variance of the service time`;
  return { ...approximationOf(base, model, base.source, 15), formula: { ...base.formula, ignoresShape: true } };
}

/**
 * Replaces the service time that a station's solution derived from `variability` with the real one. For an unbounded
 * FIFO queue, also replaces the queueing delay.
 * @param isSimple whether requests are served one at a time in arrival order, without timeouts or contention
 */
export function withServiceShape(
  solution: StationSolution,
  load: StationLoad,
  terms: readonly WeightedDistribution[],
  isSimple: boolean,
): StationSolution {
  const { servedWaitDistribution, sojournDistribution, meanWaitMs, waitProbability, exactness } = solution;
  const total = sumBy(terms, ({ weight }) => weight);
  // Rounding the weights gives the same cached mixture at every load.
  const service = mixWeighted(terms.map((term) => ({ ...term, weight: roundToDigits(term.weight / total, 6) })));
  if (
    total === 0 ||
    service === null ||
    servedWaitDistribution === null ||
    sojournDistribution === null ||
    meanWaitMs === null
  )
    return solution;
  // A blocked thread's time includes its downstream calls. Their sum has no closed form, and is too slow to tabulate.
  const hasClosedForm = service.pieces.every(({ smooth, smoothTail }) => smooth === null || smoothTail !== undefined);
  const isRare = waitProbability < NEGLIGIBLE;
  if (isRare || !isSimple || !hasClosedForm || solution.rejectedFraction > NEGLIGIBLE || load.shares !== undefined) {
    // Batching and contention change the mean service time.
    const served = () => {
      const factor = (sojournDistribution.meanMs - servedWaitDistribution.meanMs) / service.meanMs;
      return Math.abs(factor - 1) < 1e-5 ? service : scaleDistribution(service, factor);
    };
    return {
      ...solution,
      sojournDistribution: lazyDistribution(() => sequence([servedWaitDistribution, served()])),
      exactness: isRare ? exactness : withTwoMoments(exactness),
    };
  }
  const servers = load.dispatch === "shared-queue" ? serverCountOf(load) : load.servers;
  const wait = shapedWait(service, { servers, utilization: solution.utilization, waitProbability, meanWaitMs });
  const arrivals = exactness.formula?.isPoisson ? "M" : "GI";
  const model = `${arrivals}/G/${servers === 1 ? 1 : "c"} with the full service time distribution`;
  return {
    ...solution,
    meanWaitMs: wait.meanMs,
    meanQueueLength: (solution.acceptedPerSecond * wait.meanMs) / 1000,
    waitDistribution: wait.distribution,
    servedWaitDistribution: wait.distribution,
    sojournDistribution: sequence([wait.distribution, service]),
    exactness: approximationOf(exactness, model, "Pollaczek 1930; Khinchine 1932", servers === 1 ? 0.5 : 5),
  };
}
