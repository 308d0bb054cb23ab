import * as fc from "fast-check";
import { expect, test } from "vitest";
import { guidePages } from "./contents.ts";
import { findStrongGuideMatches, searchGuide } from "./search-guide.ts";

const topPageId = (query: string) => searchGuide(query)[0]?.page.id;

test.each([
  ["Queue or pub/sub?", "queue pub/sub", "messaging"],
  ["When do I shard?", "shard", "sharding"],
  ["Which lock?", "which lock", "lock"],
  ["Does caching pay here?", "caching", "cache"],
  ["Should we stay with a monolith?", "monolith", "monolith"],
  ["What does CAP mean for me?", "CAP", "cap"],
  ["Which checksum is fast enough?", "checksum", "checksums"],
  ["What helps against slow queries?", "slow queries", "indexes"],
  ["How do I prevent abuse?", "abuse", "rate-limiting"],
  ["Layer 4 or layer 7?", "layer 4", "balancer-layer"],
  ["Forward or reverse proxy?", "proxy", "proxies"],
  ["Redis or Memcached?", "redis memcached", "redis-memcached"],
  ["SQL or NoSQL?", "nosql", "sql-nosql"],
  ["Which database should I pick?", "which database", "store"],
  ["Write-through or write-behind?", "write-through", "cache-strategy"],
  ["How big should a connection pool be?", "pool", "connection-pool"],
  ["How does Paxos work?", "paxos", "consensus"],
  ["Heartbeat or health check?", "health check", "heartbeat"],
  ["What is a phantom read?", "phantom", "isolation"],
  ["Saga or 2PC?", "2pc", "transactions"],
  ["Fan-out on write or on read?", "fan out", "fan-out"],
  ["Is polling worse than WebSockets?", "websockets", "real-time"],
  ["Security group vs. NACL", "nacl", "firewalls"],
  ["Token bucket or sliding window?", "token bucket", "limiters"],
  ["Blue-green or canary?", "canary", "releases"],
])("the question “%s” and the keywords “%s” find the same page", (question, query, page) => {
  expect([topPageId(question), topPageId(query)]).toEqual([page, page]);
});

test.each(
  Object.entries({
    "Load Balancer": "load-balancer",
    "API Gateway": "api-gateway",
    CDN: "cdn",
    "Forward Proxy": "proxies",
    Caching: "cache",
    "Database Sharding": "sharding",
    "Database Replication": "replication",
    "Database Indexing": "indexes",
    "Message Queue": "queue",
    "Pub/Sub": "pub-sub",
    "Rate Limiting": "rate-limiting",
    "Consistent Hashing": "consistent-hashing",
    "CAP Theorem": "cap",
    "Distributed Consensus": "consensus",
    "Circuit Breaker": "circuit-breaker",
    "Bloom Filter": "bloom-filter",
    Microservices: "monolith",
    "Connection Pooling": "connection-pool",
    "Heartbeat Mechanism": "heartbeat",
    "Checksum/CRC": "checksums",
    "event sourcing": "event-sourcing",
    StatefulSet: "state",
    "fraud detection": "models",
    "machine learning model": "models",
    "priority queue": "priorities",
    deadlock: "lock",
    git: "configuration",
    "linux commands": "not-here",
  }),
)("%s is a strong match for its guide page", (query, page) => {
  expect(findStrongGuideMatches(query)[0]?.page.id).toBe(page);
});

test("every page ranks in the top 3 for its title and in the top 6 for each keyword", () => {
  for (const { id, title, keywords } of guidePages) {
    const found = (query: string, limit: number) =>
      searchGuide(query)
        .slice(0, limit)
        .map(({ page }) => page.id);
    expect.soft(found(title, 3), title).toContain(id);
    for (const name of keywords.split(", ")) expect.soft(found(name, 6), name).toContain(id);
  }
});

test("search matches prefixes and tolerates typos", () => {
  for (const query of ["cach", "cachi", "cachin", "ＣＡＣＨＥＳ", "cahcing"])
    expect(topPageId(query), query).toBe("cache");
  expect(topPageId("pubsub")).toBe("pub-sub");
  expect(topPageId("monolyth")).toBe("monolith");
  expect(findStrongGuideMatches("monolyth")).toEqual([]);
});

test("search returns nothing for nonsense, and ignores surrounding spaces and punctuation", async () => {
  for (const query of ["", " ?", "zzzz", "x".repeat(1e6)]) expect(searchGuide(query)).toEqual([]);
  await fc.assert(
    fc.property(fc.string({ unit: "binary" }), (text) => topPageId(text) === topPageId(` ${text} ?`)),
    { seed: 1 },
  );
});
