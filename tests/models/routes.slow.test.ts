import { describe, expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import { compileDesign } from "#src/analysis/compile/compile-design.ts";
import { journeyCallsOf } from "#src/analysis/compile/journey-calls.ts";
import type { RouteCall } from "#src/core/design/route.ts";
import {
  client,
  type DesignText,
  designOf,
  type EdgeText,
  type NodeText,
  present,
  reportAfter,
  reportOf,
  serves,
  type TestReport,
} from "./design-reports.ts";
import { expectSolversAgree } from "./two-solvers/expect-agreement.ts";

type Call = string | readonly [target: string, fields: Omit<RouteCall, "edge">];
type Operation = "read" | "write";

const components: readonly NodeText[] = [
  client,
  ...["api", "a", "b", "c"].map((id): NodeText => [id, "service", serves(5, 32)]),
  ["db", "relational-database"],
  ["db2", "relational-database"],
  ["replica", "read-replica"],
  ["cache", "cache", { hitRatio: 0.8 }],
  ["cache2", "cache", { hitRatio: 0.5 }],
  ["around", "cache", { strategy: "write-around" }],
  ["cdn", "cdn", { hitRatio: 0.9 }],
  ["gateway", "api-gateway"],
  ["auth", "authentication-service"],
  ["lb", "load-balancer"],
  ["proxy", "shard-router"],
  ["queue", "queue"],
  ["topic", "pub-sub"],
  ["stripe", "payment-provider"],
];

/** Builds a design at 100 req/s in which the client calls the first edge's source. Each node has an outage scenario. */
function connected(edges: readonly EdgeText[], operation: Operation = "read", journey: object = {}): DesignText {
  const entry = edges[0]?.[0] ?? "";
  const all: readonly EdgeText[] = entry === "client" ? edges : [["client", entry], ...edges];
  const nodes = components.filter(([id]) => all.some(([source, target]) => id === source || id === target));
  return {
    nodes,
    edges: all,
    journeys: [{ id: "j", source: "client", ratePerSecond: 100, operation, ...journey }],
    scenarios: nodes.map(([id]) => ({ id, effects: [{ type: "down", target: id }] })),
  };
}

/** Lists one caller. `more` adds connections, or replaces the plain ones that the calls imply. */
function routed(
  caller: string,
  list: readonly Call[],
  operation: Operation = "read",
  more: readonly EdgeText[] = [],
): DesignText {
  const pairs = list.map((call) => (typeof call === "string" ? ([call, {}] as const) : call));
  const implied = [...new Set(pairs.map(([target]) => target))]
    .sort()
    .filter((id) => !more.some(([source, target]) => source === caller && target === id));
  const calls = pairs.map(([target, fields]) => ({ edge: `${caller}-${target}`, ...fields }));
  return connected([...implied.map((target): EdgeText => [caller, target]), ...more], operation, {
    route: [{ caller, calls }],
  });
}

const round = (value: number | null): number => Number(value?.toPrecision(6));
const ratesOf = ({ report }: TestReport) =>
  Object.fromEntries(report.nodes.map(({ id, arrivalsPerSecond }) => [id, round(arrivalsPerSecond)]));
const [read, write, miss, together] = [
  { operation: "read" },
  { operation: "write" },
  { condition: "miss" },
  { parallel: 1 },
] as const;

describe("a route and the equivalent connection settings", () => {
  it.each<[string, DesignText, DesignText]>([
    [
      "a read and a later write",
      routed("api", [["db", read], "a", "db"], "write"),
      connected(
        [
          ["api", "db", read, "load"],
          ["api", "a"],
          ["api", "db"],
        ],
        "write",
      ),
    ],
    [
      "a parallel group",
      routed("api", ["c", ["a", together], ["b", { ...together, calls: 2 }]]),
      connected([
        ["api", "c"],
        ["api", "a", { order: 1 }],
        ["api", "b", { order: 1, calls: 2 }],
      ]),
    ],
    [
      "cache-aside in a write journey",
      routed("api", [["cache", read], ["db", read], "db", "cache"], "write"),
      connected(
        [
          ["api", "cache", read, "get"],
          ["api", "db", read, "load"],
          ["api", "db"],
          ["api", "cache"],
        ],
        "write",
      ),
    ],
    [
      "an auth check and shares",
      routed("gateway", ["auth", ["a", { calls: 0.25 }], "b"]),
      connected([
        ["gateway", "auth"],
        ["gateway", "a"],
        ["gateway", "b", { weight: 3 }],
      ]),
    ],
    [
      "a fallback whose call moves",
      routed("api", ["b", "a"], "read", [["api", "c", { condition: "fallback", order: 0 }]]),
      connected([
        ["api", "b"],
        ["api", "a"],
        ["api", "c", { condition: "fallback" }],
      ]),
    ],
  ])("give the same results for %s", (_, route, settings) => {
    const summarize = (text: DesignText, scenario?: string) => {
      const solved = reportOf(text, scenario === undefined ? {} : { scenario });
      const { latencyMs, availability, errorRate } = solved.journey();
      return [ratesOf(solved), [latencyMs.mean, latencyMs.p99, 1 - availability, errorRate].map(round)];
    };
    expect(summarize(route)).toEqual(summarize(settings));
    const outage = route.nodes.find(([id]) => id === "a" || id === "cache")?.[0];
    expect(summarize(route, outage)).toEqual(summarize(settings, outage));
  });
});

describe("listed calls", () => {
  it.each<[string, DesignText, Record<string, number>]>([
    ["an empty list", routed("api", [], "read", [["api", "db"]]), { api: 100, db: 0 }],
    ["the source", routed("client", [["a", { calls: 2 }]], "read", [["client", "b"]]), { a: 200, b: 0 }],
    ["a store before its cache", routed("api", ["db", "cache"]), { db: 20 }],
    [
      "a store in parallel with its cache",
      routed("api", [
        ["cache", together],
        ["db", together],
      ]),
      { db: 100 },
    ],
    ["a miss without a cache", routed("api", [["db", miss]]), { db: 100 }],
    ["a cache fill", routed("api", ["cache", "db", ["cache", { ...miss, ...write }]]), { cache: 120, db: 20 }],
    ["two cache tiers", routed("api", ["cache", ["cache2", miss], "db"]), { cache2: 20, db: 10 }],
    ["two tiers and several keys", routed("api", [["cache", { calls: 3 }], ["cache2", miss], "db"]), { db: 30 }],
    ["interleaved lookups", routed("api", ["cache", "cache2", ["db", { of: "cache" }], "db2"]), { db: 20, db2: 50 }],
    [
      "parallel lookups",
      routed("api", [["cache", together], ["cache2", together], ["db", { of: "cache" }], "db2"]),
      { db: 20, db2: 50 },
    ],
    ["a hit in a write journey", routed("api", ["cache", ["a", { condition: "hit" }]], "write"), { a: 80 }],
    ["a replica in a write journey", routed("api", ["replica"], "write", [["db", "replica"]]), { replica: 100 }],
    ["a write-around cache", routed("api", ["db", "around"], "write"), { db: 100, around: 100 }],
    ["a cache as the caller", routed("cdn", ["a", ["b", { condition: "always" }]]), { a: 10, b: 100 }],
    [
      "a gateway's services",
      routed("gateway", ["a", "b"], "read", [
        ["gateway", "b", { weight: 9 }],
        ["gateway", "c"],
      ]),
      { a: 50, b: 50, c: 0 },
    ],
    [
      "shares that don't add up",
      routed("gateway", [
        ["a", { calls: 0.1 }],
        ["b", { calls: 0.3 }],
      ]),
      { a: 25, b: 75 },
    ],
    ["a sign-in", routed("gateway", ["auth"], "read", [["gateway", "a"]]), { auth: 100, a: 0 }],
    ["one of two copies", routed("lb", ["a"], "read", [["lb", "b", { weight: 3 }]]), { a: 25, b: 75 }],
    [
      "one of two target groups",
      routed("lb", ["a"], "read", [["lb", "b", { targetGroup: "other" }]]),
      { a: 100, b: 0 },
    ],
    ["shards", routed("proxy", [["db", { calls: 0.9 }], "db2"]), { db: 90, db2: 10 }],
    ["a queue", routed("queue", ["a", "b"], "write"), { a: 50, b: 50 }],
    ["a topic", routed("topic", ["a", ["b", { calls: 0.1 }]], "write", [["topic", "c"]]), { a: 100, b: 10, c: 0 }],
  ])("set the rates for %s", (_, text, rates) => {
    expect(ratesOf(reportOf(text))).toMatchObject(rates);
  });

  it("run at every component type", () => {
    const skipping = [...catalog.values()].filter(({ id, isContainer, role }) => {
      if (isContainer || role === "source") return false;
      return (["read", "write"] as const).some((operation) => {
        const text = routed("x", ["a"], operation);
        const edges: EdgeText[] = [
          ["client", "x", { condition: operation, mode: "synchronous" }],
          ["x", "a"],
        ];
        const compiled = compileDesign(designOf({ ...text, nodes: [...text.nodes, ["x", id]], edges }), catalog);
        return compiled.ok && compiled.value.callsOfEdge[1]?.length === 0;
      });
    });
    expect(skipping.map(({ id }) => id)).toEqual([]);
  });

  it("fail over to a copy, but not to another service", () => {
    const errorRate = (text: DesignText) => reportOf(text, { scenario: "a" }).journey().errorRate;
    expect(errorRate(routed("lb", ["a"], "read", [["lb", "b"]]))).toBe(0);
    expect(errorRate(routed("gateway", ["a", "b"]))).toBeCloseTo(0.5);
  });

  it("read the database once per request if a cache that they also fill is down", () => {
    const text = routed("api", ["cache", "db", ["cache", { ...miss, ...write }]]);
    expect(ratesOf(reportOf(text, { scenario: "cache" }))).toMatchObject({ db: 100 });
  });

  it("share their connection's pool and circuit breaker", () => {
    const limits = { connectionPool: 4, circuitBreaker: true, timeoutMs: 30 };
    const twice = routed("api", ["a", "a"], "read", [["api", "a", limits]]);
    const [actual, expected] = [twice, connected([["api", "a", { ...limits, calls: 2 }]])].map((text) => {
      const { connections, circuitBreaker } = reportOf(text).edge("api-a");
      return [connections?.utilization ?? 0, circuitBreaker?.failureRatio ?? 0].map((value) => value.toFixed(3));
    });
    expect(actual).toEqual(expected);
    expect(actual).not.toContain("0.000");
  });

  it("decide which calls are inside a transaction, and which are repeated", () => {
    const rulesOf = (calls: readonly Call[]) =>
      reportOf(routed("api", calls, "write", [["api", "db", { transaction: true }]])).report.risks.map(
        ({ rule }) => rule,
      );
    expect(rulesOf(["db", "stripe", "db"])).toContain("structure.call-in-transaction");
    expect(rulesOf(["db", "db", "stripe"])).not.toContain("structure.call-in-transaction");
    expect(rulesOf([["db", { calls: 20 }]])).toContain("structure.calls-in-turn");
  });

  it("move out of a transaction with the risk's fix", () => {
    const text = routed("api", ["db", "stripe", "db"], "write", [["api", "db", { transaction: true }]]);
    const { rule, fix } = present(
      reportOf(text).report.risks.find(({ title }) => title.includes("inside a transaction")),
    );
    expect(reportAfter(text, present(fix).edit).risks.map((risk) => risk.rule)).not.toContain(rule);
  });

  it.each<[string, DesignText, string]>([
    ["a hit without a cache", routed("api", ["a", ["b", { condition: "hit" }]]), "[1].condition"],
    ["a write to a replica", routed("api", [["replica", write]]), "[0].operation"],
    ["too many calls", routed("api", [["a", { calls: 1e9 }]]), "[0].calls"],
    [
      "an infinite loop",
      connected(
        [
          ["a", "b"],
          ["b", "a"],
          ["b", "c"],
        ],
        "read",
        { route: [{ caller: "b", calls: [{ edge: "b-c" }, { edge: "b-a" }] }] },
      ),
      "[1]",
    ],
  ])("get one error for %s in both solvers", (_, text, position) => {
    for (const solver of ["analysis", "simulator"] as const)
      expect(compileDesign(designOf(text), catalog, undefined, solver)).toMatchObject({
        problem: [{ path: `$.journeys[0].route[0].calls${position}` }],
      });
  });
});

it("lists an unlisted caller's calls in order, without default fields", () => {
  const design = designOf(
    connected([
      ["api", "db"],
      ["api", "cache"],
      ["api", "a", { condition: "write" }],
      ["api", "db2", { condition: "always" }],
    ]),
  );
  expect(journeyCallsOf(design, catalog, "j", "api")).toEqual([
    { edge: "api-cache" },
    { edge: "api-db" },
    { edge: "api-db2", condition: "always" },
  ]);
});

describe("a cache behind a proxy", () => {
  const proxied = (settings: object, ...more: readonly EdgeText[]) =>
    connected([["api", "proxy"], ["proxy", "cache"], ["api", "db", settings], ...more]);

  it.each([proxied({}), proxied(miss), routed("api", ["proxy", "db"], "read", [["proxy", "cache"]])])(
    "sends only misses to the database, until it or its proxy is down (%#)",
    (text) => {
      expect(ratesOf(reportOf(text))).toMatchObject({ cache: 100, db: 20 });
      for (const scenario of ["cache", "proxy"])
        expect(ratesOf(reportOf(text, { scenario }))).toMatchObject({ db: 100 });
    },
  );

  it("uses each shard's hit ratio in both solvers", () => {
    const text = proxied({}, ["proxy", "cache2", { weight: 2 }]);
    expect(ratesOf(reportOf(text))).toMatchObject({ db: 40 });
    expectSolversAgree(text);
  });
});

it.each(["asynchronous", "synchronous"])(
  "times each instance of a database's %s replicas in both solvers",
  (replication) => {
    const nodes: readonly NodeText[] = [client, ["db", "relational-database", { replicasPerShard: 3, replication }]];
    expectSolversAgree({ ...connected([["client", "db"]], "write"), nodes });
  },
);

it("reports no cache condition if the caller only writes to its cache", () => {
  const text = connected(
    [
      ["api", "cache"],
      ["api", "db", read],
    ],
    "write",
  );
  expect(reportOf(text).edge("api-db")).toMatchObject({ condition: "always", callsPerSecond: 100 });
});

it("makes a replica's listed call on each replicated write in both solvers", () => {
  const route = [{ caller: "replica", calls: [{ edge: "replica-queue" }] }];
  const text = connected(
    [
      ["db", "replica"],
      ["replica", "queue"],
    ],
    "write",
    { route },
  );
  expect(ratesOf(reportOf(text))).toMatchObject({ queue: 100 });
  expectSolversAgree(text);
});
