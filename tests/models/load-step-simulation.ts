import { exponential, seededRandom } from "./seeded-random.ts";

/** Simulates an overloaded server pool that starts empty (M/M/n). Returns the mean queue length after `seconds`. */
export function simulateLoadStep(
  instances: number,
  capacityPerSecond: number,
  ratePerSecond: number,
  seconds: number,
  runs: number,
  seed: number,
): number {
  const random = seededRandom(seed);
  let waiting = 0;
  for (let run = 0; run < runs; run++) {
    let inSystem = 0;
    for (let now = 0; ;) {
      const serving = Math.min(inSystem, instances) * capacityPerSecond;
      now += exponential(random, 1 / (ratePerSecond + serving));
      if (now > seconds) break;
      inSystem += random() * (ratePerSecond + serving) < ratePerSecond ? 1 : -1;
    }
    waiting += Math.max(0, inSystem - instances);
  }
  return waiting / runs;
}
