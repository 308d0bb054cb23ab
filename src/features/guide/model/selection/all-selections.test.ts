import { describe, expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { allSelections } from "#tests/support/guide/all-selections.ts";
import { type Answers, rankOptions } from "./selection.ts";

describe.each(allSelections.map((selection) => [selection.id, selection] as const))("%s", (_, selection) => {
  const answers = selection.criteria.flatMap((criterion) => criterion.answers.map(({ id }) => `${criterion.id}.${id}`));
  const options = new Set(selection.options.map(({ id }) => id));

  test("every verdict refers to a known answer and option, is unique, and has a source", () => {
    const seen = new Set<string>();
    for (const { when, option, reason, source } of selection.verdicts) {
      expect(answers).toContain(when);
      expect(options).toContain(option);
      expect(seen, `${option} ${when}`).not.toContain(`${option} ${when}`);
      seen.add(`${option} ${when}`);
      expect(reason).toMatch(/^[A-Z0-9].*[.]$/);
      expect(source).not.toBe("");
    }
  });

  test("every answer has a verdict, and every option ranks first for some answers", () => {
    for (const answer of answers) expect(selection.verdicts.map(({ when }) => when)).toContain(answer);
    for (const { id } of selection.options) {
      const bestAnswers: Record<string, string[]> = {};
      for (const criterion of selection.criteria) {
        const best = selection.verdicts
          .filter(({ when, option, weight }) => option === id && weight === 2 && when.startsWith(`${criterion.id}.`))
          .map(({ when }) => when.slice(criterion.id.length + 1));
        bestAnswers[criterion.id] = criterion.isMultiple ? best : best.slice(0, 1);
      }
      expect(rankOptions(selection, bestAnswers)[0]?.option.id).toBe(id);
    }
  });
});

test("options name only known component types", () => {
  const kinds = allSelections.flatMap(({ options }) => options.flatMap(({ kind }) => kind ?? []));
  expect(kinds).toContain("relational-database");
  expect(kinds.filter((kind) => !catalog.has(kind))).toEqual([]);
});

const examples: readonly (readonly [selection: string, useCase: string, expected: string, answers: Answers])[] = [
  ["cache-strategy", "live scores", "write-through", { traffic: ["reads"], loss: ["never"], needs: ["no-miss"] }],
  ["cache-strategy", "inventory at checkout", "none", { traffic: ["reads"], staleness: ["never"], needs: ["exact"] }],
  ["cache-strategy", "5 requests per second", "none", { traffic: ["light"] }],
  ["layer", "path-based routing", "layer-7", { protocol: ["http"], needs: ["content", "rate"] }],
  ["layer", "a game over UDP", "layer-4", { protocol: ["other"] }],
  ["lock", "avoiding duplicate emails", "memory", { twice: ["waste"] }],
  ["lock", "seat booking", "database", { twice: ["harm"], guards: ["rows"] }],
  ["lock", "fair locking", "consensus", { needs: ["fair"] }],
  ["architecture", "a startup", "monolith", { team: ["few"], domain: ["moving"] }],
  ["architecture", "many teams", "microservices", { team: ["many"], needs: ["releases"] }],
  ["storage", "database volumes", "block", { access: ["disk"], latency: ["milli"], needs: ["parts"] }],
  ["storage", "pages and uploads shared by many servers", "file", { access: ["folder"], latency: ["some"] }],
  ["storage", "images and videos", "object", { access: ["name"], latency: ["relaxed"], needs: ["scale", "public"] }],
  ["storage", "backups and analytics data", "object", { latency: ["relaxed"], needs: ["scale"] }],
  [
    "messaging",
    "background subtitle generation",
    "queue",
    { readers: ["one"], history: ["gone"], order: ["none"], needs: ["retry"] },
  ],
  ["messaging", "notifications sent by per-channel workers", "queue", { readers: ["one"], needs: ["retry", "scale"] }],
  ["messaging", "events for several systems", "stream", { readers: ["systems"], history: ["replay"], order: ["key"] }],
  ["messaging", "log collection", "stream", { readers: ["systems"], rate: ["high"] }],
  ["messaging", "change data capture", "stream", { readers: ["systems"], order: ["key"], history: ["replay"] }],
  [
    "messaging",
    "updates for both fast and slow subscribers",
    "buffered-topic",
    { readers: ["everyone"], needs: ["instant", "slow"] },
  ],
  ["messaging", "configuration broadcasts", "topic", { readers: ["everyone"], needs: ["instant"] }],
  ["messaging", "live scores and dashboards", "topic", { readers: ["everyone"], history: ["missed"] }],
  ["messaging", "one worker per job", "queue", { readers: ["one"], history: ["gone"] }],
  [
    "messaging",
    "chat messages between servers",
    "topic",
    { readers: ["everyone"], history: ["missed"], needs: ["instant"] },
  ],
  ["cache-strategy", "product pages", "cache-aside", { traffic: ["reads"], staleness: ["bearable"], loss: ["never"] }],
  [
    "cache-strategy",
    "profiles that can't be stale",
    "write-through",
    { traffic: ["reads"], staleness: ["never"], loss: ["never"] },
  ],
  [
    "cache-strategy",
    "game counters",
    "write-behind",
    { traffic: ["writes"], loss: ["bearable"], needs: ["fast-writes"] },
  ],
  ["cache-strategy", "audit trails", "write-around", { traffic: ["unread"], loss: ["never"] }],
  [
    "cache-strategy",
    "a home page",
    "refresh-ahead",
    { traffic: ["reads"], staleness: ["bearable"], needs: ["no-miss"] },
  ],
  ["cache-strategy", "static content at the edge", "read-through", { traffic: ["reads"], needs: ["simple-callers"] }],
  [
    "balancing",
    "identical servers and uniform requests",
    "round-robin",
    { requests: ["alike"], targets: ["alike"], stickiness: ["no"] },
  ],
  [
    "balancing",
    "servers of different sizes",
    "weighted",
    { requests: ["alike"], targets: ["unequal"], stickiness: ["no"] },
  ],
  ["balancing", "requests of varying duration", "least-connections", { requests: ["varied"], balancers: ["few"] }],
  ["balancing", "client-side load balancing", "power-of-two", { requests: ["varied"], balancers: ["many"] }],
  ["balancing", "sticky sessions", "hash", { stickiness: ["yes"], requests: ["alike"] }],
  ["sharding", "users by ID with frequent resharding", "ring", { queries: ["key"], keys: ["even"], change: ["often"] }],
  ["sharding", "users by ID with fixed shards", "hash", { queries: ["key"], keys: ["even"], change: ["rare"] }],
  ["sharding", "range queries on names", "range", { queries: ["range"], keys: ["even"] }],
  ["sharding", "tenants of very different sizes", "directory", { queries: ["group"], keys: ["giants"] }],
  ["sharding", "EU data residency", "geography", { place: ["law"], queries: ["group"] }],
  [
    "replication",
    "cross-region reads that can be stale",
    "asynchronous",
    { loss: ["seconds"], reads: ["old"], writes: ["one"], distance: ["region"] },
  ],
  ["replication", "failover between zones", "synchronous", { loss: ["never"], writes: ["one"], distance: ["zone"] }],
  ["replication", "configuration", "consensus", { loss: ["never"], reads: ["last"], failure: ["refuse"] }],
  [
    "replication",
    "shopping carts with multi-region writes",
    "quorum",
    { writes: ["everywhere"], reads: ["old"], failure: ["answer"] },
  ],
  ["disaster-recovery", "archive", "backup", { back: ["hours"], lost: ["hours"], cost: ["storage"] }],
  ["disaster-recovery", "internal tools", "pilot-light", { back: ["tens"], lost: ["minutes"], cost: ["part"] }],
  ["disaster-recovery", "an online store", "warm-standby", { back: ["minutes"], lost: ["minutes"], cost: ["part"] }],
  ["disaster-recovery", "payments", "hot-standby", { back: ["seconds"], lost: ["none"], cost: ["double"] }],
];

test.each(examples)("the %s selector, given %s, recommends %s", (id, _, expected, answers) => {
  const selection = allSelections.find((known) => known.id === id);
  if (selection === undefined) throw new Error(`Unknown selection ${id}`);
  const [best, second] = rankOptions(selection, answers);
  expect(best?.option.id).toBe(expected);
  expect(best?.score).toBeGreaterThan(second?.isExcluded ? Number.NEGATIVE_INFINITY : (second?.score ?? 0));
});
