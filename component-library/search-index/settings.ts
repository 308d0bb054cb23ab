import * as v from "valibot";
import type { SettingValues } from "#src/core/component-api/deployment/product.ts";
import { machineOrServiceSettings } from "#src/core/component-api/machine-settings.ts";
import { failoverSettings, replicationWithStandbys, standbys } from "#src/core/component-api/replication.ts";
import { readFrom } from "#src/core/component-api/sharding.ts";
import {
  backupSettings,
  diskAndMemorySettings,
  fencing,
  recordSettings,
} from "#src/core/component-api/storage-settings.ts";
import { writeWorkSetting } from "#src/core/component-api/visit-programs.ts";
import {
  byDefinition,
  choice,
  durationRange,
  estimate,
  notSetChoice,
  optionalQuantity,
  positiveCount,
  published,
  quantity,
  timeoutRange,
} from "#src/core/design/setting-builders.ts";

export const defaultDimensions = 1536;
const bytesPerDimension = 6;

export const settings = v.intersect([
  machineOrServiceSettings("as-concurrency", ["managed", "machines"], {
    concurrency: 8,
    capacityPerSecond: 400,
    latencyMs: 20,
    mtbfHours: 4380,
    mttrMinutes: 60,
    sources: {
      capacity: estimate(
        "Eight concurrent 20 ms queries on 8 cores give 400 queries/s per node. Query costs vary by orders of magnitude.",
      ),
      latency: estimate("20 ms for a query served from memory."),
      failure: estimate(
        "Two crashes per node per year (4,380 h MTBF), and 60 minutes to recover the node and its shards.",
      ),
    },
  }),
  v.object({
    replication: replicationWithStandbys,
    readFrom,
    standbys,
    ...failoverSettings({
      failureDetectionMs: 30_000,
      promotionMs: 1000,
      sources: {
        detection: published(
          "Elasticsearch removes an unresponsive node after three consecutive 10 s check timeouts. It removes a node immediately if its connections close (unverified).",
          "vendor",
          "2026-12",
        ),
        promotion: estimate("1 s to promote a replica of each shard to primary."),
      },
    }),
    shardsAsked: quantity({
      title: "Nodes per query",
      ...positiveCount,
      default: 1,
      maximum: 1000,
      help: "Number of instances that each query fans out to, up to the instance count. The slowest determines the latency. With 1, any node can serve a query alone.",
      source: byDefinition,
      group: "Routing",
      advanced: true,
    }),
  }),
  v.object({ ...recordSettings, ...diskAndMemorySettings, ...backupSettings, fencing }),
  v.object({
    writeWork: writeWorkSetting(1, estimate("Without a product, a write costs as much as a query.")),
    vectors: optionalQuantity({
      title: "Vectors",
      unit: "count",
      minimum: 1,
      maximum: 1e13,
      help: "Number of embeddings in the index. It determines the default data size. Queries slow down if that exceeds the memory.",
      source: published(
        "Qdrant's capacity planning guide allows 4 bytes per dimension, plus 50% for the index.",
        "vendor",
        "2026-12",
      ),
      group: "Data",
      advanced: true,
    }),
    dimensions: quantity({
      title: "Vector dimensions",
      ...positiveCount,
      default: defaultDimensions,
      maximum: 100_000,
      help: "Length of each embedding. It affects the data size, and the query time of a dedicated vector database.",
      source: estimate("1,536 is a common length for text embeddings."),
      group: "Data",
      advanced: true,
    }),
    refreshMs: quantity({
      title: "Refresh interval",
      ...durationRange,
      default: 1000,
      help: "New documents become searchable at the next refresh. This affects only indexing lag.",
      source: published("Elasticsearch refreshes every second (index.refresh_interval).", "vendor", "2026-12"),
      group: "Data",
      advanced: true,
    }),
    freshnessTargetMs: optionalQuantity({
      title: "Freshness target",
      unit: "ms",
      minimum: 0,
      maximum: 1e12,
      help: "Maximum time until a new document is searchable. If not set, indexing lag isn't checked.",
      group: "Data",
      advanced: true,
    }),
    queryTimeoutMs: optionalQuantity({
      title: "Query timeout",
      ...timeoutRange,
      help: "Server-side limit on query time. A caller's timeout doesn't cancel a query. If not set, queries run to completion. It doesn't affect metrics.",
      group: "Failure",
      advanced: true,
    }),
    leaders: optionalQuantity({
      title: "Master-eligible nodes",
      ...positiveCount,
      maximum: 1000,
      help: "A majority of these nodes elects the leader. If not set, all instances and standbys are eligible.",
      group: "Failure",
      advanced: true,
    }),
    newFields: choice({
      title: "Dynamic field mapping",
      default: "not-stated",
      choices: [
        notSetChoice,
        { value: "refused", title: "Index known fields only" },
        { value: "limited", title: "Index new fields up to a limit" },
        { value: "indexed", title: "Index all fields" },
      ],
      help: "Each distinct field uses memory on every node. This setting doesn't affect metrics.",
      group: "Failure",
      advanced: true,
    }),
  }),
]);

export function vectorDataSize({ vectors, dimensions = defaultDimensions }: SettingValues): SettingValues {
  if (typeof vectors !== "number" || typeof dimensions !== "number") return {};
  return { storedBytes: vectors * dimensions * bytesPerDimension };
}

export type SearchIndexSettings = v.InferOutput<typeof settings>;
