import * as v from "valibot";
import { contentSettings } from "#src/core/component-api/cached-content.ts";
import { comparableMachine, findHosting } from "#src/core/component-api/deployment/hostings.ts";
import { findMachine } from "#src/core/component-api/deployment/machines.ts";
import type { SettingValues } from "#src/core/component-api/deployment/product.ts";
import { machineSettings } from "#src/core/component-api/machine-settings.ts";
import { memoryLayoutSetting } from "#src/core/component-api/memory-layout.ts";
import {
  byDefinition,
  choice,
  durationRange,
  estimate,
  optionalQuantity,
  positiveCount,
  quantity,
  ratioRange,
} from "#src/core/design/setting-builders.ts";

const defaultMemoryBytes = 4_000_000_000;

export const settings = v.intersect([
  machineSettings("as-concurrency", {
    concurrency: 1,
    capacityPerSecond: 80_000,
    latencyMs: 0.2,
    mtbfHours: 4380,
    mttrMinutes: 5,
    sources: {
      capacity: estimate(
        "Redis serves about 100,000 req/s on one thread without pipelining. The default assumes 80,000.",
      ),
      latency: estimate("0.2 ms, including the kernel's network stack."),
      failure: estimate(
        "Each instance crashes twice a year (MTBF 4,380 h), and an orchestrator starts an empty replacement in 5 minutes.",
      ),
    },
  }),
  contentSettings({
    hitRatio: 0.8,
    memoryBytes: defaultMemoryBytes,
    objectBytes: 1000,
    sources: {
      hitRatio: estimate("A common rule of thumb is that a cache pays off at an 80% hit ratio."),
      memory: estimate("4 GB is typical of a small cache node."),
    },
  }),
  v.object({
    memoryLayout: memoryLayoutSetting,
    storedBytes: optionalQuantity({
      title: "Data size",
      unit: "bytes",
      minimum: 1,
      maximum: 1e13,
      help: "Cached data, excluding replicas. It's compared with the machine's memory. Without a machine, it determines the default memory.",
      group: "Cached content",
      advanced: true,
    }),
    copies: quantity({
      title: "Replication factor",
      ...positiveCount,
      default: 1,
      maximum: 100_000,
      help: "Number of instances that store each object: 1 for a sharded cache, or the instance count for full replication. A write goes to every replica and waits for the first. Usable memory is divided by this number. It's also the default instance count.",
      source: byDefinition,
      group: "Cached content",
      advanced: true,
    }),
    strategy: choice({
      title: "Strategy",
      default: "cache-aside",
      choices: [
        { value: "cache-aside", title: "Cache-aside" },
        { value: "read-through", title: "Read-through" },
        { value: "write-through", title: "Write-through" },
        { value: "write-behind", title: "Write-behind" },
        { value: "write-around", title: "Write-around" },
        { value: "refresh-ahead", title: "Refresh-ahead" },
      ],
      help: "Determines how misses and writes reach the database. With cache-aside and write-around, the caller queries the database. Otherwise, the cache does.",
      group: "Routing",
    }),
    refreshedHits: quantity({
      title: "Hits that trigger a refresh",
      ...ratioRange,
      default: 0.05,
      help: "Refresh-ahead only. Percentage of hits that reload the object in the background before it expires.",
      source: estimate("Objects are refreshed in the last 5% of their TTL, which covers 5% of hits at a steady rate."),
      group: "Routing",
      advanced: true,
    }),
    refreshWindow: optionalQuantity({
      title: "Refresh window",
      ...ratioRange,
      help: "Refresh-ahead only. A hit in this final percentage of the TTL reloads the object. Requires a TTL and a computed hit ratio, and overrides “Hits that trigger a refresh.”",
      group: "Routing",
      advanced: true,
    }),
    coalescedWrites: quantity({
      title: "Writes coalesced per flush",
      unit: "factor",
      default: 1,
      minimum: 1,
      maximum: 1e9,
      help: "Write-behind only. Number of acknowledged writes that are merged or batched into one database write.",
      source: byDefinition,
      group: "Routing",
      advanced: true,
    }),
    flushMs: optionalQuantity({
      title: "Max flush delay",
      ...durationRange,
      help: "Write-behind only. Maximum time that the database lags behind acknowledged writes. A cache crash loses the writes in this window.",
      group: "Routing",
      advanced: true,
    }),
  }),
]);

export type CacheSettings = v.InferOutput<typeof settings>;

/** Divides memory by the replication factor, which leaves the memory available for distinct objects. */
export function withUsableMemory(config: CacheSettings): CacheSettings {
  const replicas = Math.min(config.copies, config.instances);
  return replicas === 1 ? config : { ...config, memoryBytes: config.memoryBytes / replicas };
}

/** Each replica needs an instance. Without a machine, a cache gets enough memory for every replica. */
export function deriveSize(configured: SettingValues): SettingValues {
  const included = includedCopies(configured);
  const { machine, ramBytes, copies = included, instances = copies } = configured;
  const count = Number(copies) > 1 ? { instances, copies } : {};
  const bytes = configured["storedBytes"] || (included > 1 && defaultMemoryBytes);
  if (!bytes || machine || ramBytes) return count;
  return { ...count, memoryBytes: Math.ceil(Number(bytes) * Math.min(Number(copies), Number(instances))) };
}

/** A replicated tier comes with its replica. Adding one would split a configured total of memory, so that opts out. */
function includedCopies({ hosting: id, machine, instances, memoryBytes }: SettingValues): number {
  if (memoryBytes !== undefined || instances === 1) return 1;
  const hosting = findHosting(String(id));
  const tier = machine
    ? findMachine(String(machine))
    : hosting && comparableMachine(hosting, { cpus: 1, memoryBytes: 0 });
  return hosting?.minNodes ?? tier?.minNodes ?? 1;
}
