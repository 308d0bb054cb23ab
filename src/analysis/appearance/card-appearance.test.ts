import { describe, expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { prepareAnalysis } from "#src/analysis/compile/analyze.ts";
import type { LiveNode } from "#src/analysis/metrics/simulation/live-state.ts";
import { fullReportAt } from "#src/analysis/report/full-report.ts";
import type { Design, DesignNode, Settings } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import type { ShardReport } from "#src/core/results/data-store-report.ts";
import { blastRadiusAppearance } from "./blast-radius-appearance.ts";
import { type CardAppearance, cardAppearance, formatCardMetric, sketchAppearance } from "./card-appearance.ts";
import { designFactsOf, reportFactsOf } from "./card-facts.ts";
import { numberRows, showsNumbers } from "./card-numbers.ts";
import { tagAppearance, toneOf } from "./card-status.ts";
import { indexReports } from "./edge-appearance.ts";
import { liveAppearance } from "./live-appearance.ts";
import { machineCount, nodeCaption } from "./node-appearance.ts";
import { liveShardBars } from "./shard-bars.ts";

function kindOf({ kind }: DesignNode) {
  const found = catalog.get(kind);
  if (found === undefined) throw new Error(`No component type ${kind}`);
  return found;
}

const client: DesignNode = { id: "client", kind: "client" };
const api: DesignNode = { id: "api", kind: "service", settings: { instances: 2, capacityPerSecond: 100 } };

/** Returns the cards of a client and a chain of components. */
function cardsOf(ratePerSecond: number, ...chain: readonly DesignNode[]): readonly CardAppearance[] {
  const nodes = [client, ...chain];
  const design: Design = {
    ...emptyDesign(),
    journeys: new Map([["j", { id: "j", source: "client", ratePerSecond }]]),
    nodes: new Map(nodes.map((node) => [node.id, node])),
    edges: new Map(chain.map(({ id }, i) => [`to-${id}`, { id: `to-${id}`, source: nodes[i]?.id ?? "", target: id }])),
  };
  const prepared = prepareAnalysis(design, catalog);
  if (!prepared.ok) throw new Error(JSON.stringify(prepared.problem));
  const report = fullReportAt(prepared.value, catalog, 1);
  return nodes.map((node) =>
    cardAppearance(node, kindOf(node), {
      facts: designFactsOf(design, catalog, node.id),
      metrics: indexReports(report).nodes.get(node.id),
      reportFacts: reportFactsOf(report, node.id),
    }),
  );
}

function textOf(card: CardAppearance | undefined): string {
  if (card === undefined) throw new Error("No card");
  const metrics = [card.throughput, card.status].flatMap((metric) => (metric === null ? [] : formatCardMetric(metric)));
  return [card.caption, ...metrics, tagAppearance(card)?.text ?? []].flat().join(" | ").replace(/\s/g, " ");
}

describe("captions", () => {
  test.each<[string, Settings, string, number]>([
    ["service", { instances: 2, concurrency: 8 }, "2 instances", 2],
    ["service", { instances: 2, maxInstances: 20 }, "2 to 20 instances", 2],
    ["cache", { instances: 1, hitRatio: 0.8 }, "1 node, 80% hit rate", 1],
    ["stream", { instances: 3, partitions: 12 }, "3 brokers, 12 partitions", 3],
    ["relational-database", { replicasPerShard: 2 }, "1 primary, 2 replicas", 3],
    ["relational-database", { shards: 8, replicasPerShard: 2 }, "8 shards × 2 replicas", 24],
    ["relational-database", { shards: 1024 }, "1,024 shards", 1024],
    ["relational-database", { promisedAvailability: 0.9995 }, "Managed", 1],
    ["key-value-store", { machine: "cache.m7g.large", standbys: 1 }, "2 × cache.m7g.large, 1 node, 1 standby", 2],
  ])("a %s with %j has the caption %j", (kind, settings, caption, machines) => {
    const node = { id: "a", kind, settings };
    expect([nodeCaption(node, kindOf(node)), machineCount(node, kindOf(node))]).toEqual([caption, machines]);
  });

  test("no type or preset has a number without a noun", () => {
    for (const kind of catalog.values()) {
      for (const { settings } of [{ settings: {} }, ...kind.presets]) {
        expect(kind.caption(settings), kind.id).not.toMatch(/\d × \d+(,|$)|(^|, )[\d,]+(, |$)|undefined|NaN/);
      }
    }
  });

  test("a database has no replica only if none is configured or drawn", () => {
    const database = { id: "db", kind: "relational-database" };
    expect(cardsOf(10, database)[1]?.caption).toBe("1 primary, no replica");
    expect(cardsOf(10, database, { id: "copy", kind: "read-replica" })[1]?.caption).toBe("1 primary");
  });

  test.each<[string, Settings, Settings, string, number]>([
    ["stream", {}, { instances: 3, partitions: 12 }, "", 1],
    ["stream", { instances: 3 }, { partitions: 12 }, "3 brokers", 3],
    ["stream", { partitions: 48 }, { instances: 3 }, "", 1],
    ["cache", { instances: 2 }, { hitRatio: 0.9 }, "2 nodes", 2],
    ["relational-database", { replicasPerShard: 2 }, { standbys: 1 }, "1 primary, 2 replicas", 3],
    ["service", { machine: "m7g.large" }, {}, "m7g.large", 1],
  ])(
    "without analysis, a %s with the set %j and the guessed %j shows %j",
    (kind, set, guesses, caption, machineCount) => {
      const guessed = Object.fromEntries(Object.keys(guesses).map((key) => [key, "product"]));
      const node = { id: "a", kind, settings: { ...guesses, ...set }, guessed };
      expect(sketchAppearance(node, kindOf(node))).toMatchObject({ caption, machineCount });
    },
  );

  test("a sketch omits the count of a typed product's preset, but shows another count", () => {
    const [preset, changed] = [3, 5].map((instances) => {
      const settings = { productId: "elasticsearch", instances };
      const node = { id: "search", kind: "search-index", product: "Elasticsearch", settings, guessed: {} };
      return sketchAppearance(node, kindOf(node)).caption;
    });
    expect([preset, changed]).toEqual(["", "5 nodes"]);
  });

  test("only a card with metrics shows an auto-sized count", () => {
    const node = { id: "api", kind: "service", guessed: {}, settings: { capacityPerSecond: 100 } };
    expect(nodeCaption(node, kindOf(node), 12)).toBe("12 instances, auto");
    const guessed = { ...node, settings: { instances: 4 }, guessed: { instances: "preset" } };
    expect(sketchAppearance(guessed, kindOf(node))).toMatchObject({ caption: "", machineCount: 1, throughput: null });
    expect(sketchAppearance(api, kindOf(api))).toMatchObject({ caption: "2 instances", machineCount: 2 });
  });
});

describe("metrics", () => {
  test.each([
    [139, "ok", "2 instances | 139 req/s | 70% util"],
    [142, "near", "2 instances | 142 req/s | 71% util"],
    [300, "over", "2 instances | 300 req/s | 150% util | Overloaded"],
  ])("at %i of 200 req/s, a service has the state %s", (rate, state, text) => {
    const [, card] = cardsOf(rate, api);
    expect([card?.state, card?.bar?.state, textOf(card)]).toEqual([state, state, text]);
  });

  test("a client shows its rate, and a broker and its consumer show messages", () => {
    const chain = ["queue", "worker"].map((kind) => ({ id: kind, kind }));
    const [source, , queue, worker] = cardsOf(5, { ...api, settings: { capacityPerSecond: 6 } }, ...chain);
    expect(textOf(source)).toBe("Client | 5 req/s");
    expect([queue?.throughput?.label, worker?.throughput?.label]).toEqual(["msg/s", "msg/s"]);
  });

  test("a card shows its count once, and nothing for a single machine", () => {
    const cards = cardsOf(50, api, { id: "cache", kind: "cache" }, { id: "db", kind: "relational-database" });
    expect(cards.map(({ count, subtitle }) => `${count}${subtitle}`)).toEqual(["", "×2", "80% hit rate", ""]);
  });

  test.each([
    [142, "plain", false],
    [300, "over", true],
  ])("at %i of 200 req/s, the fill is %s, and a tiny card shows numbers: %s", (rate, tone, isShown) => {
    const card = cardsOf(rate, api)[1] ?? expect.unreachable();
    expect([toneOf(card), showsNumbers(card, "tiny", false)]).toEqual([tone, isShown]);
    expect([showsNumbers(card, "least", false), showsNumbers(card, "tiny", true)]).toEqual([true, true]);
  });

  test.each([
    ["whole", "123,000/s"],
    ["small", "123k/s"],
  ] as const)("at level %s, a row has space for the rate as %s", (level, rate) => {
    const card = cardsOf(123_000, api)[1] ?? expect.unreachable();
    const [row = []] = numberRows(card, level);
    expect(row.map((metric) => metric && formatCardMetric(metric))).toEqual([rate, "61,500%"]);
  });

  test("a throttled component is red, and has its own tag", () => {
    const [, card] = cardsOf(500, { id: "limiter", kind: "rate-limiter", settings: { rateLimitPerSecond: 100 } });
    expect(card && [toneOf(card), tagAppearance(card)?.text]).toEqual(["over", "Throttled"]);
  });

  test("a caller that waits for an overloaded component has a colored status, but no outline or tag", () => {
    const database = { id: "db", kind: "relational-database", settings: { capacityPerSecond: 10 } };
    const [, , worker, cause] = cardsOf(
      50,
      { id: "queue", kind: "queue" },
      { id: "worker", kind: "worker", settings: { instances: 20, holdsWorkerWhileWaiting: true } },
      database,
    );
    expect([worker?.throughput?.value, worker?.status?.state]).toEqual(["50", "near"]);
    expect([worker?.status?.value, worker?.state, worker && tagAppearance(worker), cause?.state]).toEqual([
      "Blocked",
      "ok",
      null,
      "over",
    ]);
  });

  test.each([
    [8, 8],
    [100, 16],
  ])("a database with %i shards has %i bars, and the hot shard's is the longest", (shards, barCount) => {
    const database = (settings: Settings) => ({ id: "db", kind: "relational-database", settings });
    const [, hot] = cardsOf(4000, database({ shards, hotShardShare: 0.5 }));
    const [first, ...others] = hot?.shardBars ?? [];
    expect(others).toHaveLength(barCount - 1);
    expect(first).toEqual(hot?.bar);
    expect(Math.max(...others.map(({ fill }) => fill))).toBeLessThan((first?.fill ?? 0) / 3);
    expect([hot?.status?.prefix, cardsOf(4000, database({ shards }))[1]?.status?.prefix]).toEqual(["Hot:", "Max"]);
  });
});

describe("in a simulation", () => {
  const healthy: LiveNode = {
    state: "ok",
    ...{ arrivalsPerSecond: 120, errorRate: 0, queueLength: 0, utilization: 0.6, offeredUtilization: 0.6 },
    ...{ servers: 2, instancesUp: 2, instancesDown: 0, hitRatio: null, isDown: false, downForSeconds: null },
  };

  test.each<[Partial<LiveNode>, string]>([
    [{}, "2 instances | 120 req/s | 60% busy"],
    [{ errorRate: 0.66 }, "2 instances | 120 req/s | 66% errors"],
    [{ errorRate: 0.99937 }, "2 instances | 120 req/s | 100% errors"],
    [
      { errorRate: 0.66, offeredUtilization: 2.98, state: "overloaded" },
      "2 instances | 120 req/s | 100% busy | Overloaded",
    ],
    [{ instancesUp: 1, instancesDown: 1 }, "1 of 2 up | 120 req/s | 60% busy"],
    [{ isDown: true, downForSeconds: 28, instancesDown: 2 }, "Down for 28 s | 0 req/s | 0 of 2 up | Down"],
    [{ isDown: true, downForSeconds: 28, hitRatio: 0 }, "Down for 28 s | 0 req/s | 0% hit rate | Down"],
  ])("a card with %j reads %j", (change, text) => {
    const cards = cardsOf(100, api);
    expect(textOf(cards.map((card) => liveAppearance(card, { ...healthy, ...change }, "req"))[1])).toBe(text);
  });

  test("a card without a known limit shows no percentage", () => {
    const cards = cardsOf(100, { id: "vendor", kind: "external-api", guessed: {} });
    expect(cards.map((card) => liveAppearance(card, healthy, "req").status?.label)[1]).toBe("unknown");
  });

  test("shard bars keep their analyzed proportions, and a failed shard's bar is down", () => {
    const shards = [0.4, 0.1, 0.1].map((utilization) => ({ count: 1, utilization }) as ShardReport);
    const barsOf = (change: Partial<LiveNode>) =>
      liveShardBars(shards, { ...healthy, ...change }).map(({ fill, state }) => `${fill} ${state}`);
    expect(barsOf({ offeredUtilization: 0.8, instancesUp: 3 })).toEqual(["0.8 near", "0.2 ok", "0.2 ok"]);
    expect(barsOf({ offeredUtilization: 0.2, instancesDown: 1 })).toEqual(["0 down", "0.2 ok", "0.2 ok"]);
  });
});

test.each([
  [{ role: "cause", label: "125% util", utilization: 1.25 }, "over", "125% util"],
  [{ role: "cause", label: "Down", state: "down", utilization: null }, "down", "Down"],
  [{ role: "affected", label: "Blocked", state: "blocked", utilization: 1 }, "near", "Blocked"],
  [{ role: "changed", label: "DynamoDB", utilization: 0.2 }, "ok", "DynamoDB"],
  [{ role: null, label: "80% util", utilization: 0.8 }, "ok", undefined],
] as const)("a card shows the mark %j", (mark, state, text) => {
  const card = blastRadiusAppearance(sketchAppearance(api, kindOf(api)), { node: api.id, ...mark });
  expect(card.state).toBe(state);
  expect(tagAppearance(card)?.text).toBe(text);
});

test("a what-if answer fills a cause in red only if it's overloaded, and shows a client's new rate", () => {
  const [source, service] = cardsOf(100, api);
  if (source === undefined || service === undefined) throw new Error("No card");
  const toneAt = (utilization: number) =>
    toneOf(blastRadiusAppearance(service, { node: api.id, role: "cause", label: "Scales late", utilization }));
  expect([toneAt(0.68), toneAt(1.2)]).toEqual(["alert", "over"]);
  const spike = {
    node: client.id,
    role: "changed",
    label: "3× traffic",
    utilization: null,
    ratePerSecond: 300,
  } as const;
  expect(textOf(blastRadiusAppearance(source, spike))).toBe("Client | 300 req/s | 3× traffic");
});

test.each([
  ["125% util", undefined],
  ["Next: 125% of quota", undefined],
  ["9,000 backlog", "125%"],
])("a card with the tag %s shows its utilization once", (label, value) => {
  const mark = { node: api.id, role: "cause", label, utilization: 1.25 } as const;
  expect(blastRadiusAppearance(sketchAppearance(api, kindOf(api)), mark).status?.value).toBe(value);
});

test("a saturated cause shows only its tag's percentage if less than its demand reaches it", () => {
  const mark = { node: api.id, role: "cause", label: "200% of capacity", utilization: 1.5, isFlow: true } as const;
  expect(blastRadiusAppearance(sketchAppearance(api, kindOf(api)), mark).status).toBeNull();
});
