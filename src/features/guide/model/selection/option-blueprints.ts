import type { Settings } from "#src/core/design/document.ts";

/** A node that's added to the design if the user applies a questionnaire option. */
export interface BlueprintNode {
  readonly kind: string;
  /** Defaults to the preset's product name. */
  readonly name?: string;
  /** The title of a product preset, such as "PostgreSQL, 8 vCPU". */
  readonly preset?: string;
  /** Overrides the preset's settings. */
  readonly settings?: Settings;
  /** The index of the parent group, which must appear earlier in the list. */
  readonly parentIndex?: number;
}

/** The nodes, edges, and settings that implement a questionnaire option. */
export interface OptionBlueprint {
  /** The nodes to add. The first one receives the traffic. Empty if the option adds nothing. */
  readonly nodes: readonly BlueprintNode[];
  /** Edges, given as indexes into `nodes`. */
  readonly edges?: readonly (readonly [from: number, to: number, settings?: Settings])[];
  /**
   * The settings that define this option, for its first node or for an existing node of the same type. Omitted if the
   * option requires new nodes.
   */
  readonly definingSettings?: Settings;
  /** Extra settings for the first node, keyed by the questionnaire answer that adds them, such as "loss.never". */
  readonly settingsByAnswer?: Readonly<Record<string, Settings>>;
}

const oneStandby: Settings = { standbys: 1 };

type BlueprintsByOption = Readonly<Record<string, OptionBlueprint>>;

const storeBlueprints: BlueprintsByOption = {
  relational: {
    nodes: [{ kind: "relational-database", preset: "PostgreSQL, 8 vCPU" }],
    settingsByAnswer: { "loss.never": { standbys: 1, replication: "synchronous-standby", commitWaitMs: 1 } },
  },
  memory: {
    nodes: [{ kind: "key-value-store", preset: "Redis as a store, one shard with a standby" }],
    settingsByAnswer: { "loss.bearable": { standbys: 0 }, "volume.many": { instances: 3, dispatch: "hash" } },
  },
  document: {
    nodes: [{ kind: "document-store", preset: "MongoDB replica set of 3, 8 vCPU" }],
    settingsByAnswer: {
      "volume.many": { instances: 3, dispatch: "hash" },
      "consistency.linearizable": { replicas: 3, writeQuorum: 2, readQuorum: 2 },
    },
  },
  "key-value": {
    nodes: [{ kind: "key-value-store", preset: "DynamoDB, one partition, reads and writes" }],
    settingsByAnswer: { "volume.many": { instances: 4, dispatch: "hash" } },
  },
  "wide-column": {
    nodes: [{ kind: "wide-column-store", preset: "Cassandra, 6 nodes, QUORUM" }],
    settingsByAnswer: { "consistency.eventual": { writeQuorum: 1, readQuorum: 1 } },
  },
  search: {
    nodes: [{ kind: "search-index", preset: "Elasticsearch, 3 nodes of 8 cores" }],
    settingsByAnswer: { "loss.never": oneStandby },
  },
  graph: {
    nodes: [{ kind: "graph-database", preset: "Neo4j, friends of friends" }],
    settingsByAnswer: { "loss.never": oneStandby },
  },
  "time-series": {
    nodes: [{ kind: "time-series-database", preset: "InfluxDB, 8 cores" }],
    settingsByAnswer: { "loss.never": oneStandby },
  },
  object: { nodes: [{ kind: "object-storage", preset: "Amazon S3, reads and writes" }] },
  consensus: { nodes: [{ kind: "consensus-store", preset: "etcd, 3 members" }] },
  warehouse: { nodes: [{ kind: "data-warehouse", preset: "Snowflake, medium warehouse, 10 GB per query" }] },
};

const storageBlueprints: BlueprintsByOption = {
  object: { nodes: [{ kind: "object-storage", preset: "Amazon S3, reads and writes" }] },
  file: { nodes: [{ kind: "file-storage", preset: "Amazon EFS, elastic" }] },
  block: { nodes: [{ kind: "block-storage", preset: "Amazon EBS gp3" }] },
};

const cacheBlueprint = (
  strategy: string,
  settingsByAnswer: OptionBlueprint["settingsByAnswer"] = {},
): OptionBlueprint => ({
  nodes: [{ kind: "cache", preset: "Redis, one shard" }],
  definingSettings: { strategy },
  settingsByAnswer,
});

const cacheBlueprints: BlueprintsByOption = {
  "cache-aside": cacheBlueprint("cache-aside"),
  "write-around": cacheBlueprint("write-around"),
  "read-through": cacheBlueprint("read-through"),
  "write-through": cacheBlueprint("write-through"),
  "refresh-ahead": cacheBlueprint("refresh-ahead"),
  "write-behind": cacheBlueprint("write-behind", { "loss.bearable": { flushMs: 1000 } }),
  none: { nodes: [] },
};

const messagingBlueprints: BlueprintsByOption = {
  queue: {
    nodes: [{ kind: "queue", preset: "RabbitMQ classic queue" }],
    settingsByAnswer: { "needs.retry": { visibilityTimeoutMs: 30_000, maxReceives: 5 } },
  },
  stream: {
    nodes: [{ kind: "stream", preset: "Kafka, 3 brokers, 1 kB messages" }],
    settingsByAnswer: { "history.replay": { retentionHours: 168 } },
  },
  topic: {
    nodes: [{ kind: "pub-sub", preset: "Redis publish and subscribe" }],
    settingsByAnswer: { "history.missed": { deliveryGuarantee: "at-most-once" } },
  },
  "buffered-topic": {
    nodes: [
      { kind: "pub-sub", preset: "Amazon SNS" },
      { kind: "queue", preset: "Amazon SQS" },
      { kind: "worker", name: "Slow consumer" },
    ],
    edges: [
      [0, 1],
      [1, 2],
    ],
  },
};

const balancer = { kind: "load-balancer", name: "Load balancer" } as const;

const balancingBlueprints: BlueprintsByOption = {
  "round-robin": { nodes: [balancer], definingSettings: { policy: "round-robin" } },
  weighted: {
    nodes: [
      balancer,
      { kind: "service", name: "Large server", settings: { concurrency: 32, capacityPerSecond: 4000 } },
      { kind: "service", name: "Small server" },
    ],
    edges: [
      [0, 1, { weight: 2 }],
      [0, 2, { weight: 1 }],
    ],
  },
  "least-connections": { nodes: [balancer], definingSettings: { policy: "least-connections" } },
  "power-of-two": { nodes: [balancer], definingSettings: { policy: "power-of-two" } },
  hash: { nodes: [balancer], definingSettings: { policy: "hash" } },
};

const shards = { kind: "shard", name: "Shards", settings: { instances: 4 } } as const;
const router = (partitioning: string): OptionBlueprint => ({
  nodes: [{ kind: "shard-router", name: "Shard router" }, shards],
  edges: [[0, 1]],
  definingSettings: { partitioning },
});

const shardingBlueprints: BlueprintsByOption = {
  ring: { nodes: [{ kind: "consistent-hash-ring", name: "Hash ring" }, shards], edges: [[0, 1]] },
  hash: router("hash"),
  range: router("range"),
  directory: router("directory"),
  geography: {
    nodes: [
      { kind: "shard-router", name: "Router by region" },
      { kind: "region", name: "EU" },
      { kind: "region", name: "US" },
      { kind: "shard", name: "EU data", parentIndex: 1 },
      { kind: "shard", name: "US data", parentIndex: 2 },
    ],
    edges: [
      [0, 3],
      [0, 4],
    ],
    definingSettings: { partitioning: "geographic" },
  },
};

const database = { kind: "relational-database", name: "Primary", preset: "PostgreSQL, 8 vCPU" } as const;
const replicated = { mode: "replication" } as const;

const replicationBlueprints: BlueprintsByOption = {
  asynchronous: {
    nodes: [database, { kind: "read-replica", name: "Read replica" }],
    edges: [[0, 1, replicated]],
    definingSettings: { replication: "asynchronous" },
  },
  synchronous: {
    nodes: [database],
    definingSettings: { standbys: 1, replication: "synchronous-standby", commitWaitMs: 1 },
  },
  consensus: { nodes: [{ kind: "consensus-store", preset: "etcd, 3 members" }] },
  quorum: {
    nodes: [{ kind: "wide-column-store", preset: "Cassandra, 6 nodes, QUORUM" }],
    definingSettings: { replicas: 3, writeQuorum: 2, readQuorum: 2 },
  },
};

const secondRegion = { kind: "region", name: "Second region" } as const;
const remoteReplica = { kind: "read-replica", name: "Data replica", parentIndex: 1 } as const;

/** Disaster recovery options: the standby resources in a second region, from backups only to a full deployment. */
const recoveryBlueprints: BlueprintsByOption = {
  backup: {
    nodes: [database, { kind: "object-storage", name: "Backups", preset: "Amazon S3, reads and writes" }],
    edges: [[0, 1, { mode: "asynchronous", condition: "write", calls: 0.01 }]],
    definingSettings: { standbys: 0, mttrMinutes: 240 },
  },
  "pilot-light": {
    nodes: [database, secondRegion, remoteReplica],
    edges: [[0, 2, replicated]],
  },
  "warm-standby": {
    nodes: [database, secondRegion, { kind: "service", name: "Small fleet", parentIndex: 1 }, remoteReplica],
    edges: [
      [0, 3, replicated],
      [2, 3, { condition: "read" }],
    ],
  },
  "hot-standby": {
    nodes: [
      { ...database, settings: { replication: "synchronous" } },
      secondRegion,
      { kind: "service", name: "Full fleet", parentIndex: 1, settings: { instances: 2 } },
      remoteReplica,
    ],
    edges: [
      [0, 3, replicated],
      [2, 3, { condition: "read" }],
      [2, 0, { condition: "write" }],
    ],
  },
};

const layerBlueprints: BlueprintsByOption = {
  "layer-7": { nodes: [balancer], definingSettings: { layer: "layer-7" } },
  "layer-4": { nodes: [balancer], definingSettings: { layer: "layer-4" } },
};

const namedDatabase = (name: string): BlueprintNode => ({ ...database, name });

const lockBlueprints: BlueprintsByOption = {
  database: { nodes: [namedDatabase("Database")] },
  memory: { nodes: [{ kind: "lock-service", preset: "Redis lock, one node" }] },
  consensus: { nodes: [{ kind: "lock-service", preset: "ZooKeeper, 5 members" }] },
};

const service = (name: string): BlueprintNode => ({ kind: "service", name, settings: { instances: 2 } });

const architectureBlueprints: BlueprintsByOption = {
  monolith: { nodes: [service("Monolith"), namedDatabase("Database")], edges: [[0, 1]] },
  extracted: {
    nodes: [
      service("Monolith"),
      namedDatabase("Database"),
      service("First service"),
      namedDatabase("Service database"),
    ],
    edges: [
      [0, 1],
      [0, 2],
      [2, 3],
    ],
  },
  microservices: {
    nodes: [
      { kind: "api-gateway", name: "Gateway" },
      service("Service A"),
      namedDatabase("Database A"),
      service("Service B"),
      namedDatabase("Database B"),
    ],
    edges: [
      [0, 1],
      [1, 2],
      [0, 3],
      [3, 4],
    ],
  },
};

/** The nodes and settings for each option, by questionnaire ID and then option ID. */
export const optionBlueprints: Readonly<Record<string, BlueprintsByOption>> = {
  store: storeBlueprints,
  storage: storageBlueprints,
  "cache-strategy": cacheBlueprints,
  messaging: messagingBlueprints,
  balancing: balancingBlueprints,
  layer: layerBlueprints,
  lock: lockBlueprints,
  architecture: architectureBlueprints,
  sharding: shardingBlueprints,
  replication: replicationBlueprints,
  "disaster-recovery": recoveryBlueprints,
};
