import { formatUnits, joinClauses } from "#src/core/component-api/captions.ts";
import { noCost } from "#src/core/component-api/cost.ts";
import { defineKind } from "#src/core/component-api/define-kind.ts";
import { preset } from "#src/core/component-api/preset.ts";
import { servingOf } from "#src/core/component-api/serving-settings.ts";
import type { VisitContext } from "#src/core/component-api/visit-context.ts";
import { parallelReliability, serveThenCall } from "#src/core/component-api/visit-programs.ts";
import { defined, estimate, published } from "#src/core/design/setting-builders.ts";
import { falsePositiveRatio } from "#src/core/engine/caching/bloom-filter.ts";
import type { Program } from "#src/core/engine/model/analysis-model.ts";
import { formatPercent } from "#src/core/util/format.ts";
import { type BloomFilterSettings, settings } from "./settings.ts";

export default defineKind({
  id: "bloom-filter",
  title: "Bloom filter",
  category: "cache",
  role: "server",
  summary: "Skips lookups for keys that definitely don't exist and forwards the rest.",
  keywords: [
    "membership",
    "probabilistic",
    "false positive",
    "cuckoo filter",
    "negative lookup",
    "cache penetration",
    "guava",
  ],
  settings,
  cost: () => noCost("A Bloom filter runs in its caller's memory, so it has no separate cost."),
  serving: servingOf,
  visit,
  reliability: (config) =>
    parallelReliability(config, "Estimate: the filter crashes twice a year, and an orchestrator restarts it."),
  caption: ({ instances, elements, bits, hashes }) =>
    joinClauses(
      instances > 1 && formatUnits(instances, "instance"),
      `${formatPercent(falsePositiveRatio(elements, bits, hashes), { digits: 2 })} false positives`,
    ),
  // biome-ignore format: a table
  presets: [
    preset("redisbloom", "RedisBloom, 1 million keys at 10 bits", { capacityPerSecond: 60_000, latencyMs: 0.3 },
      estimate("One Redis operation per lookup, the same as a cache.")),
    preset("in-process-filter", "In-process filter, 1 billion keys in 1.2 GB",
      { elements: 1_000_000_000, bits: 9_600_000_000 },
      defined("9.6 bits per key for 1 billion keys gives 1% false positives. Capacity and latency use the defaults.")),
    preset("username-availability-check", "Username availability check",
      { elements: 100_000_000, bits: 1_000_000_000, presentRatio: 0.2 },
      estimate("100 million usernames at 10 bits each. 20% of sign-ups try a name that is taken.")),
    preset("guava", "Guava, 3% false positives", { elements: 1_000_000, bits: 7_298_440, hashes: 5 },
      published("Guava defaults to 3% false positives, which requires 7.3 bits per key and 5 hash functions.", "vendor", "2026")),
    preset("lsm-file-filter", "LSM file filter, as in RocksDB",
      { elements: 10_000_000, bits: 100_000_000, presentRatio: 0.1 },
      estimate("10 bits per row. 10% of reads find the row in the file that they check.")),
  ],
});

/** Forwards all writes, and reads whose key may exist. A read whose key is definitely absent ends at the filter. */
export function visit(context: VisitContext<BloomFilterSettings>): Program {
  if (context.operation === "write") return serveThenCall(context);
  const forwardedRatio = forwardedReadRatio(context.settings);
  if (forwardedRatio === 1) return serveThenCall(context);
  return context.serve({
    op: "choice",
    options: [
      { probability: forwardedRatio, step: context.callsInOrder() },
      { probability: 1 - forwardedRatio, step: context.nothing() },
    ],
  });
}

/** Returns the fraction of reads that are forwarded: true positives plus false positives. */
function forwardedReadRatio({ elements, bits, hashes, presentRatio }: BloomFilterSettings): number {
  return presentRatio + (1 - presentRatio) * falsePositiveRatio(elements, bits, hashes);
}
