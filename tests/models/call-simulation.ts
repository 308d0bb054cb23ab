import type { CircuitBreaker } from "#src/core/engine/model/analysis-model.ts";
import type { BreakerLoad } from "#src/core/engine/rate-limiting/circuit-breaker.ts";
import { seededRandom } from "#src/core/util/random.ts";

const exponential = (random: { next(): number }, mean: number): number => -Math.log(1 - random.next()) * mean;

/** Simulates the rejection rate of a two-counter sliding window with Poisson arrivals. The time unit is one window. */
export function simulateSlidingCounter(meanArrivals: number, limit: number, arrivals: number, seed: number): number {
  const random = seededRandom(seed);
  let [now, window, before, passed, rejected] = [0, 0, 0, 0, 0];
  for (let arrival = 0; arrival < arrivals; arrival++) {
    now += exponential(random, 1 / meanArrivals);
    const current = Math.floor(now);
    if (current !== window) {
      before = current === window + 1 ? passed : 0;
      passed = 0;
      window = current;
    }
    if (passed + before * (1 - (now - current)) + 1 > limit) rejected++;
    else passed++;
  }
  return rejected / arrivals;
}

/** Simulates a circuit breaker with Poisson calls that fail independently. Returns the fraction of calls admitted. */
export function simulateBreaker(breaker: CircuitBreaker, load: BreakerLoad, calls: number, seed: number): number {
  const random = seededRandom(seed);
  const machine: { state: "closed" | "open" | "half-open" } = { state: "closed" };
  let openUntil = 0;
  let [probes, succeeded, failures, admitted, epoch, oldest, next] = [0, 0, 0, 0, 0, 0, 0];
  let recorded: { at: number; failed: boolean }[] = [];
  const results: { at: number; failed: boolean; epoch: number }[] = [];
  const change = (to: (typeof machine)["state"], now: number): void => {
    machine.state = to;
    epoch++;
    recorded = [];
    [oldest, failures, probes, succeeded] = [0, 0, 0, 0];
    if (to === "open") openUntil = now + breaker.openMs;
  };
  const recordResult = (result: { at: number; failed: boolean }): void => {
    if (machine.state === "half-open") {
      if (result.failed) change("open", result.at);
      else if (++succeeded === breaker.halfOpenCalls) change("closed", result.at);
      return;
    }
    recorded.push(result);
    if (result.failed) failures++;
    for (let first = recorded[oldest]; first !== undefined && first.at <= result.at - breaker.windowMs;) {
      if (first.failed) failures--;
      first = recorded[++oldest];
    }
    const counted = recorded.length - oldest;
    if (counted >= breaker.minimumCalls && failures >= breaker.failureRatio * counted - 1e-9) change("open", result.at);
  };
  let now = 0;
  for (let call = 0; call < calls; call++) {
    now += exponential(random, 1000 / load.ratePerSecond);
    for (let result = results[next]; result !== undefined && result.at <= now; result = results[++next]) {
      // Ignore the results of calls that were sent before the last state change.
      if (result.epoch === epoch) recordResult(result);
    }
    if (machine.state === "open" && now >= openUntil) change("half-open", now);
    if (machine.state === "open" || (machine.state === "half-open" && probes >= breaker.halfOpenCalls)) continue;
    if (machine.state === "half-open") probes++;
    admitted++;
    results.push({ at: now + load.meanResultMs, failed: random.next() < load.failureRatio, epoch });
  }
  return admitted / calls;
}

export interface PooledQueue {
  readonly ratePerMs: number;
  readonly connections: number;
  readonly servers: number;
  /** The mean of an exponential distribution. */
  readonly serviceMs: number;
  /** The constant round-trip time, half in each direction. The call occupies its connection throughout. */
  readonly networkMs: number;
}

/** Simulates the mean latency of calls that queue for a connection and then for a server, both in FIFO order. */
export function simulatePooledQueue(config: PooledQueue, calls: number, seed: number): number {
  const random = seededRandom(seed);
  // With FIFO queues, a call starts when the earliest connection or server becomes free.
  const connections = new Float64Array(config.connections);
  const servers = new Float64Array(config.servers);
  const earliest = (freeAt: Float64Array): number => {
    let best = 0;
    for (let index = 1; index < freeAt.length; index++) {
      if ((freeAt[index] ?? 0) < (freeAt[best] ?? 0)) best = index;
    }
    return best;
  };
  let [now, sum, counted] = [0, 0, 0];
  for (let call = 0; call < calls; call++) {
    now += exponential(random, 1 / config.ratePerMs);
    const connection = earliest(connections);
    // Network latency is constant, so calls reach the servers in the order in which they got their connections.
    const reached = Math.max(now, connections[connection] ?? 0) + config.networkMs / 2;
    const server = earliest(servers);
    const served = Math.max(reached, servers[server] ?? 0) + exponential(random, config.serviceMs);
    servers[server] = served;
    const completed = served + config.networkMs / 2;
    connections[connection] = completed;
    if (call < calls / 10) continue;
    sum += completed - now;
    counted++;
  }
  return sum / counted;
}
