import { describe, expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import { headlineInSteps, prepareAnalysis, reportAt } from "#src/analysis/compile/analyze.ts";
import { fullReportAt } from "#src/analysis/report/full-report.ts";
import { assessEffects } from "#src/analysis/what-if/what-if.ts";
import type { Design } from "#src/core/design/document.ts";
import type { Staleness } from "#src/core/results/entity-report.ts";
import { runToEnd } from "#src/core/util/collections.ts";
import { required } from "#src/core/util/required.ts";
import { placementTable } from "#src/io/report/tables/placement-table.ts";
import { readCodeBlocks, readText } from "#tests/docs/pages.ts";
import { markdownOf } from "#tests/support/io/report.ts";
import { sketchFrom } from "#tests/support/sketches.ts";

const analyze = (...lines: readonly string[]) => analyzeDesign(sketchFrom(lines.join("\n")));

function analyzeDesign(design: Design) {
  const prepared = prepareAnalysis(design, catalog);
  if (!prepared.ok) throw new Error(JSON.stringify(prepared.problem));
  const report = reportAt(prepared.value, 1, { isBrief: true, pathsOf: [] });
  const { data } = report;
  const entity = (index = 0) => required(data.entities?.[index], "entity");
  return {
    analysis: prepared.value,
    report,
    data,
    entity,
    holder: (id: string, index = 0) =>
      required(
        entity(index).holders.find(({ node }) => node === id),
        id,
      ),
    store: (id: string) =>
      required(
        data.freshness.find(({ node }) => node === id),
        id,
      ),
    table: () => markdownOf(placementTable(design, data)),
  };
}

const delaysOf = (staleness: Staleness) => ("delays" in staleness ? staleness.delays : []);

const scans = (writer: string, cache = "ttl 30s"): readonly string[] => [
  "Events (kafka, 24 partitions)",
  `Writer (worker, ${writer})`,
  `Cache (redis, 90% hit rate, ${cache})`,
  "DB (postgres)",
  "Scanners -> Events -> Writer -> DB",
  "Readers -> API -> Cache, DB",
  "journey Scan: from Scanners, writes, 3k/s",
  "journey Track: from Readers, reads, 6k/s, consistency: read-your-writes",
];

describe("without entities", () => {
  it("gives unbounded staleness behind an overloaded consumer", () => {
    const { data, table } = analyze(...scans("x3, 5ms"));
    expect(data).not.toHaveProperty("entities");
    expect(data.journeys).toMatchObject([
      {
        offered: "eventual",
        keepsConsistency: false,
        staleness: { type: "unbounded", cause: "backlog", node: "writer" },
      },
    ]);
    expect(table()).toContain(
      "| DB. Serves “Track” | Writer | Unbounded (Writer can't keep up with the writes. “Track” requires read-your-writes",
    );
  });

  it("adds the TTL of a cache that no writer invalidates", () => {
    const { data, store, report } = analyze(...scans("x12, 5ms"));
    const { staleness } = store("cache");
    expect(staleness.type).toBe("up-to");
    expect(delaysOf(staleness)).toEqual([
      ...delaysOf(store("db").staleness),
      { node: "cache", cause: "ttl", ms: 30_000 },
    ]);
    expect(data.journeys).toMatchObject([{ offered: "eventual", staleness, stalestNode: "cache" }]);
    expect(report.nodes.find(({ id }) => id === "cache")?.cache?.maxAgeMs).toBe(30_000);
  });

  it("offers read-your-writes if the writer invalidates the cache", () => {
    const { data, store } = analyze("users reads 900/s writes 100/s -> api -> redis (ttl 30s), db (postgres)");
    expect(store("redis").staleness).toEqual({ type: "rare", node: "redis", ms: 30_000 });
    expect(data.journeys).toMatchObject([{ offered: "read-your-writes" }]);
  });

  it("doesn't count the flush of a write-behind cache against its readers", () => {
    const { data, store } = analyze(
      "Cache (redis, strategy: write-behind)",
      "DB (postgres)",
      "users reads 900/s writes 100/s -> api -> Cache -> DB",
    );
    expect(store("db").staleness.type).toBe("about");
    expect(data.journeys).toMatchObject([{ staleness: { type: "current" } }]);
  });

  it("doesn't check a store that no journey writes", () => {
    const { store } = analyze("journey View: reads 10/s { users -> api -> Rates DB }");
    expect(store("rates-db").staleness).toEqual({ type: "not-checked", cause: "no-writer" });
  });
});

it("checks a store with direct and queued writes only once it lists its entities", () => {
  const lines = (order: string, click: string) => [
    "DB (postgres)",
    `journey Buy: writes ${order} 10/s { users -> api -> DB }`,
    `journey Log: writes ${click} 10/s { trackers -> kafka -> worker -> DB }`,
    `journey View: reads ${order} 10/s { users -> api -> DB }`,
  ];
  expect(analyze(...lines("", "")).data.journeys).toMatchObject([{ staleness: { cause: "mixed-writers" } }]);
  const { holder, data } = analyze(...lines("Order", "Click"), "DB holds Order, Click");
  expect(data.entities?.map(({ id, holders }) => [id, holders[0]?.staleness.type]).sort()).toEqual([
    ["click", "about"],
    ["order", "current"],
  ]);
  expect(holder("db").role).toBe("source");
  expect(data.journeys).toMatchObject([{ offered: "strong", staleness: { type: "current" } }]);
});

it.each([20, 50, 90])("adds an M/M/1 consumer delay, the replication lag, and the TTL at %i writes/s", (rate) => {
  const { holder, data, report } = analyze(
    "Jobs (queue)",
    "Writer (worker, x1, concurrency: 1, capacity: 100/s, latency: 10 ms, variability: 1, blocking I/O: off)",
    "DB (postgres) holds Order",
    "Copy (read replica)",
    "Cache (redis, 90% hit rate, ttl 2s) holds Order",
    "DB -> Copy",
    `journey Save: writes Order ${rate}/s { app -> Jobs -> Writer -> DB }`,
    "journey View: reads Order 100/s { readers -> api -> Cache, Copy }",
  );
  const { staleness } = holder("cache");
  const [consumer, replication, ttl] = delaysOf(staleness);
  // The sojourn time of M/M/1 is 1 / (μ − λ). The write then takes the database's own time, and two one-way trips.
  const sojournMs = 1000 / (100 - rate);
  const databaseMs = report.nodes.find(({ id }) => id === "db")?.residenceMs.mean ?? 0;
  const networkMs = report.edges.find(({ id }) => id === "writer-to-db")?.networkMs ?? 0;
  expect(consumer).toMatchObject({ node: "writer", cause: "consumer" });
  // Both sides are exact means, so only rounding can differ.
  expect(consumer?.ms).toBeCloseTo(sojournMs + databaseMs + networkMs, 6);
  expect(replication).toEqual({ node: "copy", cause: "replication", ms: data.replicas[0]?.lagMs.mean });
  expect(ttl).toEqual({ node: "cache", cause: "ttl", ms: 2000 });
  expect(staleness).toMatchObject({ type: "up-to", ms: (consumer?.ms ?? 0) + (replication?.ms ?? 0) + 2000 });
});

it("counts the calls that a consumer makes before its write, but not those after it", () => {
  const delayMs = (calls: string): number => {
    const { holder } = analyze(
      "Geocoder (external api, 500 ms)",
      "DB (postgres) holds Order",
      `journey Save: writes Order 1/s { app -> kafka -> worker -> ${calls} }`,
    );
    return delaysOf(holder("db").staleness)[0]?.ms ?? 0;
  };
  // The rest is a network trip and a short wait at a nearly idle provider.
  expect((delayMs("Geocoder, DB") - delayMs("DB, Geocoder")) / 500).toBeCloseTo(1, 0);
});

describe("a shop with a cache and a search index", () => {
  const shop = analyze(
    "Orders DB (postgres, 8 shards) holds Order by user_id",
    "Order cache (redis, ttl 30s) holds Order",
    "Order search (elasticsearch) holds Order",
    "Users DB (postgres) holds User",
    "Shoppers -> Order service -> Order cache, Orders DB, Users DB",
    "Orders DB -> Change stream -> Indexer -> Order search",
    "journey Checkout: from Shoppers, writes Order, 100/s",
    "journey My orders: from Shoppers, reads Order, 1000/s",
    "journey Find order: reads Order by email 400/s { Support -> Support API -> Orders DB }",
    "journey Search: reads Order 10/s { Support -> Support API -> Order search }",
  );

  it("finds the source and how each copy is filled", () => {
    expect(shop.entity().problems).toEqual([]);
    expect(shop.entity().holders).toMatchObject([
      { node: "orders-db", role: "source", shardKey: "user_id", filledBy: { type: "writes", node: "order-service" } },
      { node: "order-cache", role: "copy", filledBy: { type: "misses" }, staleness: { ms: 30_000 }, growth: null },
      { node: "order-search", role: "copy", filledBy: { type: "consumer", node: "indexer" } },
    ]);
    expect(shop.holder("order-search").edges).toHaveLength(5);
    expect(delaysOf(shop.holder("order-search").staleness)).toMatchObject([
      { node: "indexer", cause: "consumer" },
      { node: "order-search", cause: "refresh", ms: 1000 },
    ]);
  });

  it("lists the journeys that use the database, with their shards and load", () => {
    const accesses = shop.entity().accesses.filter(({ node }) => node === "orders-db");
    expect(accesses).toMatchObject([
      { journey: "find-order", by: "email", shardsAsked: 8, requestsPerSecond: expect.closeTo(400, 6) },
      { journey: "checkout", by: "user_id", shardsAsked: 1 },
      { journey: "my-orders", by: "user_id", shardsAsked: 1 },
    ]);
    const [scattered, , keyed] = accesses.map(({ loadShare, requestsPerSecond }) => loadShare / requestsPerSecond);
    expect((scattered ?? 0) / (keyed ?? 0)).toBeCloseTo(8, 6);
    expect(accesses.reduce((total, { loadShare }) => total + loadShare, 0)).toBeCloseTo(1, 9);
  });

  it("shows them in one table", () => {
    const table = shop.table();
    expect(table).toContain("| Order, by user\\_id | Order service | Current | 3.2 TB/year |");
    expect(table).toContain("| Cache misses | Rarely, up to 30 s (Writes invalidate Order cache");
    expect(table).toMatch(
      /Serves “Search” \| Order \| Indexer \| About 1\S* s \([\d.]+ ms through Indexer \+ 1 s refresh of Order search\)/,
    );
    expect(table).toContain("| Users DB | User | – | Not checked (No journey writes this data) |");
  });

  it("names an entity's key and fields, also if it has no store", () => {
    const entities = new Map([["link", { id: "link", name: "Link", key: "code", fields: ["url", "createdAt"] }]]);
    expect(analyzeDesign({ ...sketchFrom("users 10/s -> api"), entities }).table()).toContain(
      "| Unassigned | Link (Key: code. Fields: url, createdAt) |",
    );
  });

  it("gives the cards the same results as the full report", () => {
    expect(runToEnd(headlineInSteps(shop.analysis, 1)).data.entities).toEqual(shop.data.entities);
  });
});

describe("problems", () => {
  const wrongStore = [
    "journey Place order: writes Order 100/s { users -> api -> postgres }",
    "journey View order: reads Order 900/s { users -> api -> mongodb }",
  ];

  it("reports a reader that reaches no holder", () => {
    const { entity } = analyze(...wrongStore, "postgres holds Order");
    expect(entity().problems).toEqual([{ type: "no-holder", journey: "view-order", reached: ["mongodb"] }]);
  });

  it("reports a holder that no write reaches", () => {
    const { entity, data } = analyze(...wrongStore, "postgres holds Order", "mongodb holds Order");
    expect(entity().problems).toEqual([{ type: "never-filled", node: "mongodb" }]);
    expect(data.journeys).toMatchObject([{ offered: "eventual", staleness: { cause: "never-filled" } }]);
  });

  it("names the unused entity of a connected store that gets no requests", () => {
    const { analysis } = analyze(
      "api -> orders db, kafka; kafka -> loyalty worker -> loyalty db",
      "orders db holds Order",
      "loyalty db holds Member",
      "journey Buy: writes Order 10/s { app -> api }",
    );
    const unused = fullReportAt(analysis, catalog, 1).risks.filter(({ rule }) => rule === "structure.unneeded-part");
    expect(unused).toMatchObject([{ prevention: expect.stringMatching(/writes Member\..* reaches Loyalty worker/) }]);
  });

  it("reports nothing if no journey writes the entity", () => {
    const { entity } = analyze(required(wrongStore[1], "reader"), "mongodb holds Order");
    expect(entity()).toMatchObject({ problems: [], reads: [{ staleness: { type: "not-checked" } }] });
  });

  it("reports nothing for the shards that a skewed key leaves idle", () => {
    const { entity } = analyze(
      "journey Log: writes Order 10/s { app -> api -> shard router -> shard 1, shard 2, shard 3 }",
      '"shard router" holds Order by day (grows with time)',
    );
    expect(entity().holders).toHaveLength(3);
    expect(entity().problems).toEqual([]);
  });

  it("reports a fallback without the entity, unless replication fills it", () => {
    const problemsWith = (...more: readonly string[]) =>
      analyze(
        "Main (postgres) holds Order",
        "Spare (postgres)",
        "users -> api -> Main",
        "api -> Spare: as fallback",
        "journey Buy: from users, writes Order, 10/s",
        "journey View: from users, reads Order, 10/s",
        ...more,
      ).entity().problems;
    expect(problemsWith()).toMatchObject([{ type: "empty-fallback", journey: "view", node: "spare" }]);
    expect(problemsWith("Main -> Spare (mode: replication)")).toEqual([]);
  });

  it.each([
    ["an empty store", "Spare (postgres)", true],
    ["another entity's store", "Spare (postgres) holds Invoice", true],
    ["a replica", "Spare (postgres)\nMain -> Spare (mode: replication)", false],
    ["a store that a change stream fills", "Spare (postgres)\nMain -> kafka -> worker -> Spare", false],
  ])("decides whether reads fail in an outage if they fall back to %s", (_, spare, fails) => {
    const { analysis, report } = analyze(
      "Main (postgres) holds Order",
      spare,
      "users -> api x2 -> Main",
      "api -> Spare: as fallback",
      "journey Buy: from users, writes Order, 10/s",
      "journey View: from users, reads Order, 10/s",
    );
    const outage = required(assessEffects(analysis, catalog, [{ type: "down", target: "main" }], 1), "outage");
    expect(outage.journeys.some(({ id, verdict }) => id === "view" && verdict === "lost")).toBe(fails);
    expect(report.outages.singlePoints.includes("main")).toBe(fails);
  });

  it.each([
    ["two stores", "api -> One, Two", true],
    ["two services' stores", "api -> first, second\nfirst -> One\nsecond -> Two", true],
    ["a change stream", "api -> One -> kafka -> worker -> Two", false],
    ["two shards", "api -> shard router -> One, Two", false],
  ])("decides whether writing through %s is a dual write", (_, calls, isDual) => {
    const { entity } = analyze(
      "One (postgres) holds Order",
      "Two (postgres) holds Order",
      `journey Buy: writes Order 10/s {\nusers -> ${calls}\n}`,
    );
    expect(entity().problems).toEqual(isDual ? [{ type: "dual-write", journey: "buy", nodes: ["one", "two"] }] : []);
  });
});

it("sizes a store from each entity's writes, size, and retention", () => {
  const { holder, data } = analyze(
    "DB (postgres, disk per instance: 1 TB) holds Order (2 kB each), Click (500 B each, 10 days retention)",
    "journey Buy: writes Order 10/s { users -> api -> DB }",
    "journey Log: writes Click 1000/s { users -> api -> DB }",
  );
  const [ordersPerDay, clicksKept] = [10 * 2000 * 86_400, 1000 * 500 * 86_400 * 10];
  const fullAfterDays = expect.closeTo((1e12 - clicksKept) / ordersPerDay, 6);
  const bytesPerYear = expect.closeTo(365 * ordersPerDay, 0);
  expect(holder("db", 0).growth).toEqual({ recordBytes: 2000, bytesPerYear, retainedBytes: null, fullAfterDays });
  expect(holder("db", 1).growth?.retainedBytes).toBeCloseTo(clicksKept, 0);
  expect(data.growth.stores[0]?.bytesAtHorizon).toBeCloseTo(365 * ordersPerDay + clicksKept, 0);
  expect(data.growth.limits.find(({ resource }) => resource === "disk")).toMatchObject({ fullAfterDays });
});

it("gives the table that the manual shows for its example", () => {
  const rows = analyze(required(readCodeBlocks("docs/reference/data.md", "text")[0], "example"))
    .table()
    .match(/^\|.*$/gm);
  expect(readText("docs/reference/data.md")).toContain(rows?.join("\n"));
});
