import type { Lesson } from "../lesson.ts";

export const indexing: Lesson = {
  id: "indexing",
  topic: "Indexing",
  title: "A rare query overloads the database",
  situation:
    "The orders table has a B-tree index on (created_at, customer_id). A new order history page filters only by customer_id, and makes 5% of the reads.",
  design: `Shoppers (client) -> API (service, x4, 1000 rps each)
API -> Orders DB (postgres, 5000 rps each, indexes: 1, laterColumnReadRatio: 5%, scanWork: 200)
journey Reads: reads 1500/s { Shoppers -> API -> Orders DB }
journey Writes: writes 100/s { Shoppers -> API -> Orders DB }`,
  metrics: [
    { type: "failed", label: "Failed requests", atMost: 0.01 },
    { type: "utilization", nodes: ["orders-db"], label: "Database utilization" },
  ],
  fixes: [
    {
      title: "Index (customer_id, created_at)",
      edit: "Orders DB (laterColumnIndex: true)",
      why: "A composite index is sorted by its first column. In the old one, a customer's orders were scattered from end to end, so the query scanned the table. With customer_id first, they're side by side, and already sorted by date. The price is one more index to update on every write.",
    },
    {
      title: "Index (order_id, customer_id)",
      edit: "Orders DB (indexes: 2)",
      why: "Containing the column isn't enough. This index is sorted by order_id first, as a phone book is by last name, so it can't narrow a search by customer_id. The query still scans the table, and every write now updates another index.",
    },
    {
      title: "Share the reads with a read replica",
      edit: "Orders DB (replicasPerShard: 1, readFrom: both)",
      why: "The replica has the same indexes, so it runs the same table scans. Two machines split the wasted work, but each scan costs as much as hundreds of indexed reads, and grows with the table. Check the query plan before you add hardware.",
    },
  ],
};

export const connectionPooling: Lesson = {
  id: "connection-pooling",
  topic: "Connection pooling",
  title: "Requests fail while the database has capacity",
  situation:
    "Two API instances get 1,000 req/s. Each request needs a 20 ms database query, and each instance has a pool of 5 connections.",
  design: `Users 1000/s read only -> API (service, x2, 2000 rps each)
API -> Database (postgres, concurrency: 64, 3200 rps each, 20 ms, maxConnections: 100): (connection pool: 5)`,
  metrics: [
    { type: "failed", label: "Failed requests", atMost: 0.01 },
    { type: "poolUtilization", label: "Pool utilization" },
    { type: "rate", node: "database", label: "Queries that reach the database" },
    { type: "utilization", nodes: ["database"], label: "Database utilization" },
  ],
  fixes: [
    {
      title: "Double the database's cores",
      edit: "Database (concurrency: 128, 6400 rps each)",
      why: "Requests wait in the API for a free connection, before they reach the database. More cores let it run more queries at once, but the pools still send only ten at a time.",
    },
    {
      title: "Add a connection pooler (PgBouncer)",
      edit: `remove API -> Database
API -> PgBouncer (poolSize: 50): (connection pool: 5)
PgBouncer -> Database`,
      why: "A pooler lets many client connections share a few database connections. That helps if the database runs out of connections. Here, each API instance still opens only five, and the extra hop keeps each one busy a little longer.",
    },
    {
      title: "Raise each pool to 20 connections",
      edit: "API -> Database: (connection pool: 20)",
      why: "By Little's law, connections in use = query rate × query time. 1,000 queries/s × 20 ms needs 20 connections on average, and the two pools had 10. Leave headroom for bursts, but keep instances × pool size below the database's connection limit.",
    },
  ],
};

export const replicas: Lesson = {
  id: "replicas",
  topic: "Replicas and lag",
  title: "Users don't see their own edits",
  situation:
    "Writes go to the primary, and all reads go to its replicas. After users save their profile, the page reloads at once, and shows the old one.",
  design: `Users (client) -> API (service, x6, 2000 rps each)
API -> Primary (postgres, 4000 rps each), Replicas (read-replica, x3, 4000 rps each)
Primary => Replicas: "replication", networkMs=30
journey Save: writes 100/s { Users -> API -> Primary }
journey Reload: reads 100/s consistency: read-your-writes { Users -> API -> Replicas }
journey Browse: reads 6000/s consistency: eventual { Users -> API -> Replicas }`,
  metrics: [
    { type: "staleReads", journey: "reload", label: "Stale reads 10 ms after a save", atMost: 0 },
    { type: "failed", label: "Failed requests", atMost: 0.01 },
    { type: "utilization", nodes: ["primary"], label: "Primary utilization" },
  ],
  fixes: [
    {
      title: "Double the number of replicas",
      edit: "Replicas x6",
      why: "The replicas aren't overloaded. Replication is async, so the primary confirms a write before any replica has it. More replicas add read capacity, and each one lags just the same.",
    },
    {
      title: "Read from the primary after a save",
      edit: "journey Reload { Users -> API -> Primary }",
      why: "An async replica gets each write a little after the primary confirms it. Only the user who saved notices, so send that user's reads to the primary for a few seconds. That's read-your-writes consistency. Everyone else stays on the replicas, and can briefly see old data.",
    },
    {
      title: "Send every read to the primary",
      edit: `journey Reload { Users -> API -> Primary }
journey Browse { Users -> API -> Primary }`,
      why: "No read is stale now, but the primary can't serve them all, which is why the design has replicas. Most reads can tolerate a little lag, so move only those that can't.",
    },
  ],
};

export const sharding: Lesson = {
  id: "sharding",
  topic: "Sharding and hot keys",
  title: "A viral post overloads one shard",
  situation:
    "Posts are sharded by a hash of their ID, over three shards. One post goes viral, and gets half of all reads.",
  // At this skew, the most popular key gets 50% of the reads.
  design: `Readers 9k/s read only -> API (service, x8, 2000 rps each)
API -> Router (shard-router, 50000 rps each, keys: 1000000, keySkew: 1.7286)
Router -> Shard 1 (shard, 4000 rps each), Shard 2 (shard, 4000 rps each), Shard 3 (shard, 4000 rps each)`,
  metrics: [
    { type: "failed", label: "Failed requests", atMost: 0.01 },
    {
      type: "utilization",
      nodes: ["shard-1", "shard-2", "shard-3", "shard-4", "shard-5"],
      label: "Busiest shard's utilization",
    },
  ],
  fixes: [
    {
      title: "Cache posts for 5 seconds",
      edit: `API -> Cache (cache, x1, keys: 1000000, skew: 1.7286, TTL 5s)
API -> Router: on miss`,
      why: "Sharding spreads different keys, but all requests for one key go to one shard. A key that's read this often is ideal for a cache, even with a TTL of a few seconds. A key that's hot for writes needs another fix, such as splitting it into several keys.",
    },
    {
      title: "Add two more shards",
      edit: "Router -> Shard 4 (shard, 4000 rps each), Shard 5 (shard, 4000 rps each)",
      why: "The other posts spread out, but the viral post is one key, so it still lives on one shard. Its reads alone are more than a shard can serve, however many shards you add.",
    },
    {
      title: "Switch to consistent hashing",
      edit: "Router (keyPlacement: slots)",
      why: "Consistent hashing moves fewer keys when you add a shard. Like any hash, it sends the same key to the same shard every time, so the viral post overloads that shard as before.",
    },
  ],
};
