import {
  addMetrics,
  addWaiting,
  buildFlowEquivalent,
  type FlowEquivalentServer,
  logWeightsOf,
  normalizeLogWeights,
  type PopulationMetrics,
  throughputOf,
  zeroMetrics,
} from "./flow-equivalent-server.ts";

/** Larger pools are too slow to solve because the cost is quadratic in pool size. */
export const MAX_SHARING_POOL_SIZE = 48;
const NEGLIGIBLE = 1e-14;

interface SharingPool {
  readonly stationIndex: number;
  readonly size: number;
  readonly visits: number;
  /** Fraction of calls to the shared resources that come from this pool. Strictly between 0 and 1. */
  readonly fraction: number;
}

/**
 * Reduces a nested pool, and the resources that it shares with its caller, to one table of metrics by request count.
 * Requests in the pool and direct calls are the two classes of a product-form network (Baskett, Chandy, Muntz, and
 * Palacios 1975). Their throughputs drive a birth–death chain for the number of requests at the pool. The result is
 * exact while the pool isn't saturated.
 * @param own resources that only the pool calls
 */
export function buildSharedServer(
  own: FlowEquivalentServer,
  shared: FlowEquivalentServer,
  { stationIndex, size, visits, fraction }: SharingPool,
): FlowEquivalentServer {
  const maxPopulation = shared.length - 1;
  const [ownLogWeights, sharedLogWeights] = [logWeightsOf(own, 1), logWeightsOf(shared, 1)];
  const logFactorial = new Float64Array(maxPopulation + 1);
  for (let n = 1; n <= maxPopulation; n++) logFactorial[n] = (logFactorial[n - 1] ?? 0) + Math.log(n);
  const stateOf = (inPool: number, direct: number): { readonly log: number; readonly metrics: PopulationMetrics } => {
    const logs = new Float64Array(inPool + 1).map((_, atShared) => {
      const logBinomial =
        (logFactorial[atShared + direct] ?? 0) - (logFactorial[atShared] ?? 0) - (logFactorial[direct] ?? 0);
      const classes = atShared * Math.log(fraction) + direct * Math.log1p(-fraction);
      return (
        (ownLogWeights[inPool - atShared] ?? 0) + (sharedLogWeights[atShared + direct] ?? 0) + logBinomial + classes
      );
    });
    const { probabilities, logTotal } = normalizeLogWeights(logs);
    const metrics = zeroMetrics(shared[0]?.length ?? 0);
    probabilities.forEach((probability, atShared) => {
      if (probability < NEGLIGIBLE) return;
      addMetrics(metrics, own[inPool - atShared], probability);
      addMetrics(metrics, shared[atShared + direct], probability);
    });
    return { log: logTotal, metrics };
  };
  const states = Array.from({ length: Math.min(size, maxPopulation) + 1 }, (_, inPool) =>
    Array.from({ length: maxPopulation - inPool + 1 }, (__, direct) => stateOf(inPool, direct)),
  );
  const logAt = (inPool: number, direct: number): number => states[inPool]?.[direct]?.log ?? Number.NEGATIVE_INFINITY;
  return buildFlowEquivalent(maxPopulation, (population) => {
    const logDepartureRate = (atPool: number): number =>
      logAt(Math.min(atPool, size) - 1, population - atPool) - logAt(Math.min(atPool, size), population - atPool);
    const logs = new Float64Array(population + 1);
    for (let atPool = 1; atPool <= population; atPool++) {
      const inPool = Math.min(atPool - 1, size);
      const logArrivalRate = logAt(inPool, population - atPool) - logAt(inPool, population - atPool + 1);
      logs[atPool] = (logs[atPool - 1] ?? 0) + logArrivalRate - logDepartureRate(atPool);
    }
    const metrics = zeroMetrics(shared[0]?.length ?? 0);
    let rate = 0;
    normalizeLogWeights(logs).probabilities.forEach((probability, atPool) => {
      const perMs = Math.exp(logDepartureRate(atPool));
      rate += probability * perMs;
      addMetrics(metrics, states[Math.min(atPool, size)]?.[population - atPool]?.metrics, probability);
      addWaiting(metrics, stationIndex, atPool - size, perMs * visits, probability);
    });
    metrics[0] = Math.min(rate, throughputOf(shared[population]));
    return metrics;
  });
}
