import * as v from "valibot";
import { minInstancesSetting } from "#src/core/component-api/autoscaling.ts";
import { formatUnits, joinClauses } from "#src/core/component-api/captions.ts";
import { noCost } from "#src/core/component-api/cost.ts";
import { defineKind } from "#src/core/component-api/define-kind.ts";
import { hashedKeysSettings, keySpreadOf } from "#src/core/component-api/hashed-keys.ts";
import {
  detectionMsOf,
  healthCheckSettings,
  kubernetesProbes,
  rejoinMsOf,
} from "#src/core/component-api/health-checks.ts";
import { preset } from "#src/core/component-api/preset.ts";
import { servingOf, servingSettings } from "#src/core/component-api/serving-settings.ts";
import { virtualNodes } from "#src/core/component-api/virtual-nodes.ts";
import {
  dispatchOf,
  restartReliability,
  routingPolicy,
  serveThenRoute,
} from "#src/core/component-api/visit-programs.ts";
import { estimate, published } from "#src/core/design/setting-builders.ts";

const settings = v.intersect([
  servingSettings({
    concurrency: 4,
    capacityPerSecond: 100_000,
    latencyMs: 0.05,
    sources: {
      capacity: estimate("25,000 req/s per core in a client library or thin proxy. A ring lookup takes microseconds."),
      latency: estimate("0.05 ms to hash the key, search the ring, and forward the request."),
    },
  }),
  v.object({ policy: routingPolicy("hash"), virtualNodes, ...healthCheckSettings(kubernetesProbes) }),
  hashedKeysSettings("the nodes"),
  minInstancesSetting,
]);

export default defineKind({
  id: "consistent-hash-ring",
  title: "Consistent hash ring",
  category: "data",
  role: "router",
  tags: ["stateless"],
  balancesTargets: true,
  summary: "Maps keys to nodes so that adding a node moves only the keys that it will own.",
  keywords: ["hashing", "ring", "dht", "partitioning", "ketama", "dynamo", "placement"],
  settings,
  cost: () => noCost("A hash ring runs inside its callers, so it has no separate cost."),
  serving: servingOf,
  /** Routes each request to the node that owns its key. */
  visit: (context) => serveThenRoute(context, context.settings.policy),
  keyPlacement: () => "slots",
  routing: ({ policy }) => dispatchOf(policy),
  hashedKeys: (config) => (config.policy === "hash" ? keySpreadOf(config, config.virtualNodes) : null),
  detectionMs: detectionMsOf,
  returnMs: rejoinMsOf,
  reliability: restartReliability,
  caption: ({ instances, virtualNodes }) =>
    joinClauses(instances > 1 && formatUnits(instances, "instance"), formatUnits(virtualNodes, "virtual node")),
  // biome-ignore format: a table
  presets: [
    preset("memcached-client-with-ketama", "Memcached client with ketama", { virtualNodes: 160 },
      published("libketama uses 160 virtual nodes per server (Richard Jones, 2007).", "secondary", "2007")),
    preset("cassandra-ring", "Cassandra ring, 16 tokens per node", { virtualNodes: 16 },
      published("Cassandra 4 uses 16 tokens per node (num_tokens). Earlier versions use 256.", "vendor", "2026-12")),
  ],
});
