import { expect, test } from "vitest";
import { client, type DesignText, reportOf, serves } from "#tests/models/design-reports.ts";
import { testRules } from "#tests/models/rules/test-rules.ts";
import { recordVisit } from "#tests/support/components/record-visit.ts";
import pooler from "./definition.ts";

const pooled = (settings: object, connectionPool?: number, database: object = {}): DesignText => ({
  nodes: [
    client,
    ["api", "service", serves(0.01, 10, { instances: 2 })],
    ["pooler", "connection-pooler", settings],
    ["db", "relational-database", serves(120, 100, database)],
  ],
  edges: [
    ["client", "api"],
    ["api", "pooler", { connectionPool }],
    ["pooler", "db"],
  ],
  ratePerSecond: 8,
});

const limitRisks = (text: DesignText) =>
  reportOf(text).report.risks.filter(({ rule }) => rule === "database.pool-exhausted");

test("routes each call to the database that has its data", () => {
  expect(recordVisit(pooler, {})).toBe("serve(route hash)");
});

test("32 queries/s of 120 ms use 77% of 5 connections and wait as in M/M/5", () => {
  const pool = reportOf(pooled({ poolSize: 5 }), { load: 4 }).edge("pooler-db").connections;
  expect(pool?.utilization).toBeCloseTo(0.768, 6);
  // Erlang C is 0.4939 for 3.84 erlangs on 5 servers.
  expect(pool?.waitMs.mean).toBeCloseTo((0.4939 * 120) / (5 - 3.84), 1);
});

test("divides the database's max connections among the instances if the pool size isn't set", () => {
  const sizeWith = (database: object) =>
    reportOf(pooled({ instances: 2 }, undefined, database)).edge("pooler-db").connections?.size;
  expect(sizeWith({ maxConnections: 75 })).toBe(74);
  expect(sizeWith({})).toBe(200);
});

test("has one pool per shard, and checks the connection limit per shard", () => {
  const text = pooled({ poolSize: 20 }, undefined, { shards: 4, maxConnections: 30 });
  expect(reportOf(text).edge("pooler-db").connections?.size).toBe(80);
  expect(limitRisks(text)).toEqual([]);
});

test("offers to shrink a pool that exceeds the database's limit, unless the clients can't fill it", () => {
  const [risk] = limitRisks(pooled({ poolSize: 6, instances: 2 }, 8, { maxConnections: 10 }));
  expect(risk?.title).toBe("The pool of pooler exceeds the connection limit of db");
  expect(risk?.fix?.edit.nodeSettings).toEqual({ pooler: { poolSize: 4 } });
  expect(limitRisks(pooled({ poolSize: 6, instances: 2 }, 5, { maxConnections: 10 }))).toEqual([]);
});

testRules("connection-pooler", {
  "pooler.session-pool-exceeded": {
    fires: pooled({ poolMode: "session", poolSize: 7 }, 4),
    evidence: { clientConnections: 8, serverConnections: 7 },
    silent: pooled({ poolMode: "session", poolSize: 8 }, 4),
  },
  "pooler.client-limit-exceeded": {
    fires: pooled({ poolSize: 20, maxClientConnections: 20 }, 11),
    evidence: { clientConnections: 22, maxClientConnections: 20 },
    silent: pooled({ poolSize: 20, maxClientConnections: 20 }, 10),
  },
});
