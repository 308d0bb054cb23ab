import { client, type DesignText, serves } from "../design-reports.ts";

const withStandby = { standbys: 1, failureDetectionMs: 20_000, promotionMs: 10_000 };

/** A database with a 30 s failover, behind a circuit breaker. */
export const behindBreaker = (openMs: number, recoveryTimeObjectiveMs = 60_000): DesignText => ({
  ratePerSecond: 50,
  requirements: { recoveryTimeObjectiveMs },
  nodes: [client, ["shop", "service", serves(4, 4)], ["stock", "relational-database", withStandby]],
  edges: [
    ["client", "shop"],
    ["shop", "stock", { circuitBreaker: { openMs } }],
  ],
});

/** The same database, written by a worker with a capacity of 100 messages/s. */
export const behindQueue = (ratePerSecond: number, call: object = {}): DesignText => ({
  journeys: [{ id: "order", source: "client", operation: "write", ratePerSecond }],
  requirements: { recoveryTimeObjectiveMs: 60_000 },
  nodes: [
    client,
    ["orders", "queue"],
    ["worker", "worker", serves(10, 1, { holdsWorkerWhileWaiting: false })],
    ["stock", "relational-database", withStandby],
  ],
  edges: [
    ["client", "orders"],
    ["orders", "worker"],
    ["worker", "stock", call],
  ],
});
