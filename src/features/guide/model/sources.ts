import { ruleOfThumb } from "./selection/selection.ts";

const citeAccessed = (work: string) => `${work}; accessed December 2026`;
const citeFromMemory = (work: string) => `${work}; cited from memory`;

export const sources = {
  thumb: ruleOfThumb,
  arithmetic: "Arithmetic",
  primer: citeAccessed("Martin, The System Design Primer"),
  cacheAside: citeAccessed("Azure Architecture Center 2017, Cache-Aside"),
  breaker: citeAccessed("Azure Architecture Center 2017, Circuit Breaker pattern"),
  gateways: citeAccessed("Azure Architecture Center 2018, API gateways"),
  microservices: citeAccessed("Azure Architecture Center 2022, Microservices architecture style"),
  pubSub: citeAccessed("Azure Architecture Center 2026, Publisher-Subscriber pattern"),
  classes: citeAccessed("Amazon S3 User Guide, Using storage classes"),
  engines: citeAccessed("Amazon ElastiCache User Guide, Comparing Memcached and Redis"),
  vpc: citeAccessed("Amazon VPC User Guide, comparison of security groups and network ACLs"),
  envoy: citeAccessed("Envoy API, circuit breakers"),
  eviction: citeAccessed("Redis documentation, key eviction"),
  redisLocks: citeAccessed("Redis documentation, distributed locks"),
  grpc: citeAccessed("gRPC documentation, Core concepts"),
  hikari: citeAccessed("HikariCP 4, Configuration"),
  indexes: citeAccessed("PostgreSQL manual, Indexes"),
  isolation: citeAccessed("PostgreSQL manual, SQL standard isolation levels"),
  xxhash: citeAccessed("xxHash, benchmarks on an Intel i7-9700K"),
  zookeeper: citeAccessed("ZooKeeper Recipes and Solutions, Locks"),
  abadi: citeFromMemory("Abadi 2012, Consistency tradeoffs in modern distributed database system design"),
  advisoryLocks: citeFromMemory("PostgreSQL manual, Explicit locking"),
  dns: citeFromMemory("RFC 1034, Domain names"),
  dynamo: citeFromMemory("DeCandia et al. 2007, Dynamo"),
  handshakes: citeFromMemory("RFC 9293, 5246, 8446, and 9000: TCP, TLS, and QUIC"),
  http: citeFromMemory("RFC 9110, HTTP Semantics, on intermediaries"),
  httpCaching: citeFromMemory("RFC 9110 and 9111, HTTP Semantics and Caching"),
  ids: citeFromMemory("Twitter, Announcing Snowflake; Instagram, Sharding and IDs"),
  internet: citeFromMemory("RFC 1122, Requirements for Internet hosts, with OSI layer numbers"),
  kleppmann: citeFromMemory("Kleppmann 2017, Designing Data-Intensive Applications"),
  kubernetes: citeFromMemory("Kubernetes documentation, StatefulSets"),
  mongo: citeFromMemory("MongoDB manual, change streams"),
  paxos: citeFromMemory("Lamport 2001, Paxos Made Simple"),
  raft: citeFromMemory("Ongaro and Ousterhout 2014, Raft"),
  redisDocs: citeFromMemory("Redis documentation, benchmarks"),
  richardson: citeFromMemory("Richardson 2018, Microservices Patterns"),
  sre: citeFromMemory("Beyer et al. 2016, Site Reliability Engineering, ch. 6"),
  zab: citeFromMemory("Junqueira, Reed, and Serafini 2011, Zab"),
} as const;

export type SourceId = keyof typeof sources;
