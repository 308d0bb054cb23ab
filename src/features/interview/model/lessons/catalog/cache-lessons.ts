import type { Lesson } from "../lesson.ts";

export const caching: Lesson = {
  id: "caching",
  topic: "Caching",
  title: "The database is overloaded despite a cache",
  situation:
    "A catalog has 2 million products of 10 kB each. The API reads them through a 1 GB cache with a 1-hour TTL, and queries the database on a miss.",
  design: `Shoppers 10k/s read only -> API (service, x8, 2000 rps each)
API -> Cache (cache, x1, memoryBytes: 1 GB, keys: 2000000, objectBytes: 10 kB, skew: 0.9, TTL 1h)
API -> Catalog DB (postgres, 3000 rps each): on miss`,
  metrics: [
    { type: "failed", label: "Failed requests", atMost: 0.01 },
    { type: "hitRatio", node: "cache", label: "Cache hit ratio" },
    { type: "utilization", nodes: ["catalog-db"], label: "Database utilization" },
  ],
  fixes: [
    {
      title: "Raise the TTL to 24 hours",
      edit: "Cache (TTL 24h)",
      why: "The cache is full, so it evicts most products long before they expire. A longer TTL helps only if misses come from expiry. Here, it just lets popular products stay stale for longer.",
    },
    {
      title: "Add a replica of the cache",
      edit: "Cache (x2, copies: 2, memoryBytes: 2 GB)",
      why: "A replica stores the same products as the first node. It adds availability and read throughput, but no space for other products, so the same requests miss.",
    },
    {
      title: "Give the cache 12 GB",
      edit: "Cache (memoryBytes: 12 GB)",
      why: "The products that shoppers read didn't fit, so the cache evicted them before their next read. The database gets only the misses, so its load falls in proportion to them. Some products are far more popular than others, so the cache doesn't need the whole catalog.",
    },
  ],
};

export const cacheStampedes: Lesson = {
  id: "cache-stampedes",
  topic: "Cache stampedes",
  title: "The home page fails again and again",
  situation:
    "The home page gets 1,000 req/s, and is cached for 15 seconds. On a miss, the web server builds it with a database query that takes half a second.",
  design: `Visitors (client) -> Web (service, x2, 2000 rps each)
Web -> Cache (cache, x1, keys: 1, TTL 15s)
Web -> Database (postgres, concurrency: 40, 80 rps each, 500 ms, variability: 0, queueLimit: 40): on miss
journey Home: reads 1000/s { Visitors -> Web }`,
  event: { type: "simulation" },
  metrics: [
    { type: "failed", label: "Failed requests in the worst second", atMost: 0.01 },
    { type: "rate", node: "database", label: "Database queries in that second" },
    { type: "p99", journey: "home", label: "Latency of the slowest 1% (p99)" },
  ],
  fixes: [
    {
      title: "Raise the TTL to 30 seconds",
      edit: "Cache (TTL 30s)",
      why: "The page expires less often, but each expiry is as bad as before. Every request that arrives before the first query finishes also misses, and starts the same query.",
    },
    {
      title: "Coalesce concurrent misses",
      edit: "Cache (coalesceMisses: true)",
      why: "When the page expired, every request missed and ran the same query, until the first one refilled the cache. That's a cache stampede. With request coalescing, also called single flight, one request runs the query and the others wait for its result. To remove that wait too, serve the stale page during the refresh.",
    },
    {
      title: "Double the database's capacity",
      edit: "Database (concurrency: 80, 160 rps each, queueLimit: 80)",
      why: "The database accepts more of the burst, but it still gets the same query from every request that missed. You pay for capacity that's idle between expiries, and the burst grows with your traffic.",
    },
  ],
};

export const consistentHashing: Lesson = {
  id: "consistent-hashing",
  topic: "Consistent hashing",
  title: "One node gets far more than its share",
  situation:
    "A hash ring spreads keys over four equal storage nodes, with one point on the ring for each. All keys are equally popular. The cluster grows often, so adding a node must move few keys.",
  design: `Clients 24k/s read only -> Router (consistent-hash-ring, virtualNodes: 1)
Router -> Node 1 (key-value-store, x1, 10000 rps each), Node 2 (key-value-store, x1, 10000 rps each)
Router -> Node 3 (key-value-store, x1, 10000 rps each), Node 4 (key-value-store, x1, 10000 rps each)`,
  metrics: [
    {
      type: "utilization",
      nodes: ["node-1", "node-2", "node-3", "node-4"],
      label: "Busiest node's utilization",
      atMost: 0.8,
    },
    { type: "movedKeys", label: "Keys moved by a new node", atMost: 0.25 },
    { type: "failed", label: "Failed requests" },
  ],
  fixes: [
    {
      title: "Use 200 virtual nodes each",
      edit: "Router (virtualNodes: 200)",
      why: "A node owns the arc of the ring before its point, and a few random points make very unequal arcs. With many points per node, the long and short arcs average out. A new node still takes only its own share of the keys, now a little from every other node.",
    },
    {
      title: "Route by hash(key) mod N",
      edit: `remove Router
Clients -> Modulo router (shard-router, keyPlacement: modulo, 100000 rps each)
Modulo router -> Node 1, Node 2, Node 3, Node 4`,
      why: "Modulo hashing spreads keys evenly, but a key's node depends on N. When N changes, most keys map to another node, and their data has to move. Consistent hashing exists to avoid that.",
    },
    {
      title: "Give every node 25% more capacity",
      edit: `Node 1 (12500 rps each), Node 2 (12500 rps each)
Node 3 (12500 rps each), Node 4 (12500 rps each)`,
      why: "The ring decides each node's share of the keys, and larger machines don't change it. You'd have to size every node for the unluckiest one, and leave the others mostly idle. The cluster already has enough capacity in total.",
    },
  ],
};
