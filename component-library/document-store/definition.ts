import * as v from "valibot";
import { formatTopology } from "#src/core/component-api/captions.ts";
import { databaseCost } from "#src/core/component-api/cost.ts";
import { defineKind } from "#src/core/component-api/define-kind.ts";
import { mongodb } from "#src/core/component-api/deployment/database-products.ts";
import { hashedKeysSettings, keySpreadOf } from "#src/core/component-api/hashed-keys.ts";
import { machineOrServiceSettings } from "#src/core/component-api/machine-settings.ts";
import { partitionedBy } from "#src/core/component-api/partitioning.ts";
import { preset } from "#src/core/component-api/preset.ts";
import {
  electionFailover,
  quorumOf,
  quorumSettings,
  replicationWithStandbys,
  standbyReliability,
  standbys,
  storeFailover,
} from "#src/core/component-api/replication.ts";
import { databaseRules } from "#src/core/component-api/rules/database/database-rules.ts";
import { servingOfShards, shardingSettings } from "#src/core/component-api/sharding.ts";
import {
  backupSettings,
  dataKeptOn,
  diskAndMemorySettings,
  fencing,
  recordSettings,
  storageSpecOf,
} from "#src/core/component-api/storage-settings.ts";
import { serveAndReplicate, writeWorkSetting } from "#src/core/component-api/visit-programs.ts";
import { byDefinition, estimate, positiveCount, published, quantity } from "#src/core/design/setting-builders.ts";
import { cosmosDbOf, cosmosDbSettings, deriveCosmosDb } from "./cosmos-db.ts";

const settings = v.intersect([
  machineOrServiceSettings("as-concurrency", ["managed", "machines", "requests"], {
    concurrency: 8,
    capacityPerSecond: 16_000,
    latencyMs: 1,
    mtbfHours: 4380,
    mttrMinutes: 60,
    sources: {
      capacity: estimate("2,000 indexed in-memory reads/s per vCPU, on 8 vCPUs."),
      latency: estimate("1 ms for an indexed in-memory read."),
      failure: estimate("Two crashes a year (MTBF 4,380 h), and 60 minutes to restore a member and its data."),
    },
  }),
  v.object(shardingSettings),
  v.object({
    writeWork: writeWorkSetting(
      2,
      estimate("A write updates the journal, the document, and its indexes, so it costs twice as much as a read."),
    ),
    shardsAsked: quantity({
      title: "Shards per query",
      ...positiveCount,
      default: 1,
      maximum: 1000,
      help: "Number of shards that a read without the shard key queries in parallel, up to the instance count. The slowest shard determines latency. Use 1 if every read has the shard key.",
      source: byDefinition,
      group: "Routing",
      advanced: true,
    }),
    replication: replicationWithStandbys,
    standbys,
    ...electionFailover,
  }),
  quorumSettings,
  hashedKeysSettings("the shards"),
  v.object({ ...recordSettings, ...diskAndMemorySettings, ...backupSettings, dataKeptOn, fencing }),
  cosmosDbSettings,
]);

export default defineKind({
  id: "document-store",
  title: "Document store",
  category: "data",
  role: "store",
  tags: ["b-tree", "primary"],
  callLabels: ["find", "insert"],
  summary: "Stores documents and looks them up by key or indexed field.",
  keywords: ["nosql", "json", "bson", "documentdb", "document database"],
  settings,
  derive: deriveCosmosDb,
  managedService: cosmosDbOf,
  cost: databaseCost,
  serving: servingOfShards,
  /** A read goes to one shard, or to several in parallel. A write goes to one shard and is replicated. */
  visit: (context) => {
    const { shardsAsked, instances, shards } = context.settings;
    const shardsQueried = Math.min(shardsAsked, instances * shards);
    if (context.operation === "read" && shardsQueried > 1) return context.serve(context.callsInOrder(), shardsQueried);
    return serveAndReplicate(context);
  },
  quorum: quorumOf,
  hashedKeys: (config) => keySpreadOf(config, null),
  failover: storeFailover,
  data: (config) => storageSpecOf(config, 1, "slots"),
  scatteredReads: ({ shardsAsked }) => ({ shareOfReads: 1, shardsAsked }),
  partitioning: (settings) => partitionedBy(settings, quorumOf(settings) ?? 1),
  reliability: (config) =>
    standbyReliability(
      config,
      "Estimate: two crashes a year and an hour to restore. A managed database has a 99.99% SLA.",
      0.9999,
    ),
  rules: databaseRules,
  caption: (settings) =>
    formatTopology(settings.shards === 1 ? { ...settings, shards: settings.instances, instances: 1 } : settings),
  work: { workload: "light" },
  products: [mongodb],
  // biome-ignore format: a table
  presets: [
    preset("mongodb-replica-set-of-3", "MongoDB replica set of 3, 8 vCPU", { productId: "mongodb", standbys: 2 }),
    preset("mongodb", "MongoDB, 3 shards of 8 vCPU", { productId: "mongodb", shards: 3, standbys: 2 }),
    preset("mongodb-atlas-m30", "MongoDB Atlas M30", { productId: "mongodb", hosting: "atlas", cpusPerInstance: 2, standbys: 2 }),
    preset("couchbase", "Couchbase, 3 nodes",
      { instances: 3, standbys: 1, concurrency: 8, capacityPerSecond: 40_000, latencyMs: 0.5, dispatch: "hash" },
      estimate("5,000 in-memory reads/s per core. The standby represents Couchbase's default of one replica.")),
    preset("firestore", "Firestore",
      { billing: "requests", instances: 10, concurrency: 100, capacityPerSecond: 5000, latencyMs: 30,
        promisedAvailability: 0.9999 },
      published("Firestore has a 99.99% single-region SLA (public SLA list). Estimates: 30 ms latency and 5,000 reads/s per key range.", "secondary", "2023-01")),
    preset("amazon-documentdb", "Amazon DocumentDB, 8 vCPU",
      { productId: "mongodb", hosting: "documentdb", standbys: 2 }),
    preset("azure-cosmos-db", "Azure Cosmos DB, 10,000 request units",
      { managedService: "cosmos-db", requestUnits: 10_000, promisedAvailability: 0.9999 },
      published("Azure Cosmos DB has a 99.99% single-region SLA (public SLA list). A 1 kB read costs one request unit, and an unindexed write 5.5.", "secondary", "2023-01")),
    preset("cosmos-db-serverless", "Azure Cosmos DB, serverless",
      { managedService: "cosmos-db", promisedAvailability: 0.9999 },
      estimate("Assumes the SLA of a provisioned container. A serverless one allows 5,000 RU/s per 50 GB partition.")),
    preset("cosmos-db-provisioned", "Azure Cosmos DB, provisioned",
      { managedService: "cosmos-db", capacityMode: "provisioned", promisedAvailability: 0.9999 },
      estimate("Assumes enough request units for the peak load, from 400 to 1,000,000 RU/s.")),
    preset("couchdb", "CouchDB, 4 vCPU", { concurrency: 4, capacityPerSecond: 2000, latencyMs: 5 },
      estimate("500 reads/s per core over HTTP.")),
    preset("managed-document-store", "Managed document store",
      { latencyMs: 5, concurrency: 500, capacityPerSecond: 100_000, billing: "requests", promisedAvailability: 0.9999 },
      estimate("Estimates, not one vendor's numbers: 5 ms per request, an unknown quota, and a 99.99% SLA.")),
  ],
});
