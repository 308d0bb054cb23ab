import * as v from "valibot";
import { type ContentSettings, contentSettings } from "#src/core/component-api/cached-content.ts";
import { servingSettings } from "#src/core/component-api/serving-settings.ts";
import { byDefinition, choice, estimate, published } from "#src/core/design/setting-builders.ts";

export const settings = v.intersect([
  servingSettings({
    concurrency: 1000,
    capacityPerSecond: 100_000,
    latencyMs: 10,
    mtbfHours: 999,
    mttrMinutes: 60,
    sources: {
      capacity: estimate("100,000 req/s. A provider's edge network has far more capacity than one system needs."),
      latency: estimate("10 ms at the edge location. Set the client's network latency on the connection (networkMs)."),
      failure: published(
        "Amazon CloudFront has a 99.9% SLA (2019 SLA list), modeled as a one-hour outage every 999 h.",
        "vendor",
        "2019",
      ),
    },
  }),
  contentSettings({
    hitRatio: 0.9,
    memoryBytes: 1_000_000_000_000,
    objectBytes: 100_000,
    skew: 0.8,
    sources: {
      hitRatio: estimate("90% for static files. Video on demand and personalized pages have lower hit ratios."),
      memory: estimate("1 TB of storage per customer across all edge locations."),
      skew: published(
        "Web requests follow Zipf's law, with exponents of 0.64 to 0.83 in six traces (Breslau et al., INFOCOM 1999).",
        "secondary",
        "1999",
      ),
    },
  }),
  v.object({
    filling: choice({
      title: "Content loading",
      default: "pull",
      choices: [
        { value: "pull", title: "Pull: on first request" },
        { value: "push", title: "Push: preloaded" },
      ],
      help: "With pull, a miss fetches from the origin. With push, you preload all content, so every read is a hit and the hit ratio setting is ignored.",
      source: byDefinition,
      group: "Cached content",
    }),
  }),
]);

export type CdnSettings = v.InferOutput<typeof settings>;

/** Forces a 100% hit ratio for a push CDN, whose content is preloaded. */
export function applyPushMode<Config extends ContentSettings & Pick<CdnSettings, "filling">>(config: Config): Config {
  return config.filling === "push" ? { ...config, hitRatio: 1, keys: null } : config;
}
