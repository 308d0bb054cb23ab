import * as v from "valibot";
import {
  type ContentSettings,
  contentOf,
  contentSettings,
  hitRatioOf,
  readThroughEdges,
} from "#src/core/component-api/cached-content.ts";
import { formatHitRate, joinClauses } from "#src/core/component-api/captions.ts";
import {
  type ComponentCost,
  capacityOf,
  type MonthlyUsage,
  type ResourceUse,
  requestsOf,
} from "#src/core/component-api/cost.ts";
import { defineKind } from "#src/core/component-api/define-kind.ts";
import {
  type ManagedService,
  type UnitControl,
  unitSetting,
  type VendorQuota,
} from "#src/core/component-api/managed-service.ts";
import { preset } from "#src/core/component-api/preset.ts";
import { cacheRules } from "#src/core/component-api/rules/cache/cache-rules.ts";
import { servingOf, servingSettings } from "#src/core/component-api/serving-settings.ts";
import { commonSlas, parallelReliability, serveOrFetch } from "#src/core/component-api/visit-programs.ts";
import { choice, defined, estimate, published } from "#src/core/design/setting-builders.ts";

const distributionQuota = 250_000;
const distributionGbps = 150;

const settings = v.intersect([
  servingSettings({
    concurrency: 1000,
    capacityPerSecond: 100_000,
    latencyMs: 10,
    mtbfHours: 999,
    mttrMinutes: 60,
    sources: {
      capacity: estimate("A provider's edge network has no limit besides its quota, unless you set a capacity."),
      latency: estimate("10 ms at the edge location. Set the client's network latency on the connection (networkMs)."),
      failure: published(
        "Amazon CloudFront has a 99.9% SLA (2019 SLA list), which allows a one-hour outage every 999 h. Fewer are expected.",
        "vendor",
        "2019",
      ),
    },
  }),
  contentSettings({
    hitRatio: 0.9,
    memoryBytes: 1_000_000_000_000,
    objectBytes: 100_000,
    sources: {
      hitRatio: estimate("90% for static files. Video on demand and personalized pages have lower hit ratios."),
      memory: estimate("1 TB of storage per customer across all edge locations."),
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
      group: "Cached content",
    }),
    requestQuota: unitSetting(
      "Request quota",
      distributionQuota,
      "Requests per second that an Amazon CloudFront distribution accepts. It has no effect on other CDNs.",
      published(
        "Amazon CloudFront Developer Guide, quotas: 250,000 req/s per distribution, adjustable.",
        "vendor",
        "2027-01",
      ),
    ),
    transferQuota: unitSetting(
      "Transfer quota",
      distributionGbps,
      "Gigabits per second that an Amazon CloudFront distribution transfers. It has no effect on other CDNs.",
      published(
        "Amazon CloudFront Developer Guide, quotas: 150 Gbps per distribution, adjustable.",
        "vendor",
        "2027-01",
      ),
    ),
  }),
]);

type CdnSettings = v.InferOutput<typeof settings>;

/** Forces a 100% hit ratio for a push CDN, whose content is preloaded. */
function applyPushMode<Config extends ContentSettings & Pick<CdnSettings, "filling">>(config: Config): Config {
  return config.filling === "push" ? { ...config, hitRatio: 1, keys: null } : config;
}

/** Front Door replaces Azure's classic CDN, which has no request fee. */
function requestUses(vendor: string, count: number): readonly ResourceUse[] {
  const requests = requestsOf("delivery-request", count);
  if (vendor !== "azure") return [requests];
  const priceSource = "Azure Front Door Standard in North America. Source: Microsoft Learn, 2026-05.";
  return [
    { ...requests, price: 0.9, priceSource, listed: [requests] },
    { ...capacityOf("delivery-request", 1), label: "Base fee", unit: "month", price: 35, priceSource, listed: [] },
  ];
}

function cost({ vendor }: CdnSettings, { reads, writes }: MonthlyUsage): ComponentCost {
  return {
    uses: requestUses(vendor, reads + writes),
    explanation: "A CDN is billed per request. Its data transfer is billed on the connections from clients.",
    location: "delivery-network",
  };
}

function caption(config: CdnSettings): string {
  return joinClauses(config.filling === "push" && "Push CDN", formatHitRate(applyPushMode(config).hitRatio)) || "CDN";
}

function transferQuotaOf({ transferQuota: value, instances }: CdnSettings): VendorQuota {
  return {
    title: "Transfer quota",
    unit: "Gbps",
    limit: value / instances,
    unitsOf: ({ records, bytes }) => (8 * records * bytes) / 1e9,
    control: { setting: "transferQuota", value, nouns: ["Gbps", "Gbps"], adjustableAbove: distributionGbps },
  };
}

/** Other CDNs have no quotas here. */
function cloudFrontOf(config: CdnSettings): ManagedService | null {
  if (config.vendor !== "aws") return null;
  const { requestQuota: value, instances } = config;
  const control: UnitControl = {
    setting: "requestQuota",
    value,
    nouns: ["req/s", "req/s"],
    adjustableAbove: distributionQuota,
  };
  return {
    title: "Amazon CloudFront",
    settings: ["hitRatio", "ttlMs", "requestQuota", "transferQuota"],
    quotas: [
      { title: "Request quota", unit: "req/s", limit: value / instances, unitsOf: () => 1, control },
      transferQuotaOf(config),
    ],
    caption: caption(config),
    cost: (use) => cost(config, use),
  };
}

export default defineKind({
  id: "cdn",
  title: "CDN",
  category: "traffic",
  role: "cache",
  summary: "Serves content from edge locations near the client and fetches misses from the origin.",
  keywords: ["content delivery network", "edge", "bunny", "pull cdn", "push cdn", "static files", "video"],
  settings,
  managedService: cloudFrontOf,
  cost,
  serving: servingOf,
  /** Misses and all writes go to the origin. */
  visit: (context) => serveOrFetch(context, context.hitRatio ?? hitRatioOf(applyPushMode(context.settings))),
  hitRatio: (config) => hitRatioOf(applyPushMode(config)),
  content: (config) => contentOf(applyPushMode(config)),
  edges: readThroughEdges,
  isUnlimited: () => true,
  reliability: (config) =>
    parallelReliability(config, "The 99.9% SLA of a managed CDN, modeled as one-hour outages.", commonSlas),
  rules: cacheRules,
  caption,
  // biome-ignore format: a table
  presets: [
    preset("cloudfront", "CloudFront, static files", { hitRatio: 0.95 },
      estimate("95% hit ratio for static files with long TTLs.")),
    preset("cloudflare", "Cloudflare, whole site", { hitRatio: 0.7 },
      estimate("70% hit ratio for a mix of dynamic pages and static files.")),
    preset("akamai", "Akamai, static files", { hitRatio: 0.95 },
      estimate("95% hit ratio for static files with long TTLs.")),
    preset("fastly", "Fastly, 1-minute TTL", { hitRatio: 0.85, ttlMs: 60_000, servesStaleOnFailure: true },
      estimate("85% hit ratio for popular pages with a one-minute TTL.")),
    preset("azure-front-door", "Azure Front Door", { hitRatio: 0.8, promisedAvailability: 0.9999 },
      estimate("80% hit ratio for mixed content. The 99.99% SLA is unverified.")),
    preset("google-cloud-cdn", "Google Cloud CDN", { hitRatio: 0.9 },
      estimate("90% hit ratio, typical of static files.")),
    preset("pull-cdn", "Pull CDN: fetches from the origin on a miss", { hitRatio: 0.9 },
      estimate("90% hit ratio. The first request for a file at each edge location goes to the origin.")),
    preset("push-cdn", "Push CDN: content is preloaded", { filling: "push" },
      defined("All content is preloaded, so every read is a hit.")),
    preset("video-on-demand", "Video on demand, 100,000 videos of 1 GB",
      { keys: 100_000, objectBytes: 1_000_000_000, memoryBytes: 20_000_000_000_000, latencyMs: 20 },
      estimate("20 TB of edge storage for 100 TB of video. The hit ratio is computed from the popularity distribution.")),
  ],
});
