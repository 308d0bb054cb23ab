import * as v from "valibot";
import {
  choice,
  durationRange,
  estimate,
  nullableDerivedQuantity,
  optionalQuantity,
  positiveCount,
  published,
  quantity,
  ratioRange,
  type SettingSource,
  settingPath,
  toggle,
} from "#src/core/design/setting-builders.ts";
import { type CacheConfig, computeCache } from "#src/core/engine/caching/cache-config.ts";
import type { Program } from "#src/core/engine/model/analysis-model.ts";
import type { EdgeHints } from "./kind.ts";
import { type MemorySettings, objectsThatFit } from "./memory-layout.ts";
import type { VisitContext } from "./visit-context.ts";
import { serveOrFetch } from "./visit-programs.ts";

interface CachedContentDefaults {
  /** The default hit ratio, used if neither the hit ratio nor the key count is set. */
  readonly hitRatio: number;
  readonly memoryBytes: number;
  readonly objectBytes: number;
  /** Each client has a separate cache, so memory, keys, and reads are per client. */
  readonly isPerClient?: true;
  readonly sources: { readonly hitRatio: SettingSource; readonly memory: SettingSource };
}

const group = "Cached content";

function contentEntries(defaults: CachedContentDefaults) {
  return {
    hitRatio: nullableDerivedQuantity({
      title: "Hit ratio",
      ...ratioRange,
      typicalValue: defaults.hitRatio,
      help: "Percentage of reads served from the cache. If it's set to none, or only the number of keys is set, it's computed from memory, keys, and skew.",
      source: defaults.sources.hitRatio,
      group,
    }),
    memoryBytes: quantity({
      title: defaults.isPerClient ? "Cache memory" : "Total cache memory",
      unit: "bytes",
      default: defaults.memoryBytes,
      minimum: 0,
      maximum: 1e18,
      help: `${defaults.isPerClient ? "Memory per client" : "Total memory of all instances"}. Used to compute the hit ratio.`,
      source: defaults.sources.memory,
      group,
    }),
    objectBytes: quantity({
      title: "Object size",
      unit: "bytes",
      default: defaults.objectBytes,
      minimum: 1,
      maximum: 1e15,
      help: "Mean size, including key and overhead unless a cache's memory overhead setting adds them. Used to compute the hit ratio.",
      source: estimate("Placeholder value. Replace it with your design's object size."),
      group,
    }),
    keys: optionalQuantity({
      title: "Number of keys",
      ...positiveCount,
      maximum: 1e15,
      help: `Number of distinct objects requested${defaults.isPerClient ? " per client" : ""}. Used to compute the hit ratio.`,
      group,
    }),
    skew: quantity({
      title: "Popularity skew",
      unit: "factor",
      default: 0.8,
      minimum: 0,
      maximum: 10,
      help: "Zipf exponent, used to compute the hit ratio. At 0, all keys are equally popular. At 1, the second key is half as popular as the first.",
      source: published(
        "Web requests follow Zipf's law, with exponents of 0.64 to 0.83 in six traces (Breslau et al., INFOCOM 1999).",
        "secondary",
        "1999",
      ),
      group,
    }),
    ttlMs: optionalQuantity({
      title: "Time to live",
      unit: "ms",
      minimum: 0,
      maximum: 1e12,
      help: "Time until a cached object expires (TTL). Limits staleness and lowers the computed hit ratio. If not set, objects stay until evicted.",
      group,
    }),
    ttlRenewedByHits: toggle({
      title: "Sliding expiration",
      default: false,
      help: "If on, each hit resets the TTL, so a popular object may never expire. If off, the TTL counts from when the object was stored.",
      group,
      advanced: true,
    }),
    eviction: choice({
      title: "Eviction policy",
      default: "lru",
      choices: [
        { value: "lru", title: "Least recently used" },
        { value: "lfu", title: "Least frequently used" },
        { value: "fifo", title: "First in, first out" },
        { value: "random", title: "Random" },
      ],
      help: "Selects the object to evict from a full cache. Used to compute the hit ratio.",
      group,
      advanced: true,
    }),
    readsPerSecond: optionalQuantity({
      title: "Read rate for TTL",
      unit: "per second",
      minimum: 0,
      maximum: 1e12,
      help: defaults.isPerClient
        ? "Reads per client across all keys, used to compute the TTL's effect on the hit ratio. If not set, the TTL is ignored."
        : "Reads across all keys, used to compute the TTL's effect on the hit ratio. Defaults to the cache's read rate at peak load.",
      group,
      advanced: true,
    }),
    writesPerSecond: optionalQuantity({
      title: "Write rate for staleness",
      unit: "per second",
      minimum: 0,
      maximum: 1e12,
      help: "Writes that bypass this cache, with the same key distribution as reads. Defaults to the design's write rate to the origin.",
      group,
      advanced: true,
    }),
    coalesceMisses: toggle({
      title: "Request coalescing",
      default: false,
      help: "Prevents a cache stampede: concurrent misses for a key share one fetch, as with single flight or a mutex. Applies only to simulations with the number of keys set. The analysis counts every miss as a fetch.",
      source: published("Off by default in NGINX (proxy_cache_lock) and in client libraries.", "vendor", "2026-12"),
      group,
      advanced: true,
    }),
    servesStaleOnFailure: toggle({
      title: "Serve stale on error",
      default: false,
      help: "If on, the cache serves expired objects while the origin is down (RFC 5861, stale-if-error). Affects only availability, which assumes that every requested object is cached. These reads still fail in scenarios and simulations.",
      source: published("Off unless the response allows it (RFC 5861).", "vendor", "2010"),
      group,
      advanced: true,
    }),
    recomputeMs: optionalQuantity({
      title: "Cache fill time",
      ...durationRange,
      help: "Time from a miss until the object is cached. Used to estimate the cache stampede when a hot key expires.",
      group,
      advanced: true,
    }),
  };
}

/**
 * Cache content settings. The hit ratio is the explicit value, or else is computed from the key count, or else is the
 * component type's default. Explicitly setting both the hit ratio and the key count to null is an error.
 */
export function contentSettings(defaults: CachedContentDefaults) {
  return v.pipe(
    v.object(contentEntries(defaults)),
    v.rawCheck(({ dataset, addIssue }) => {
      if (!dataset.typed || dataset.value.hitRatio !== null || dataset.value.keys !== null) return;
      addIssue({
        message: "The hit ratio can't be computed without the number of keys.",
        expected: "a hitRatio from 0 to 1, or keys to compute it from",
        path: settingPath(dataset.value, "hitRatio"),
      });
    }),
    v.transform((settings) => ({
      ...settings,
      hitRatio: settings.hitRatio ?? (settings.keys === null ? defaults.hitRatio : null),
    })),
  );
}

export interface ContentSettings
  extends MemorySettings,
    Pick<
      CacheConfig,
      | "hitRatio"
      | "keys"
      | "skew"
      | "ttlRenewedByHits"
      | "eviction"
      | "readsPerSecond"
      | "writesPerSecond"
      | "recomputeMs"
    > {
  readonly coalesceMisses: boolean;
}

/** Converts settings to `CacheConfig`. By default, writes bypass the cache and it fetches only on a miss. */
export function contentOf(settings: ContentSettings, overrides: Partial<CacheConfig> = {}): CacheConfig {
  return {
    hitRatio: settings.hitRatio,
    capacityKeys: objectsThatFit(settings),
    keys: settings.keys,
    skew: settings.skew,
    eviction: settings.eviction,
    ttlMs: settings.ttlMs,
    ttlRenewedByHits: settings.ttlRenewedByHits,
    refreshWindow: 0,
    readsPerSecond: settings.readsPerSecond,
    writesUpdateEntries: false,
    writesPerSecond: settings.writesPerSecond,
    recomputeMs: settings.recomputeMs,
    flushMs: null,
    coalescesMisses: settings.coalesceMisses,
    ...overrides,
  };
}

/**
 * Memoized, because computing a hit ratio takes milliseconds for millions of keys and is needed many times per node.
 */
const hitRatioCache = new WeakMap<ContentSettings, number>();

/**
 * Returns the explicit hit ratio, or computes it from the settings alone. Ignores upstream caches, and ignores the TTL
 * unless a read rate is set.
 */
export function hitRatioOf(settings: ContentSettings): number {
  if (settings.hitRatio !== null) return settings.hitRatio;
  return hitRatioCache.getOrInsertComputed(
    settings,
    () => computeCache(contentOf(settings), null, settings.readsPerSecond).cache.hitRatio,
  );
}

/** The connection defaults of a cache that calls the origin itself. */
export function readThroughEdges({
  servesStaleOnFailure,
}: {
  readonly servesStaleOnFailure: boolean;
}): Partial<EdgeHints> {
  return { cacheAside: false, writes: "through", servesStale: servesStaleOnFailure };
}

/** Serves a request at the hit ratio that the compiler computed, or else at the one that the settings give. */
export function serveFromCache(context: VisitContext<ContentSettings>): Program {
  return serveOrFetch(context, context.hitRatio ?? hitRatioOf(context.settings));
}
