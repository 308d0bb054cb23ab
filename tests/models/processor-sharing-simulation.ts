import { seededRandom } from "#src/core/util/random.ts";

/** Returns a sampler of service times with mean 1. */
function serviceSampler(variability: number, uniform: () => number): () => number {
  const scv = variability * variability;
  const exponential = (): number => -Math.log(1 - uniform());
  if (scv === 0) return () => 1;
  if (scv > 1) {
    const firstPhaseProbability = (1 + Math.sqrt((scv - 1) / (scv + 1))) / 2;
    return () =>
      exponential() *
      (uniform() < firstPhaseProbability ? 0.5 / firstPhaseProbability : 0.5 / (1 - firstPhaseProbability));
  }
  const phases = Math.round(1 / scv);
  return () => {
    let sum = 0;
    for (let k = 0; k < phases; k += 1) sum += exponential();
    return sum / phases;
  };
}

/**
 * Simulates latencies if n concurrent requests share c servers equally (processor sharing). Arrivals are random and the
 * mean service time is 1. Each request runs at speed min(1, c/n), so the one with the least remaining work finishes
 * first.
 */
export function simulateProcessorSharing(queue: {
  readonly servers: number;
  readonly offeredLoad: number;
  readonly variability: number;
  readonly requests: number;
  readonly seed: number;
}): Float64Array {
  const random = seededRandom(queue.seed);
  // Combines two 32-bit samples so that the tail isn't truncated.
  const uniform = (): number =>
    (Math.floor(random.next() * 2 ** 26) * 2 ** 26 + Math.floor(random.next() * 2 ** 26)) / 2 ** 52;
  const sample = serviceSampler(queue.variability, uniform);
  const sojourns = new Float64Array(queue.requests);
  /**
   * Cumulative service that each concurrent request has received. A request finishes when this reaches its `doneAt`.
   */
  let work = 0;
  let now = 0;
  let nextArrival = -Math.log(1 - uniform()) / queue.offeredLoad;
  const inSystem: { readonly doneAt: number; readonly arrived: number }[] = [];
  for (let finished = 0; finished < queue.requests;) {
    const first = inSystem.at(-1);
    const speed = Math.min(1, queue.servers / Math.max(1, inSystem.length));
    const nextEnd = first === undefined ? Number.POSITIVE_INFINITY : now + (first.doneAt - work) / speed;
    if (nextEnd <= nextArrival && first !== undefined) {
      work = first.doneAt;
      now = nextEnd;
      inSystem.pop();
      sojourns[finished] = now - first.arrived;
      finished += 1;
      continue;
    }
    work += (nextArrival - now) * speed;
    now = nextArrival;
    nextArrival -= Math.log(1 - uniform()) / queue.offeredLoad;
    const doneAt = work + sample();
    let index = inSystem.length;
    while (index > 0 && (inSystem[index - 1]?.doneAt ?? 0) < doneAt) index -= 1;
    inSystem.splice(index, 0, { doneAt, arrived: now });
  }
  return sojourns;
}
