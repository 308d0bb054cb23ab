import { formatStandbys, formatUnits, joinClauses } from "#src/core/component-api/captions.ts";
import { databaseCost } from "#src/core/component-api/cost.ts";
import { defineKind } from "#src/core/component-api/define-kind.ts";
import { partitionedBy } from "#src/core/component-api/partitioning.ts";
import { preset } from "#src/core/component-api/preset.ts";
import { membersPerRecord, standbyReliability, storeFailover } from "#src/core/component-api/replication.ts";
import type { FailureRule } from "#src/core/component-api/rules/failure-rule.ts";
import { servingOf } from "#src/core/component-api/serving-settings.ts";
import { storageSpecOf } from "#src/core/component-api/storage-settings.ts";
import { commonSlas, serveAndReplicate } from "#src/core/component-api/visit-programs.ts";
import { defined, estimate, published } from "#src/core/design/setting-builders.ts";
import { mappingExplosion, splitBrain } from "./cluster-rules.ts";
import { indexLag, memoryPressure } from "./indexing-rules.ts";
import { products } from "./products.ts";
import { queryOfDeath, shardImbalance } from "./query-rules.ts";
import { type SearchIndexSettings, settings, vectorDataSize } from "./settings.ts";

export const rules: readonly FailureRule<SearchIndexSettings>[] = [
  indexLag,
  queryOfDeath,
  shardImbalance,
  splitBrain,
  memoryPressure,
  mappingExplosion,
];

export default defineKind({
  id: "search-index",
  title: "Search index",
  category: "data",
  role: "store",
  tags: ["high-memory", "any-field", "derived"],
  callLabels: ["search", "index"],
  summary: "A sharded index for full-text and field search.",
  keywords: ["full-text", "search engine", "inverted index", "vector search", "geospatial search", "vector database"],
  settings,
  derive: vectorDataSize,
  cost: databaseCost,
  serving: servingOf,
  edges: () => ({ hasDistinctData: true }),
  /** A query runs on one node or fans out to several. A write is indexed and then replicated. */
  visit: (context) => {
    const fanOut = Math.min(context.settings.shardsAsked, context.settings.instances);
    if (context.operation === "read" && fanOut > 1) return context.serve(context.callsInOrder(), fanOut);
    return serveAndReplicate(context, membersPerRecord(context.settings));
  },

  failover: storeFailover,
  data: (settings) => storageSpecOf(settings, membersPerRecord(settings), "slots"),
  scatteredReads: ({ shardsAsked }) => ({ shareOfReads: 1, shardsAsked }),
  partitioning: (settings) => partitionedBy(settings, Math.floor(settings.instances / settings.shardsAsked)),
  reliability: (settings) =>
    standbyReliability(settings, "Estimate: two crashes per node per year, and one hour to recover.", commonSlas),
  rules,
  caption: ({ instances, standbys }) => joinClauses(formatUnits(instances, "node"), formatStandbys(standbys)),
  work: { recordShare: 0.02 },
  products: products,
  fixedSizeProducts: ["algolia", "azure-ai-search"],
  // biome-ignore format: a table
  presets: [
    preset("elasticsearch-3-nodes-of-8-cores", "Elasticsearch, 3 nodes of 8 cores",
      { productId: "elasticsearch", instances: 3 }),
    preset("opensearch", "OpenSearch, 3 nodes of 4 cores",
      { productId: "opensearch", cpusPerInstance: 4, instances: 3 }),
    preset("typesense", "Typesense, all in memory", { concurrency: 4, capacityPerSecond: 800, latencyMs: 5 },
      estimate("200 queries/s per core with an in-memory index.")),
    preset("amazon-opensearch-service", "Amazon OpenSearch Service, 3 zones",
      { productId: "opensearch", hosting: "opensearch-service", zones: 3, instances: 3 }),
    preset("apache-solr", "Apache Solr, 3 nodes of 8 cores", { productId: "solr", instances: 3 }),
    preset("elasticsearch-6-nodes-3-per-query", "Elasticsearch, 6 nodes, 3 per query",
      { productId: "elasticsearch", instances: 6, shardsAsked: 3 },
      defined("Each query fans out to three of the six nodes.")),
    preset("algolia", "Algolia",
      { instances: 3, concurrency: 16, capacityPerSecond: 3200, latencyMs: 5, promisedAvailability: 0.9999 },
      published("The Algolia search SLA is 99.99%. The 5 ms latency and three in-memory nodes are estimates.", "vendor", "2023-05")),
    preset("meilisearch", "Meilisearch, 4 cores", { concurrency: 4, capacityPerSecond: 400, latencyMs: 10 },
      estimate("100 queries/s per core with an in-memory index.")),
    preset("azure-ai-search", "Azure AI Search, 3 replicas",
      { instances: 3, concurrency: 4, capacityPerSecond: 15, latencyMs: 270, promisedAvailability: 0.999 },
      published("The Azure AI Search SLA is 99.9% (public SLA list). 15 queries/s per replica is an estimate and depends on the service tier.", "secondary", "2023-01")),
    preset("vector-database", "Vector database, 8 cores", { productId: "vector-database" }),
    preset("managed-vector-database", "Managed vector database",
      { latencyMs: 40, concurrency: 400, capacityPerSecond: 10_000, cpusPerInstance: 8, promisedAvailability: 0.9995 },
      estimate("Estimates, not one vendor's numbers: 40 ms per request, an unknown quota, and a 99.95% SLA. The cost is that of 8 vCPUs.")),
    preset("managed-search", "Managed search",
      { latencyMs: 20, concurrency: 200, capacityPerSecond: 10_000, cpusPerInstance: 24, promisedAvailability: 0.999 },
      estimate("Estimates, not one vendor's numbers: 20 ms per request, an unknown quota, and a 99.9% SLA. The cost is that of 24 vCPUs.")),
  ],
});
