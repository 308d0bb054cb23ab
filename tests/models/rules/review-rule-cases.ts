import { client, type DesignText, type EdgeText, type NodeText, serves } from "../design-reports.ts";
import { directDesign } from "./structure-designs.ts";
import type { RuleCase } from "./test-rules.ts";

/** Builds a design from calls such as "client>api api>db". The default load is 100 writes/s. */
export function designFromCalls(
  nodes: readonly NodeText[],
  calls: string,
  overrides: Partial<DesignText> = {},
): DesignText {
  const edges = calls.split(" ").map((call): EdgeText => {
    const [source = "", target = ""] = call.split(">");
    return [source, target];
  });
  return { nodes: [client, ...nodes], edges, operation: "write", ...overrides };
}

export function ruleCase<Value>(
  design: (value: Value) => DesignText,
  fires: Value,
  silent: Value,
  evidence: RuleCase["evidence"],
): RuleCase {
  return { fires: design(fires), silent: design(silent), evidence };
}

const db: NodeText = ["db", "relational-database"];
const services: readonly NodeText[] = [
  ["a", "service"],
  ["b", "service"],
];
const inPrivate: readonly NodeText[] = [
  ["net", "network", { access: "private" }],
  ["a", "service", {}, "net"],
];

/** 100 messages/s with an exponential processing time of 10 s. */
const queued = (settings: object) =>
  designFromCalls(
    [
      ["q", "queue", settings],
      ["w", "worker", serves(10_000, 2000)],
    ],
    "client>q q>w",
  );

export const reviewRuleCases: Readonly<Record<string, RuleCase>> = {
  // Each of three instances serves 100 req/s, so the two survivors saturate at 200 req/s.
  "structure.survivors-overloaded": ruleCase(
    (ratePerSecond: number) => directDesign([["a", "service", serves(10, 1, { instances: 3 })]], { ratePerSecond }),
    201,
    199,
    { instancesAway: 1, utilization: 0.67, utilizationOfSurvivors: 1.005 },
  ),
  // Without `a`, all traffic goes to `b`, which serves 100 req/s.
  "structure.insufficient-redundancy": ruleCase(
    (ratePerSecond: number) =>
      designFromCalls(
        [
          ["lb", "load-balancer", { instances: 2 }],
          ["a", "service", serves(10, 2)],
          ["b", "service", serves(10)],
        ],
        "client>lb lb>a lb>b",
        { ratePerSecond },
      ),
    101,
    99,
    { utilizationAfter: 1.01 },
  ),
  "structure.no-consumer": ruleCase(
    (calls: string) =>
      designFromCalls(
        [
          ["q", "queue"],
          ["w", "worker", { instances: 2 }],
        ],
        calls,
      ),
    "client>q",
    "client>q q>w",
    { messagesPerSecond: 100, messagesPerDay: 8_640_000 },
  ),
  // 100 calls/s wait for 30 s each.
  "structure.long-timeout": ruleCase(
    (timeoutMs: number) =>
      directDesign(services, {
        edges: [
          ["client", "a"],
          ["a", "b", { timeoutMs }],
        ],
      }),
    30_000,
    9000,
    { timeoutMs: 30_000, callsWaiting: 3000 },
  ),
  "structure.data-dies-with-instance": ruleCase(
    (standbys: number) =>
      designFromCalls(
        [
          ["a", "service"],
          ["kv", "key-value-store", { dataKeptOn: "instance", standbys }],
        ],
        "client>a a>kv",
      ),
    0,
    1,
    { writesPerSecond: 100, reason: "own-disk" },
  ),
  "structure.run-limit": ruleCase(
    (ms: number) => directDesign([["f", "serverless-function", serves(ms, 1000)]], { ratePerSecond: 0.1 }),
    196_000,
    195_000,
    { longestRunMs: 900_000 },
  ),
  // Processing time is exponential with a 10 s mean, so its p99 is 10 s × ln 100 = 46.05 s.
  "queue.late-confirmation": ruleCase(
    queued,
    { visibilityTimeoutMs: 46_000 },
    { visibilityTimeoutMs: 46_100 },
    { visibilityTimeoutMs: 46_000 },
  ),
  "queue.in-flight": ruleCase(queued, { maxInFlight: 999 }, { maxInFlight: 1001 }, { messagesInFlight: 1000 }),
  "structure.shared-database": ruleCase(
    (kind: string) => designFromCalls([["door", kind], ...services, db], "client>door door>a door>b a>db b>db"),
    "api-gateway",
    "load-balancer",
    { services: 2, writesPerSecond: 100 },
  ),
  // Five calls each take 2 ms plus 1 ms of network latency, with no queueing. The caller's own work takes 5 ms.
  "structure.calls-in-turn": ruleCase(
    (calls: number) => ({
      nodes: [client, ["a", "service", serves(5, 1000)], ["b", "service", serves(2, 1000)]],
      edges: [
        ["client", "a"],
        ["a", "b", { calls, networkMs: 1 }],
      ],
    }),
    5,
    4,
    { calls: 5, callsMs: 15, shareOfTime: 0.75 },
  ),
  // Each data store sends 100 req/s to a disk with a capacity of 1,000 req/s.
  "structure.shared-disk": ruleCase(
    (kind: string) =>
      designFromCalls(
        [["a", "service"], db, ["other", kind], ["disk", "block-storage", serves(1)]],
        "client>a a>db a>other db>disk other>disk",
      ),
    "file-storage",
    "relational-database",
    { stores: 2, sparePerSecond: 800 },
  ),
  "structure.shared-volume": ruleCase(
    (volumes: number) =>
      designFromCalls(
        [
          ["a", "service", { instances: 3 }],
          ["b", "worker", { instances: 1 }],
          ["disk", "block-storage", { instances: volumes }],
        ],
        "client>a a>b a>disk b>disk",
      ),
    1,
    4,
    { instances: 4, volumes: 1 },
  ),
  "structure.dual-write": ruleCase(
    (calls: string) =>
      designFromCalls(
        [["log", "stream"], ...services, db, ["index", "search-index"]],
        `client>log log>a a>db ${calls}`,
      ),
    "a>index",
    "log>b b>index",
    { writesPerSecond: 100 },
  ),
  "structure.lock-order": ruleCase(
    (calls: string) =>
      designFromCalls(
        [...services, ["x", "lock-service"], ["y", "lock-service"]],
        `client>a client>b a>x a>y ${calls}`,
      ),
    "b>y b>x",
    "b>x b>y",
    { callsPerSecond: 200 },
  ),
  "structure.private-entrance": ruleCase(
    (calls: string) => designFromCalls([...inPrivate, ["lb", "load-balancer"]], calls),
    "client>a",
    "client>lb lb>a",
    { callsPerSecond: 100 },
  ),
  "structure.no-way-out": ruleCase(
    (calls: string) =>
      designFromCalls([...inPrivate, ["nat", "nat-gateway", {}, "net"], ["out", "external-api"]], `client>a ${calls}`),
    "a>out",
    "a>nat nat>out",
    { callsPerSecond: 100 },
  ),
  "structure.skipped-tier": ruleCase(
    (calls: string) =>
      designFromCalls(
        [...services, ["group", "security-group"], ["db", "relational-database", {}, "group"]],
        `client>a a>db b>db ${calls}`,
      ),
    "a>b",
    "client>b",
    { callsPerSecond: 100 },
  ),
  "structure.early-entrance": ruleCase(
    (instances: number) =>
      designFromCalls(
        [
          ["lb", "load-balancer"],
          ["a", "service", { instances }],
        ],
        "client>lb lb>a",
        { ratePerSecond: 50 },
      ),
    1,
    2,
    { utilizationWithout: 50 / 2000 },
  ),
  "structure.not-watched": ruleCase(
    (kind: string) =>
      directDesign(
        [
          ["a", "service"],
          ["other", kind],
        ],
        { requirements: { availabilityTarget: 0.9999 } },
      ),
    "worker",
    "monitoring",
    { allowedDowntimeMs: 3_155_760 },
  ),
  "database.hidden-shards": ruleCase(
    (kind: string) =>
      designFromCalls(
        [
          ["before", kind],
          ["db", "relational-database", { instances: 3 }],
        ],
        "client>before before>db",
        { ratePerSecond: 1500 },
      ),
    "service",
    "shard-router",
    { writesOfEachPerSecond: 500 },
  ),
  "database.dirty-reads": ruleCase(
    (consistency: string) =>
      directDesign([["db", "relational-database", { isolation: "read-uncommitted" }]], {
        journeys: [{ id: "j", source: "client", consistency, ratePerSecond: 10 }],
      }),
    "strong",
    "eventual",
    { readsPerSecond: 10 },
  ),
  // The filter has 10 bits per element.
  "structure.bloom-hashes": ruleCase((hashes: number) => directDesign([["filter", "bloom-filter", { hashes }]]), 2, 6, {
    bestHashes: 7,
    mistakenShare: (1 - Math.exp(-0.2)) ** 2,
  }),
};
