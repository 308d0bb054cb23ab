import { exponential, randomTime, seededRandom } from "./seeded-random.ts";

export interface BulkServiceCase {
  readonly servers: number;
  readonly size: number;
  readonly lingerMs: number;
  readonly fixedMs: number;
  readonly itemMs: number;
  readonly variability: number;
  readonly arrivalsPerMs: number;
}

export interface SimulatedBatches {
  readonly meanWaitMs: number;
  readonly p99SojournMs: number;
}

/**
 * Simulates servers that process batches (M/G^[1,B]/c). An idle server starts one when `size` items are queued or the
 * oldest has waited `lingerMs`.
 */
export function simulateBulkService(config: BulkServiceCase, items: number, seed: number): SimulatedBatches {
  const random = seededRandom(seed);
  const waiting: number[] = [];
  let head = 0;
  const freeAt = new Float64Array(config.servers);
  let now = exponential(random, 1 / config.arrivalsPerMs);
  const discarded = items / 10;
  let counted = 0;
  let waited = 0;
  const sojourns = new Float64Array(items);
  let served = 0;
  const earliestFree = (): number => {
    let best = 0;
    for (let server = 1; server < config.servers; server++) {
      if ((freeAt[server] ?? 0) < (freeAt[best] ?? 0)) best = server;
    }
    return best;
  };
  while (served < items) {
    while (waiting.length - head < 1) {
      waiting.push(now);
      now += exponential(random, 1 / config.arrivalsPerMs);
    }
    const server = earliestFree();
    const free = freeAt[server] ?? 0;
    const expiry = Math.max(free, (waiting[head] ?? 0) + config.lingerMs);
    while (waiting.length - head < config.size && now <= expiry) {
      waiting.push(now);
      now += exponential(random, 1 / config.arrivalsPerMs);
    }
    const taken = Math.min(config.size, waiting.length - head);
    const isFull = taken === config.size;
    const start = isFull ? Math.max(free, waiting[head + taken - 1] ?? 0) : expiry;
    const ms = randomTime(random, config.fixedMs + taken * config.itemMs, config.variability);
    freeAt[server] = start + ms;
    for (let index = 0; index < taken; index++) {
      const arrived = waiting[head + index] ?? 0;
      served += 1;
      if (served <= discarded || served > items) continue;
      waited += start - arrived;
      sojourns[counted++] = start + ms - arrived;
    }
    head += taken;
    if (head > 10_000) {
      waiting.splice(0, head);
      head = 0;
    }
  }
  const sorted = sojourns.subarray(0, counted).sort();
  return {
    meanWaitMs: waited / counted,
    p99SojournMs: sorted[Math.floor(0.99 * counted)] ?? 0,
  };
}
