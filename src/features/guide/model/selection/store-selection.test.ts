import { describe, expect, test } from "vitest";
import { readQuestionnaire } from "./questionnaires.ts";
import { type Answers, rankOptions } from "./selection.ts";

const storeSelection = readQuestionnaire("store");

const examples: readonly (readonly [useCase: string, expected: string, answers: Answers])[] = [
  [
    "payments",
    "relational",
    { consistency: ["transactions"], queries: ["relations"], volume: ["one"], loss: ["never"], shape: ["fixed"] },
  ],
  [
    "e-commerce orders",
    "relational",
    { consistency: ["transactions"], queries: ["relations", "key"], loss: ["never"] },
  ],
  [
    "bank transactions across many machines",
    "relational",
    { consistency: ["transactions"], queries: ["relations"], volume: ["many"], loss: ["never"] },
  ],
  [
    "scheduler tasks",
    "relational",
    { consistency: ["transactions"], queries: ["relations", "range"], writes: ["moderate"], loss: ["never"] },
  ],
  [
    "routing rules with an audit trail",
    "relational",
    { consistency: ["transactions"], queries: ["relations"], volume: ["one"] },
  ],
  ["no special needs on one machine", "relational", { volume: ["one"], loss: ["never"] }],
  ["varied records on many machines", "document", { volume: ["many"], queries: ["fields"], shape: ["varied"] }],
  [
    "a product catalog",
    "document",
    { consistency: ["eventual"], queries: ["key", "fields"], shape: ["varied"], latency: ["milli"] },
  ],
  ["user profiles", "document", { queries: ["key", "fields"], shape: ["varied"], loss: ["never"] }],
  [
    "raw events with varied schemas",
    "document",
    { queries: ["fields", "range"], shape: ["varied"], volume: ["many"], loss: ["never"] },
  ],
  [
    "profiles by key at any scale",
    "key-value",
    { consistency: ["eventual"], queries: ["key"], volume: ["many"], latency: ["milli"], loss: ["never"] },
  ],
  [
    "URL shortener links",
    "key-value",
    {
      consistency: ["eventual"],
      queries: ["key"],
      volume: ["many"],
      writes: ["high"],
      latency: ["milli"],
      loss: ["never"],
    },
  ],
  [
    "sessions",
    "memory",
    { consistency: ["eventual"], queries: ["key"], latency: ["micro"], loss: ["bearable"], needs: ["expiry"] },
  ],
  ["auth tokens", "memory", { queries: ["key"], latency: ["micro"], loss: ["bearable"], needs: ["expiry"] }],
  ["a leaderboard", "memory", { queries: ["structures"], latency: ["micro"], writes: ["high"] }],
  [
    "rate limiter counters",
    "memory",
    { queries: ["structures", "key"], latency: ["micro"], loss: ["bearable"], needs: ["expiry"] },
  ],
  ["a feed cache", "memory", { consistency: ["eventual"], queries: ["key"], latency: ["micro"], loss: ["bearable"] }],
  [
    "online presence",
    "memory",
    { consistency: ["eventual"], queries: ["key"], latency: ["micro"], loss: ["bearable"], needs: ["expiry", "watch"] },
  ],
  [
    "load balancer affinity and health state",
    "memory",
    { consistency: ["eventual"], queries: ["key"], latency: ["micro"], loss: ["bearable"] },
  ],
  [
    "locks that only prevent duplicate work",
    "memory",
    { queries: ["key"], latency: ["micro"], loss: ["bearable"], needs: ["expiry"] },
  ],
  [
    "locks that need strict mutual exclusion",
    "consensus",
    { consistency: ["linearizable"], queries: ["key"], needs: ["coordination", "expiry"], loss: ["never"] },
  ],
  [
    "service discovery",
    "consensus",
    { consistency: ["linearizable"], queries: ["key"], volume: ["one"], needs: ["watch"] },
  ],
  [
    "configuration with change notifications",
    "consensus",
    { consistency: ["linearizable"], queries: ["key"], writes: ["moderate"], needs: ["watch"] },
  ],
  [
    "real-time counters",
    "memory",
    { queries: ["structures", "key"], latency: ["micro"], writes: ["high"], loss: ["bearable"] },
  ],
  ["strongly consistent inventory", "relational", { consistency: ["transactions"], shape: ["fixed"] }],
  ["CMS pages", "document", { queries: ["key", "fields"], shape: ["varied"], consistency: ["eventual"] }],
  ["a knowledge graph", "graph", { queries: ["hops"], shape: ["varied"], volume: ["one"] }],
  [
    "readings from a million devices, by device and time",
    "wide-column",
    { queries: ["range", "time"], volume: ["many"], writes: ["high"], consistency: ["eventual"] },
  ],
  [
    "read-heavy data updated in place (B-tree)",
    "relational",
    { queries: ["key", "range"], writes: ["moderate"], volume: ["one"], loss: ["never"] },
  ],
  [
    "write-heavy, append-only data (log-structured)",
    "wide-column",
    { queries: ["range"], writes: ["high"], volume: ["many"], loss: ["never"] },
  ],
  ["tasks ordered by due time", "memory", { queries: ["structures"], latency: ["micro"] }],
  ["months of task run history", "time-series", { queries: ["time", "aggregates"], needs: ["expiry"] }],
  [
    "nested service metadata",
    "document",
    { consistency: ["eventual"], queries: ["key", "fields"], shape: ["varied"], volume: ["one"] },
  ],
  ["configuration files and their backups", "object", { queries: ["files"], latency: ["relaxed"], loss: ["never"] }],
  [
    "a service registry cache",
    "memory",
    { consistency: ["eventual"], queries: ["key"], latency: ["micro"], loss: ["bearable"], needs: ["expiry"] },
  ],
  ["a lock audit log", "relational", { consistency: ["transactions"], queries: ["relations"] }],
  ["scheduler run history", "relational", { consistency: ["transactions"], queries: ["relations", "range"] }],
  ["a social graph", "graph", { queries: ["hops"], consistency: ["eventual"] }],
  ["fraud ring detection", "graph", { queries: ["hops"], consistency: ["transactions"] }],
  ["relationship-based recommendations", "graph", { queries: ["hops"], shape: ["varied"] }],
  [
    "chat messages",
    "wide-column",
    { consistency: ["eventual"], queries: ["range", "time"], volume: ["many"], writes: ["high"], loss: ["never"] },
  ],
  [
    "a high-volume audit log",
    "wide-column",
    { queries: ["range"], volume: ["many"], writes: ["high"], loss: ["never"] },
  ],
  [
    "nearby stores and their inventory",
    "relational",
    { queries: ["place", "relations"], volume: ["one"], loss: ["never"] },
  ],
  [
    "nearby drivers whose locations change every few seconds",
    "memory",
    { queries: ["place"], latency: ["micro"], writes: ["high"], loss: ["bearable"] },
  ],
  [
    "apartment search by text, price, and location",
    "search",
    { consistency: ["eventual"], queries: ["place", "text", "fields"] },
  ],
  ["product search", "search", { consistency: ["eventual"], queries: ["text", "fields"] }],
  ["access logs", "search", { consistency: ["eventual"], queries: ["text", "aggregates"], volume: ["many"] }],
  [
    "dashboard aggregates over search results",
    "search",
    { consistency: ["eventual"], queries: ["aggregates", "fields"] },
  ],
  ["server metrics", "time-series", { consistency: ["eventual"], queries: ["time", "aggregates"], needs: ["expiry"] }],
  ["images and videos", "object", { queries: ["files"], volume: ["many"], loss: ["never"], latency: ["relaxed"] }],
  [
    "reports on years of sales",
    "warehouse",
    { queries: ["aggregates", "relations"], volume: ["many"], latency: ["relaxed"] },
  ],
];

/**
 * Each row has a requirement and the expected database type for data that fits on one machine, and for data that
 * doesn't.
 */
const needs: readonly (readonly [need: string, one: string, many: string, answers: Answers])[] = [
  [
    "strong consistency",
    "relational",
    "relational",
    { consistency: ["transactions"], queries: ["relations"], loss: ["never"] },
  ],
  ["queries on fields", "document", "document", { queries: ["fields"], shape: ["varied"] }],
  ["low-latency key lookups", "memory", "memory", { queries: ["key"], consistency: ["eventual"], latency: ["micro"] }],
  ["key lookups", "key-value", "key-value", { queries: ["key"], latency: ["milli"] }],
  ["unknown query patterns", "relational", "document", { queries: ["unknown"] }],
  ["joins", "relational", "relational", { queries: ["relations"] }],
  ["joins, and a team that knows SQL", "relational", "relational", { queries: ["relations"], team: ["sql"] }],
  ["the lowest latency", "memory", "memory", { queries: ["key"], latency: ["micro"], loss: ["bearable"] }],
  ["multi-hop relationships", "graph", "graph", { queries: ["hops"] }],
  ["data structures such as leaderboards", "memory", "memory", { queries: ["structures"], latency: ["micro"] }],
];

test.each(needs)(
  "for %s, the database selector recommends %s on one machine and %s on many",
  (_, one, many, answers) => {
    expect(rankOptions(storeSelection, { ...answers, volume: ["one"] })[0]?.option.id).toBe(one);
    expect(rankOptions(storeSelection, { ...answers, volume: ["many"] })[0]?.option.id).toBe(many);
  },
);

describe("the database selector", () => {
  test.each(examples)("for %s, recommends %s", (_, expected, answers) => {
    const [best, second] = rankOptions(storeSelection, answers);
    expect(best?.option.id).toBe(expected);
    expect(best?.isExcluded).toBe(false);
    expect(best?.reasonsFor.length).toBeGreaterThan(0);
    expect(best?.score).toBeGreaterThanOrEqual(second?.score ?? 0);
  });
});

test("an excluded option ranks last, regardless of its score", () => {
  const ranked = rankOptions(storeSelection, {
    queries: ["text"],
    volume: ["many"],
    writes: ["high"],
    latency: ["milli"],
  });
  const keyValue = ranked.findIndex(({ option }) => option.id === "key-value");
  expect(ranked[keyValue]?.isExcluded).toBe(true);
  expect(ranked.slice(keyValue).every(({ isExcluded }) => isExcluded)).toBe(true);
  expect(ranked[keyValue]?.reasonsAgainst[0]?.weight).toBe("excludes");
});

test("all options tie, in their original order, if there are no answers", () => {
  const ranked = rankOptions(storeSelection, {});
  expect(ranked.map(({ option }) => option.id)).toEqual(storeSelection.options.map(({ id }) => id));
  expect(ranked.every(({ score, isExcluded }) => score === 0 && !isExcluded)).toBe(true);
});
