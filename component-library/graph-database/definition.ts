import * as v from "valibot";
import { formatStandbys, formatUnits, joinClauses } from "#src/core/component-api/captions.ts";
import { databaseCost } from "#src/core/component-api/cost.ts";
import { defineKind } from "#src/core/component-api/define-kind.ts";
import type { ServingSettings } from "#src/core/component-api/kind.ts";
import { machineOrServiceSettings } from "#src/core/component-api/machine-settings.ts";
import { partitionedBy } from "#src/core/component-api/partitioning.ts";
import { preset } from "#src/core/component-api/preset.ts";
import {
  assumedDatabaseFailover,
  membersPerRecord,
  replicationWithStandbys,
  standbyReliability,
  standbys,
  storeFailover,
} from "#src/core/component-api/replication.ts";
import { databaseRules } from "#src/core/component-api/rules/database/database-rules.ts";
import { serviceTimeMs, servingOf } from "#src/core/component-api/serving-settings.ts";
import { readFrom } from "#src/core/component-api/sharding.ts";
import {
  backupSettings,
  diskAndMemorySettings,
  fencing,
  recordSettings,
  storageSpecOf,
} from "#src/core/component-api/storage-settings.ts";
import { serveAndReplicate, writeWorkSetting } from "#src/core/component-api/visit-programs.ts";
import { defined, estimate, optionalQuantity, positiveCount, quantity } from "#src/core/design/setting-builders.ts";

const settings = v.intersect([
  machineOrServiceSettings("as-concurrency", ["managed", "machines"], {
    concurrency: 8,
    capacityPerSecond: 8000,
    latencyMs: 2,
    mtbfHours: 4380,
    mttrMinutes: 60,
    sources: {
      capacity: estimate("1,000 single-node lookups per second per vCPU, on 8 vCPUs."),
      latency: estimate("2 ms for a short in-memory query, including parsing and planning."),
      failure: estimate("Two crashes a year (MTBF 4,380 h), and 60 minutes to restore a database without a standby."),
    },
  }),
  v.object({
    hops: optionalQuantity({
      title: "Hops per query",
      ...positiveCount,
      maximum: 10,
      help: "Traversal depth of a query. If set, query time grows with the number of edges traversed. If empty, capacity alone determines query time.",
      group: "Traversal",
    }),
    neighbours: quantity({
      title: "Neighbors per node",
      unit: "count",
      default: 50,
      minimum: 0,
      maximum: 100_000,
      help: "Number of edges that a query follows from each node. Applies only if “Hops per query” is set.",
      source: estimate("50 neighbors per node. Social graphs have hundreds, and product graphs have a few."),
      group: "Traversal",
    }),
    edgesPerSecondOfWorker: quantity({
      title: "Traversal rate per thread",
      unit: "per second",
      default: 1_000_000,
      minimum: 1,
      maximum: 1e12,
      help: "In-memory edges that one thread traverses per second. Applies only if “Hops per query” is set.",
      source: estimate("1 million in-memory edges per second per core is commonly quoted for native graph databases."),
      group: "Traversal",
      advanced: true,
    }),
    writeWork: writeWorkSetting(
      2,
      estimate("A write updates both ends of an edge, the log, and the indexes, so it costs twice as much as a read."),
    ),
    replication: replicationWithStandbys,
    readFrom,
    standbys,
    ...assumedDatabaseFailover,
  }),
  v.object({ ...recordSettings, ...diskAndMemorySettings, ...backupSettings, fencing }),
]);

type GraphDatabaseSettings = v.InferOutput<typeof settings>;

/** Returns d + d² + … + d^h, the number of edges in a tree of depth h with d neighbors per node. */
function countTraversedEdges(hops: number, neighbors: number): number {
  let edges = 0;
  for (let hop = 1; hop <= hops; hop++) edges += neighbors ** hop;
  return edges;
}

/** Adds the traversal time to the service time and latency. */
function addTraversalTime(config: GraphDatabaseSettings): ServingSettings {
  const serving = servingOf(config);
  if (config.hops === null) return serving;
  const traversalMs = (countTraversedEdges(config.hops, config.neighbours) / config.edgesPerSecondOfWorker) * 1000;
  const capacityPerSecond = (serving.concurrency / (serviceTimeMs(serving) + traversalMs)) * 1000;
  return { ...serving, capacityPerSecond, latencyMs: serving.latencyMs + traversalMs };
}

export default defineKind({
  id: "graph-database",
  title: "Graph database",
  category: "data",
  role: "store",
  tags: ["b-tree", "high-memory"],
  callLabels: ["traverse", "insert"],
  summary: "Stores nodes and edges, and runs queries by traversing them.",
  keywords: ["cypher", "gremlin", "rdf"],
  settings,
  cost: databaseCost,
  serving: addTraversalTime,
  visit: (context) => serveAndReplicate(context, membersPerRecord(context.settings)),
  fixedInstances:
    "One primary handles all writes and stores the whole graph. To add capacity, use a larger machine or read replicas.",
  failover: storeFailover,
  data: (settings) => storageSpecOf(settings, membersPerRecord(settings)),
  partitioning: (settings) => partitionedBy(settings, membersPerRecord(settings)),
  reliability: (config) =>
    standbyReliability(
      config,
      "Estimate: two crashes a year and an hour to restore. A managed database has a 99.9% SLA.",
      0.999,
    ),
  rules: databaseRules,
  caption: ({ instances, hops, standbys }) =>
    joinClauses(formatUnits(instances, "node"), formatStandbys(standbys), hops !== null && formatUnits(hops, "hop")),
  // biome-ignore format: a table
  presets: [
    preset("neo4j-8-vcpu-short-queries", "Neo4j, 8 vCPU, short queries", { productId: "neo4j" },
      estimate("1,000 short queries/s per vCPU.")),
    preset("neo4j-friends-of-friends", "Neo4j, friends of friends", { productId: "neo4j", hops: 2, neighbours: 50 },
      estimate("With 50 friends per person, a query traverses 2,550 edges.")),
    preset("neo4j-cluster-of-3", "Neo4j cluster of 3",
      { productId: "neo4j", standbys: 2, replication: "majority" },
      defined("Three primaries, of which one leads.")),
    preset("amazon-neptune", "Amazon Neptune, 8 vCPU, 2 hops",
      { productId: "neptune", hosting: "neptune", hops: 2, neighbours: 50, latencyMs: 5, standbys: 1 },
      estimate("50 neighbors per node, and 5 ms latency with network-attached storage.")),
    preset("janusgraph", "JanusGraph, 3 hops, 10 neighbors",
      { hops: 3, neighbours: 10, edgesPerSecondOfWorker: 50_000, latencyMs: 10 },
      estimate("50,000 edges/s per thread, because edges are read from a separate storage backend.")),
    preset("arangodb", "ArangoDB, 8 vCPU, 2 hops", { hops: 2, neighbours: 50 },
      estimate("50 neighbors per node and the default traversal rate.")),
    preset("managed-graph-database", "Managed graph database",
      { latencyMs: 5, concurrency: 8, capacityPerSecond: 8000, standbys: 1, promisedAvailability: 0.999 },
      estimate("Estimates, not one vendor's numbers: short queries on 8 vCPUs with a standby, and a 99.9% SLA.")),
  ],
});
