import { productsOf } from "#src/analysis/appearance/products-of.ts";
import type { ComponentKind } from "#src/core/component-api/kind.ts";
import type { DesignNode } from "#src/core/design/document.ts";
import { isSubset } from "#src/core/util/collections.ts";
import messaging from "./messaging.json" with { type: "json" };
import store from "./store.json" with { type: "json" };

/** The guide's questionnaires, which have the facts about each class of product. */
export { messaging, store };

/** Each guarantee's title, and the questionnaire answer that needs it. The hardest to work around come first. */
export const guarantees = {
  transactions: ["Unrestricted transactions", "consistency.transactions"],
  joins: ["SQL joins", "queries.relations"],
  strongReads: ["Strongly consistent reads", "consistency.linearizable"],
  durability: ["Durable writes", "loss.never"],
  adHoc: ["Ad hoc queries", "queries.unknown"],
  sharding: ["Built-in sharding", "volume.many"],
  ttl: ["Built-in TTL", "needs.expiry"],
  structures: ["Sorted sets and lists", "queries.structures"],
  text: ["Ranked text search", "queries.text"],
  hops: ["Graph traversal", "queries.hops"],
  persistence: ["Persistence", null],
  replication: ["Replication", null],
  delivery: ["At-least-once delivery", null],
  order: ["Ordering per key", "order.key"],
  replay: ["Replay", "history.replay"],
  fanOut: ["Fan-out", "readers.systems"],
  retries: ["Per-message retries", "needs.retry"],
  consumers: ["Unlimited consumers", "needs.scale"],
} as const;

export type Guarantee = keyof typeof guarantees;
type Fact = readonly [isProvided: boolean, reason: string];
/** A guarantee that's absent or null is unknown. */
type Facts = { readonly [Key in Guarantee]?: Fact | null };

function factsOfClass(verdicts: readonly (readonly (string | number)[])[]): Facts {
  return Object.fromEntries(
    Object.entries(guarantees).map(([key, [, answer]]) => {
      const [, weight, reason] = verdicts.find(([when]) => when === answer) ?? [];
      return [key, weight === undefined ? null : [Number(weight) > 0, String(reason)]];
    }),
  );
}

const anyField: Fact = [true, "You can query and index any field."];
const rowTtl: Fact = [true, "Records can have a TTL."];
const deadLetters: Fact = [true, "Failed deliveries are retried, and can be dead-lettered."];
const splitsRanges: Fact = [true, "Key ranges split and move between nodes automatically."];
const { verdicts: stores } = store;
const { verdicts: brokers } = messaging;

/**
 * Patterns match "type/product/hosting", and later rows override earlier ones. A class applies only to the products
 * that its facts describe, and the other rows say where a product differs.
 */
const rows: readonly (readonly [RegExp, Facts])[] = [
  [
    /^relational/,
    { ...factsOfClass(stores.relational), ttl: [false, "A scheduled job must delete expired rows."], adHoc: anyField },
  ],
  [/\/(cockroachdb|spanner)\//, { sharding: splitsRanges, ttl: rowTtl }],
  [
    /^document-store\/(mongodb)?\//,
    {
      ...factsOfClass(stores.document),
      adHoc: anyField,
      transactions: [true, "ACID transactions span documents, at a cost in latency."],
      joins: [false, "$lookup supports only left outer joins."],
    },
  ],
  [/\/documentdb$/, { sharding: [false, "Only elastic clusters are sharded."], hops: null }],
  [
    /\/(cosmos-db|firestore)\//,
    { joins: [false, "Related documents need separate queries."], sharding: splitsRanges, ttl: rowTtl },
  ],
  [/\/cosmos-db\//, { transactions: [false, "Transactions across partition keys are only in preview."] }],
  [
    /\/firestore\//,
    {
      transactions: [true, "Serializable transactions span any documents."],
      joins: [false, "Only the Enterprise edition supports joins."],
    },
  ],
  [
    /^key-value-store\/(dynamodb.*)?\//,
    { ...factsOfClass(stores["key-value"]), joins: [false, "Related items need separate queries."] },
  ],
  [/^key-value-store\/redis\//, { ...factsOfClass(stores.memory), sharding: null }],
  [
    /\/memorydb$/,
    {
      durability: [true, "Writes commit to a multi-zone log."],
      strongReads: [true, "Primaries are strongly consistent."],
    },
  ],
  [/^wide-column/, factsOfClass(stores["wide-column"])],
  [/\/(cassandra|scylladb)\//, { transactions: [false, "Lightweight transactions are limited to one partition."] }],
  [/\/(hbase|google-bigtable)\//, { strongReads: [true, "Reads within one cluster return the latest write."] }],
  [/^search-index\/(elasticsearch|opensearch|solr)?\//, { ...factsOfClass(stores.search), durability: null }],
  [/\/solr\//, { strongReads: [false, "Writes become searchable after the next commit."] }],
  [/\/typesense\//, { sharding: [false, "Every node stores the whole index in memory."] }],
  [/^graph-database/, { ...factsOfClass(stores.graph), sharding: null }],
  [/\/neo4j\//, { sharding: [false, "Automatic sharding requires Infinigraph, and covers only properties."] }],
  [/\/janusgraph\//, { transactions: [false, "Transactions aren't ACID on Cassandra or HBase."] }],
  [/^time-series/, { ...factsOfClass(stores["time-series"]), joins: null }],
  [/\/(prometheus-tsdb|victoriametrics)\//, { joins: [false, "Queries can only match series by label."] }],
  [/\/timescaledb\//, { ...factsOfClass(stores.relational), ttl: factsOfClass(stores["time-series"]).ttl ?? null }],
  [/^data-warehouse/, { ...factsOfClass(stores.warehouse), transactions: null, joins: null }],
  // The guide advises against these for text search, but they can rank results, depending on product and version.
  [/^(relational|graph-database|data-warehouse|key-value-store\/redis)|\/(scylladb|timescaledb)\//, { text: null }],
  // Graph queries and sharding depend on the version or edition of these.
  [/^data-warehouse|^relational.*\/(cockroachdb|spanner|oracle|sql-server)\//, { hops: null }],
  [/^relational.*\/oracle\/|\/duckdb\//, { sharding: null }],
  [/^object-storage/, { ...factsOfClass(stores.object), durability: null }],
  [
    /^cache\/(redis|valkey|dragonfly)\//,
    {
      structures: factsOfClass(stores.memory).structures ?? null,
      persistence: [true, "Snapshots can restore the data after a restart."],
      replication: [true, "An asynchronous replica can be promoted."],
    },
  ],
  [/^cache\/.*\/memorystore$/, { replication: [false, "The Basic tier has no replica."] }],
  // Both depend on the tier.
  [/^cache\/.*\/azure-cache$/, { persistence: null, replication: null }],
  [
    /^cache\/memcached\//,
    {
      structures: [false, "Values are opaque, so there are no geospatial queries or scripts either."],
      persistence: [false, "A crash empties the node."],
      replication: [false, "A failed node's keys become misses."],
    },
  ],
  [/^queue/, factsOfClass(brokers.queue)],
  [/\/amazon-sqs\//, { order: [false, "A standard queue can deliver messages out of order."] }],
  [
    /^queue\/(rabbitmq|activemq|ibm-mq|azure-service-bus)/,
    { fanOut: [true, "An exchange or topic can route each message to several queues."] },
  ],
  [/\/google-cloud-tasks\//, { retries: [true, "A failed task is retried up to a limit, and then deleted."] }],
  [/\/redis-list-or-sidekiq\//, { retries: [true, "Sidekiq retries failed jobs, but a plain list doesn't."] }],
  [/\/sqs-fifo\//, { consumers: null, retries: deadLetters }],
  [/^stream\//, factsOfClass(brokers.stream)],
  [
    /\/(kinesis|event-hubs|redpanda)\//,
    {
      retries: [false, "A consumer must skip a failing record, or block its partition to retry it."],
      consumers: [false, "Consumers in a group can't split a partition's records."],
    },
  ],
  // These can also share a partition among consumers.
  [
    /\/(pulsar|nats-jetstream|redis-streams)\//,
    { retries: [true, "Messages are acknowledged individually."], consumers: null },
  ],
  [/\/(nats-jetstream|redis-streams)\//, { order: [false, "By default, workers share messages regardless of key."] }],
  [/^pub-sub\/(nats|redis.*)\//, factsOfClass(brokers.topic)],
  [
    /\/(amazon-sns|amazon-eventbridge|google-pub-sub)\//,
    {
      retries: deadLetters,
      fanOut: [true, "Each subscription gets every message that matches its filter."],
      order: [false, "Delivery is unordered by default."],
    },
  ],
  [/\/amazon-sns\//, { replay: [false, "A standard topic doesn't retain messages."] }],
  [
    /\/(amazon-eventbridge|google-pub-sub|pulsar)\//,
    { replay: [true, "Messages can be replayed if you enable retention."] },
  ],
];

/** The products that the rows describe. Any other shares at most a preset's speed, so its guarantees are unknown. */
const describedProducts: readonly string[] = `PostgreSQL, PostGIS, Patroni, MySQL, Percona, MariaDB, Oracle Database,
  Exadata, SQL Server, SQLite, CockroachDB, Google Cloud Spanner, Amazon RDS, Amazon Aurora, Aurora writer,
  Aurora Serverless, Cloud SQL, AlloyDB, Azure SQL, SQL Managed Instance, Supabase, Neon, Neon Postgres,
  Heroku Postgres, Crunchy Bridge, MongoDB, mongod, MongoDB Atlas, Atlas, Amazon DocumentDB, Firestore, Cosmos DB,
  DynamoDB, MemoryDB, Cassandra, ScyllaDB, HBase, Bigtable, Neo4j, JanusGraph, Amazon Neptune, InfluxDB, TimescaleDB,
  VictoriaMetrics, Prometheus, ClickHouse, DuckDB, Snowflake, Amazon Redshift, BigQuery, Elasticsearch, ES, ES cluster,
  OpenSearch, Amazon OpenSearch, Solr, SolrCloud, Typesense, Amazon S3, Google Cloud Storage, Cloud Storage,
  Azure Blob, Azure Blob Storage, MinIO, Redis, Redis Sentinel, Valkey, Dragonfly, DragonflyDB, Memcached, ElastiCache,
  Memorystore, Azure Cache for Redis, Amazon SQS, SQS FIFO, RabbitMQ, RabbitMQ quorum, Amazon MQ, ActiveMQ, IBM MQ,
  MQSeries, Sidekiq, Redis list, Cloud Tasks, Service Bus, Azure Service Bus, Amazon SNS, Google Pub/Sub,
  Cloud Pub/Sub, EventBridge, NATS, JetStream, Kafka, Apache Kafka, Strimzi, Amazon MSK, Confluent, Confluent Cloud,
  Redpanda, Pulsar, Redis Streams, Amazon Kinesis, Kinesis Data Streams, Event Hubs`.split(/,\s+/);

/** Identifies a component's product as "type/product/hosting". */
export function productKey(kind: ComponentKind, { settings }: DesignNode): string {
  const { managedService = "none", productId, hosting } = kind.resolve(settings);
  return [kind.id, managedService === "none" ? productId : managedService, hosting].join("/");
}

/** Returns what a product guarantees with these settings, or null if the product is unknown. */
export function productFacts(kind: ComponentKind, node: DesignNode): Facts | null {
  if (!isSubset(productsOf(node, kind), describedProducts)) return null;
  const { settings } = node;
  const { deliveryGuarantee, orderKey } = kind.resolve(settings);
  const key = productKey(kind, node);
  const matches = rows.filter(([pattern]) => pattern.test(key)).map(([, facts]) => facts);
  if (matches.length === 0) return null;
  const quorum = kind.id === "wide-column-store" ? kind.quorum(settings) : null;
  if (quorum !== null) {
    const { readQuorum, writeQuorum, replicas } = quorum;
    const reason = `Reads wait for ${readQuorum} of ${replicas} replicas, and writes for ${writeQuorum}.`;
    matches.push({ strongReads: [readQuorum + writeQuorum > replicas, reason] });
  }
  if (orderKey === "kept") matches.push({ order: [true, "Messages with the same key are delivered in order."] });
  if (deliveryGuarantee === "at-most-once") matches.push({ delivery: [false, "A consumer's crash loses messages."] });
  else if (kind.role === "broker") matches.push({ delivery: [true, "Unacknowledged messages are delivered again."] });
  return Object.assign({}, ...matches);
}
