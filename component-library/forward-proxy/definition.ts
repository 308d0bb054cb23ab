import * as v from "valibot";
import { minInstancesSetting } from "#src/core/component-api/autoscaling.ts";
import {
  contentOf,
  contentSettings,
  hitRatioOf,
  readThroughEdges,
  serveFromCache,
} from "#src/core/component-api/cached-content.ts";
import { formatHitRate, formatUnits, joinClauses } from "#src/core/component-api/captions.ts";
import { machineCost } from "#src/core/component-api/cost.ts";
import { defineKind } from "#src/core/component-api/define-kind.ts";
import { machineSettings } from "#src/core/component-api/machine-settings.ts";
import { preset } from "#src/core/component-api/preset.ts";
import { cacheRules } from "#src/core/component-api/rules/cache/cache-rules.ts";
import { servingOf } from "#src/core/component-api/serving-settings.ts";
import { commonSlas, parallelReliability } from "#src/core/component-api/visit-programs.ts";
import { byDefinition, estimate } from "#src/core/design/setting-builders.ts";

const settings = v.intersect([
  machineSettings(4, {
    concurrency: 4,
    capacityPerSecond: 20000,
    latencyMs: 0.5,
    sources: {
      capacity: estimate(
        "5,000 req/s per core, a third of a TLS proxy's rate, because of DNS lookups and policy checks.",
      ),
      latency: estimate("0.5 ms to check a policy and forward the request."),
    },
  }),
  contentSettings({
    hitRatio: 0,
    memoryBytes: 10_000_000_000,
    objectBytes: 20_000,
    sources: {
      hitRatio: byDefinition,
      memory: estimate("10 GB of storage for cached responses."),
    },
  }),
  minInstancesSetting,
]);

export default defineKind({
  id: "forward-proxy",
  title: "Forward proxy",
  category: "traffic",
  role: "cache",
  tags: ["stateless"],
  summary: "Makes outbound calls on behalf of a network's clients, and can cache the responses.",
  keywords: ["egress proxy", "outbound proxy", "web proxy", "secure web gateway", "corporate proxy", "blue coat"],
  settings,
  cost: machineCost,
  serving: servingOf,
  /** Misses and all writes go to the external destination. */
  visit: serveFromCache,
  hitRatio: hitRatioOf,
  content: contentOf,
  edges: readThroughEdges,
  reliability: (config) =>
    parallelReliability(
      config,
      "Estimate: each instance crashes twice a year, and an orchestrator restarts it.",
      commonSlas,
    ),
  rules: cacheRules,
  caption: ({ instances, hitRatio }) =>
    joinClauses(formatUnits(instances, "instance"), hitRatio !== 0 && formatHitRate(hitRatio)),
  fixedSizeProducts: ["zscaler"],
  // biome-ignore format: a table
  presets: [
    preset("squid", "Squid, 4 cores, 33% hit ratio", { hitRatio: 0.33 },
      estimate("A third of reads are hits if many users read the same pages.")),
    preset("egress-proxy-without-a-cache", "Egress proxy without a cache",
      { instances: 2, capacityPerSecond: 40_000, latencyMs: 0.3 },
      estimate("10,000 req/s per core for forwarding without a cache.")),
    preset("zscaler", "Zscaler",
      { concurrency: 1000, capacityPerSecond: 100_000, latencyMs: 10, promisedAvailability: 0.9999 },
      estimate("10 ms to the nearest point of presence. The 99.99% SLA is unverified.")),
  ],
});
