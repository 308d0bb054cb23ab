import * as v from "valibot";
import {
  contentOf,
  contentSettings,
  hitRatioOf,
  readThroughEdges,
  serveFromCache,
} from "#src/core/component-api/cached-content.ts";
import { formatHitRate } from "#src/core/component-api/captions.ts";
import { noCost } from "#src/core/component-api/cost.ts";
import { defineKind } from "#src/core/component-api/define-kind.ts";
import { preset } from "#src/core/component-api/preset.ts";
import { servingOf, servingSettings } from "#src/core/component-api/serving-settings.ts";
import { parallelReliability } from "#src/core/component-api/visit-programs.ts";
import { defined, estimate } from "#src/core/design/setting-builders.ts";

const settings = v.intersect([
  servingSettings({
    concurrency: 1000,
    capacityPerSecond: 1_000_000_000,
    latencyMs: 1,
    mtbfHours: 1_000_000,
    mttrMinutes: 1,
    sources: {
      capacity: estimate("Each client has a separate cache, so capacity is unlimited."),
      latency: estimate("1 ms to read an object from the device's memory or disk."),
      failure: estimate("Clients bypass a failed cache, and device failures don't count against the design."),
    },
  }),
  contentSettings({
    hitRatio: 0.4,
    memoryBytes: 50_000_000,
    objectBytes: 50_000,
    isPerClient: true,
    sources: {
      hitRatio: estimate("40% of page resources. The hit ratio is higher for returning users and zero for new users."),
      memory: estimate("50 MB per site. Browsers give each site a quota based on free disk space."),
    },
  }),
]);

export default defineKind({
  id: "client-side-cache",
  title: "Client-side cache",
  category: "cache",
  role: "cache",
  tags: ["in-process"],
  summary: "Caches responses on each user's device to avoid repeat requests.",
  keywords: [
    "browser cache",
    "http cache",
    "service worker",
    "local storage",
    "app cache",
    "apollo client",
    "react query",
    "guava cache",
    "near cache",
    "in-process",
    "etag",
  ],
  settings,
  cost: () => noCost("A client-side cache runs on users' devices, so it has no cost.", "outside"),
  serving: servingOf,
  /** Misses and all writes go to the origin. */
  visit: serveFromCache,
  hitRatio: hitRatioOf,
  // The hit ratio is computed for one client and applies to all clients, regardless of the design's traffic.
  content: (config) => contentOf({ ...config, hitRatio: hitRatioOf(config) }),
  edges: readThroughEdges,
  reliability: (config) => parallelReliability(config, "Estimate: clients bypass a failed cache."),
  caption: ({ hitRatio }) => formatHitRate(hitRatio) || "Client-side cache",
  // biome-ignore format: a table
  presets: [
    preset("browser-cache", "Browser cache", {}, defined("Uses the default settings.")),
    preset("service-worker", "Service worker, app shell", { hitRatio: 0.8 },
      estimate("80% hit ratio: the app shell is cached, and its data is fetched.")),
    preset("mobile-app-cache", "Mobile app cache", { hitRatio: 0.5, latencyMs: 3 },
      estimate("50% hit ratio for content that the app shows again. A read from phone storage takes 3 ms.")),
    preset("apollo-client-cache", "Apollo Client cache", { hitRatio: 0.3, latencyMs: 0.1 },
      estimate("30% hit ratio, from queries that repeat within a session.")),
    preset("caffeine", "Caffeine, in-process, 100,000 keys",
      { keys: 100_000, objectBytes: 1000, memoryBytes: 50_000_000, latencyMs: 0.001 },
      estimate("An in-process read takes 1 µs. The hit ratio is computed from the number of keys.")),
    preset("hazelcast-near-cache", "Hazelcast near cache", { hitRatio: 0.6, latencyMs: 0.01 },
      estimate("60% hit ratio on a few hot keys. An in-process read takes 0.01 ms.")),
  ],
});
