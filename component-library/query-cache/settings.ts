import * as v from "valibot";
import { contentSettings } from "#src/core/component-api/cached-content.ts";
import { servingSettings } from "#src/core/component-api/serving-settings.ts";
import { byDefinition, estimate, published, quantity } from "#src/core/design/setting-builders.ts";

export const settings = v.intersect([
  servingSettings({
    concurrency: 4,
    capacityPerSecond: 40_000,
    latencyMs: 0.3,
    mtbfHours: 4380,
    mttrMinutes: 5,
    sources: {
      capacity: estimate("10,000 lookups/s per core on four cores, for a proxy that hashes each query."),
      latency: estimate("0.3 ms to parse the query and look up its result."),
      failure: estimate(
        "Two crashes per instance per year (4,380 h MTBF), and 5 minutes to restart with a cold cache.",
      ),
    },
  }),
  contentSettings({
    hitRatio: 0.5,
    memoryBytes: 1_000_000_000,
    objectBytes: 5000,
    skew: 0.8,
    sources: {
      hitRatio: estimate("50%, because whole queries repeat less often than single objects."),
      memory: estimate("1 GB for cached results."),
      skew: published(
        "Web requests follow Zipf's law with exponents from 0.64 to 0.83 in six traces (Breslau et al., INFOCOM 1999).",
        "secondary",
        "1999",
      ),
    },
  }),
  v.object({
    invalidatedPerWrite: quantity({
      title: "Invalidations per write",
      unit: "count",
      default: 0,
      minimum: 0,
      maximum: 1e9,
      help: "Mean number of cached results that one write invalidates. If read and write rates are set, this lowers the hit ratio. With 0, results expire only by TTL.",
      source: byDefinition,
      group: "Cached content",
    }),
  }),
]);
