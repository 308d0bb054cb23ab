import { client, type DesignText, type NodeText, serves } from "../design-reports.ts";

export const neverFails = { mtbfHours: 1e9, mttrMinutes: 0 };
export const twoNines = { mtbfHours: 99, mttrMinutes: 60 };

export function directDesign(nodes: readonly NodeText[], overrides: Partial<DesignText> = {}): DesignText {
  const [first] = nodes;
  return { nodes: [client, ...nodes], edges: [["client", first?.[0] ?? ""]], ...overrides };
}

export function quorumOf(readQuorum: number): DesignText {
  return {
    nodes: [
      client,
      ["api", "service", neverFails],
      ["db", "wide-column-store", { replicas: 3, writeQuorum: 2, readQuorum }],
    ],
    edges: [
      ["client", "api"],
      ["api", "db"],
    ],
    journeys: [
      { id: "r", source: "client", operation: "read", consistency: "strong", ratePerSecond: 10 },
      { id: "w", source: "client", operation: "write", ratePerSecond: 10 },
    ],
  };
}

export function replicatedDesign(consistency: string): DesignText {
  return {
    nodes: [client, ["api", "service", neverFails], ["db", "relational-database"], ["copy", "read-replica"]],
    edges: [
      ["client", "api"],
      ["api", "db", { condition: "write" }],
      ["api", "copy", { condition: "read" }],
      ["db", "copy", { mode: "replication" }],
    ],
    journeys: [
      { id: "r", source: "client", operation: "read", consistency, ratePerSecond: 10 },
      { id: "w", source: "client", operation: "write", ratePerSecond: 10 },
    ],
  };
}

/** Four 100 req/s shards behind a router. The first gets `weight` times the requests of each other shard. */
export function sharded(
  weight: number,
  ratePerSecond: number,
  router: object = {},
  shard: object = {},
  operation: "read" | "write" = "read",
): DesignText {
  const shards = ["one", "two", "three", "four"];
  return {
    nodes: [
      client,
      ["router", "shard-router", router],
      ...shards.map((id) => [id, "shard", serves(10, 1, shard)] as const),
    ],
    edges: [
      ["client", "router"],
      ...shards.map((id) => ["router", id, { weight: id === "one" ? weight : 1 }] as const),
    ],
    ratePerSecond,
    operation,
  };
}

/** A chain of `length` services, each with 99.9% availability. */
export function chain(length: number): DesignText {
  const ids = Array.from({ length }, (_, index) => `s${index}`);
  return {
    nodes: [client, ...ids.map((id) => [id, "service", { mtbfHours: 999, mttrMinutes: 60 }] as const)],
    edges: ids.map((id, index) => [ids[index - 1] ?? "client", id, { timeoutMs: 1e6 }] as const),
  };
}

export function cycleDesign(mode: string): DesignText {
  return {
    nodes: [client, ["a", "service"], ["b", "service"]],
    edges: [
      ["client", "a"],
      ["a", "b"],
      ["b", "a", { calls: 0.5, mode }],
    ],
    ratePerSecond: 10,
  };
}

export function zoned(zoneOfDatabase: string, zoneOfStandby: string): DesignText {
  return {
    nodes: [
      client,
      ["z1", "availability-zone"],
      ["z2", "availability-zone"],
      ["a", "service", {}, "z1"],
      ["b", "service", {}, "z2"],
      ["db", "relational-database", {}, zoneOfDatabase],
      ["copy", "read-replica", {}, zoneOfStandby],
    ],
    edges: [
      ["client", "a"],
      ["client", "b"],
      ["a", "db"],
      ["b", "db"],
      ["db", "copy", { mode: "replication" }],
    ],
  };
}

export function cacheAsideDesign(hitRatio: number): DesignText {
  return {
    nodes: [
      client,
      ["api", "service", serves(1, 10)],
      ["cache", "cache", serves(1, 1000, { hitRatio })],
      ["db", "relational-database", serves(10, 1000)],
    ],
    edges: [
      ["client", "api"],
      ["api", "cache"],
      ["api", "db"],
    ],
    ratePerSecond: 0.001,
  };
}

export function writeBehindDesign(strategy: string): DesignText {
  return directDesign(
    [
      ["cache", "cache", { strategy, flushMs: 1000, hitRatio: 0.9 }],
      ["db", "relational-database"],
    ],
    {
      edges: [
        ["client", "cache"],
        ["cache", "db"],
      ],
      operation: "write",
      ratePerSecond: 100,
    },
  );
}

/** A 1 ms service calls a 10 ms service, which calls a database. The load is 10 req/s. */
export function serviceCallDesign(
  call: object,
  caller: object = {},
  requirements: object = {},
  dbCall: object = {},
): DesignText {
  return {
    nodes: [
      client,
      ["a", "service", serves(1, 1, { ...neverFails, ...caller })],
      ["b", "service", serves(10, 1000, neverFails)],
      ["db", "relational-database", serves(0.001, 10, neverFails)],
    ],
    edges: [
      ["client", "a"],
      ["a", "b", call],
      ["b", "db", { timeoutMs: 1, ...dbCall }],
    ],
    ratePerSecond: 10,
    requirements,
  };
}

/** A service calls a 10 ms service, which by default has enough threads to avoid queueing. */
export function connectionDesign(ratePerSecond: number, call: object, workers = 1000): DesignText {
  return {
    nodes: [
      client,
      ["a", "service", serves(0.001, 1000, neverFails)],
      ["b", "service", serves(10, workers, neverFails)],
    ],
    edges: [
      ["client", "a"],
      ["a", "b", call],
    ],
    ratePerSecond,
  };
}

/** A service that authenticates the given fraction of its 20 req/s. */
export function authDesign(fraction: number): DesignText {
  return directDesign(
    [
      ["api", "service", neverFails],
      ["auth", "authentication-service", twoNines],
    ],
    {
      edges: [
        ["client", "api"],
        ["api", "auth", { calls: fraction }],
      ],
      ratePerSecond: 20,
    },
  );
}

/** A single-region design with a one-minute RTO. */
export function regional(recovery: string): DesignText {
  return {
    nodes: [client, ["home", "region", { recovery }], ["db", "relational-database", {}, "home"]],
    edges: [["client", "db"]],
    requirements: { recoveryTimeObjectiveMs: 60_000 },
  };
}

/** A service with an 80% hit ratio cache, a 100 req/s database, and a p50 latency SLO of `allowedMs`. */
export function cachedForSpeed(allowedMs: number): DesignText {
  const constant = { ...neverFails, variability: 0 };
  return {
    nodes: [
      client,
      ["api", "service", serves(1, 10, constant)],
      ["cache", "cache", serves(1, 10, { ...constant, hitRatio: 0.8 })],
      ["db", "relational-database", serves(10, 1, constant)],
    ],
    edges: [
      ["client", "api"],
      ["api", "cache"],
      ["api", "db"],
    ],
    journeys: [{ id: "j", source: "client", ratePerSecond: 20, latencyTargets: [{ percentile: 50, ms: allowedMs }] }],
  };
}
