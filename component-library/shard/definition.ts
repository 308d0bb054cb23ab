import * as v from "valibot";
import { formatShards, formatStandbys, formatUnits, joinClauses } from "#src/core/component-api/captions.ts";
import { databaseCost } from "#src/core/component-api/cost.ts";
import { defineKind } from "#src/core/component-api/define-kind.ts";
import {
  deriveSqlWriteWork,
  likeOtherEngines,
  mongodb,
  rowWork,
  sqlProducts,
  sqlSpeed,
} from "#src/core/component-api/deployment/database-products.ts";
import { machineOrServiceSettings } from "#src/core/component-api/machine-settings.ts";
import { partitionedBy } from "#src/core/component-api/partitioning.ts";
import { preset } from "#src/core/component-api/preset.ts";
import {
  databaseFailover,
  replicationWithStandbys,
  standbyReliability,
  standbys,
  storeFailover,
} from "#src/core/component-api/replication.ts";
import { databaseRules } from "#src/core/component-api/rules/database/database-rules.ts";
import { servingOf } from "#src/core/component-api/serving-settings.ts";
import { shardingSettings } from "#src/core/component-api/sharding.ts";
import {
  backupSettings,
  diskAndMemorySettings,
  fencing,
  recordSettings,
  storageSpecOf,
} from "#src/core/component-api/storage-settings.ts";
import { serveAndReplicate, writeWorkSetting } from "#src/core/component-api/visit-programs.ts";
import { defined, estimate } from "#src/core/design/setting-builders.ts";

/** `instances` is the shard count. */
const { shards: _shards, ...topologySettings } = shardingSettings;

const settings = v.intersect([
  machineOrServiceSettings("as-concurrency", ["managed", "machines"], {
    concurrency: sqlSpeed.concurrency,
    capacityPerSecond: sqlSpeed.capacityPerSecond,
    latencyMs: 3,
    mtbfHours: 4380,
    mttrMinutes: 60,
    sources: {
      capacity: likeOtherEngines,
      latency: estimate("3 ms per query, because the engine and its driver are unknown."),
      failure: estimate("Two crashes per year (4,380 h MTBF), and 60 minutes to restore without a standby."),
    },
  }),
  v.object({ writeWork: writeWorkSetting(sqlSpeed.writeWork, likeOtherEngines) }),
  v.object(topologySettings),
  v.object({ replication: replicationWithStandbys, standbys, ...databaseFailover }),
  v.object({ ...recordSettings, ...diskAndMemorySettings, ...backupSettings, fencing }),
]);

export default defineKind({
  id: "shard",
  title: "Shard",
  category: "data",
  role: "store",
  tags: ["b-tree"],
  summary: "The primary for one shard of a database that is partitioned by key.",
  keywords: [
    "partition",
    "sharding",
    "horizontal partitioning",
    "vitess",
    "citus",
    "mongodb",
    "citus worker",
    "vitess tablet",
    "oracle sharding",
  ],
  settings,
  derive: deriveSqlWriteWork,
  work: rowWork,
  cost: (settings, use) => databaseCost({ ...settings, shards: use.instances }, use),
  serving: servingOf,
  visit: serveAndReplicate,

  failover: storeFailover,
  data: storageSpecOf,
  partitioning: (settings) => partitionedBy({ ...settings, shards: settings.instances, instances: 1 }, 1),
  reliability: (settings) =>
    standbyReliability(
      { ...settings, instances: 1 },
      "Estimate: two crashes per year, and one hour to restore without a standby.",
    ),
  rules: databaseRules,
  caption: ({ instances, replicasPerShard, standbys }) => {
    const replicas = replicasPerShard > 0 && formatUnits(replicasPerShard, "replica");
    return joinClauses(
      formatShards(instances),
      replicas && `${replicas}${instances > 1 ? " each" : ""}`,
      formatStandbys(standbys),
    );
  },
  products: [...sqlProducts, mongodb],
  // biome-ignore format: a table
  presets: [
    preset("postgresql-or-mysql-shard", "PostgreSQL or MySQL shard, 4 vCPU",
      { productId: "postgresql", cpusPerInstance: 4 }),
    preset("sixteen-shards-by-hash", "Sixteen shards by hash", { instances: 16, dispatch: "hash" },
      defined("16 shards with default settings.")),
    preset("mongodb-shard", "MongoDB shard, 8 vCPU", { productId: "mongodb", standbys: 2 }),
    preset("mysql-shard-under-vitess", "MySQL shard under Vitess, 8 vCPU", { productId: "mysql", standbys: 2 }),
    preset("citus-worker", "Citus worker, 8 vCPU", { productId: "postgresql", standbys: 1 }),
    preset("oracle-shard", "Oracle shard, 16 cores", { productId: "oracle", cpusPerInstance: 16 }),
  ],
});
