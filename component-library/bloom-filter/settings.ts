import * as v from "valibot";
import { servingSettings } from "#src/core/component-api/serving-settings.ts";
import { defined, estimate, positiveCount, quantity, ratioRange } from "#src/core/design/setting-builders.ts";

export const settings = v.intersect([
  servingSettings({
    concurrency: 1,
    capacityPerSecond: 500_000,
    latencyMs: 0.002,
    mtbfHours: 4380,
    mttrMinutes: 5,
    sources: {
      capacity: estimate("A lookup takes 2 µs on one core: hashing plus seven random memory reads of 0.1 µs each."),
      latency: estimate("2 µs in the caller's process. A lookup over the network adds about 0.2 ms."),
      failure: estimate("The filter crashes twice a year (MTBF 4,380 h) and takes 5 minutes to restart and reload."),
    },
  }),
  v.object({
    elements: quantity({
      title: "Elements",
      unit: "count",
      default: 1_000_000,
      minimum: 0,
      maximum: 1e15,
      integer: true,
      help: "Number of distinct keys in the filter.",
      source: estimate("1 million is a placeholder. Set your own number."),
      group: "Filter",
    }),
    bits: quantity({
      title: "Bits",
      ...positiveCount,
      default: 10_000_000,
      maximum: 1e18,
      help: "Size of the bit array, at 8 bits per byte. 10 bits per element gives 0.8% false positives.",
      source: {
        text: "10 bits for each of 1 million elements, a common choice that RocksDB also uses.",
        confidence: "secondary",
        date: "2026-11",
      },
      group: "Filter",
    }),
    hashes: quantity({
      title: "Hash functions",
      ...positiveCount,
      default: 7,
      maximum: 100,
      help: "Number of bits set or checked per key. The optimum is 0.69 times the bits per element.",
      source: defined("(m/n)·ln 2 = 6.9 for 10 bits per element."),
      group: "Filter",
    }),
    presentRatio: quantity({
      title: "Reads of existing keys",
      ...ratioRange,
      default: 0.5,
      help: "Percentage of reads for keys that are in the filter. These reads are always forwarded, and others only on a false positive.",
      source: estimate("50% is a placeholder. Set your own percentage."),
      group: "Filter",
    }),
  }),
]);

export type BloomFilterSettings = v.InferOutput<typeof settings>;
