import {
  addMetrics,
  type FlowEquivalentServer,
  interpolateMetrics,
  normalizeLogWeights,
  type PopulationMetrics,
  throughputOf,
  zeroMetrics,
} from "./flow-equivalent-server.ts";

const NEGLIGIBLE = 1e-14;
/** A pool counts as saturated if one more concurrent request raises throughput by less than this fraction. */
const SATURATION_TOLERANCE = 1e-4;
/**
 * Maximum modeled requests per real user. The model assumes exponential service, and constant service gives at least a
 * quarter of its queue length.
 */
export const MAX_CUSTOMERS_PER_USER = 4;

/**
 * Solves a server pool for a fixed number of users with think time, as a machine-repair model with a load-dependent
 * server. Returns null if `server` wasn't computed for enough concurrent requests.
 * @param usersOf converts a request count in the exponential-service model to the actual number of users
 */
export function solveClosedPool(
  server: FlowEquivalentServer,
  users: number,
  thinkTimeMs: number,
  usersOf: (metrics: PopulationMetrics, count: number) => number,
): PopulationMetrics | null {
  const last = server.length - 1;
  let [low, high] = [0, Math.ceil(MAX_CUSTOMERS_PER_USER * users)];
  if (high > last && throughputOf(server[last - 1]) < (1 - SATURATION_TOLERANCE) * throughputOf(server[last]))
    return null;
  const metricsFor = (count: number): PopulationMetrics => {
    const logs = new Float64Array(count + 1);
    for (let population = 1; population <= count; population++) {
      const arrivalRate = (count - population + 1) / thinkTimeMs;
      logs[population] =
        (logs[population - 1] ?? 0) + Math.log(arrivalRate / throughputOf(server[Math.min(population, last)]));
    }
    const metrics = zeroMetrics(server[0]?.length ?? 0);
    normalizeLogWeights(logs).probabilities.forEach((probability, population) => {
      if (probability > NEGLIGIBLE)
        addMetrics(metrics, server[population] ?? interpolateMetrics(server, population), probability);
    });
    return metrics;
  };
  while (high - low > 1) {
    const middle = Math.floor((low + high) / 2);
    if (usersOf(metricsFor(middle), middle) < users) low = middle;
    else high = middle;
  }
  const [below, above] = [metricsFor(low), metricsFor(high)];
  const [lowUsers, highUsers] = [usersOf(below, low), usersOf(above, high)];
  return interpolateMetrics([below, above], Math.min(1, (users - lowUsers) / (highUsers - lowUsers)));
}
