import { describe, expect, it } from "vitest";
import { commonNodeRules } from "#src/analysis/risks/rules/common-node-rules.ts";
import { structuralRules } from "#src/analysis/risks/rules/structural-rules.ts";
import { bySize } from "#tests/support/sample-size.ts";
import { type DesignText, reportOf, serves } from "../design-reports.ts";
import { entityRuleCases } from "./entity-rule-cases.ts";
import { hazardRuleCases } from "./hazard-rule-cases.ts";
import { impliedRuleCases } from "./implied-rule-cases.ts";
import { loadRuleCases } from "./load-rule-cases.ts";
import { rejectionRuleCases } from "./rejection-rule-cases.ts";
import { reviewRuleCases } from "./review-rule-cases.ts";
import { behindQueue } from "./slow-recovery-designs.ts";
import {
  authDesign,
  cacheAsideDesign,
  cachedForSpeed,
  chain,
  cycleDesign,
  directDesign,
  neverFails,
  quorumOf,
  regional,
  replicatedDesign,
  serviceCallDesign,
  sharded,
  twoNines,
  writeBehindDesign,
  zoned,
} from "./structure-designs.ts";
import { expectRuleCase, type RuleCase } from "./test-rules.ts";
import { transactionRuleCases } from "./transaction-rule-cases.ts";
import { databasesOf, withProxies } from "./with-proxies.ts";

const loopWith = (settings: object) =>
  directDesign(
    [
      ["a", "service"],
      ["b", "service"],
    ],
    {
      ratePerSecond: 10,
      edges: [
        ["client", "a"],
        ["a", "b"],
        ["b", "a", settings],
      ],
    },
  );

const cases: Readonly<Record<string, RuleCase>> = {
  ...loadRuleCases,
  ...transactionRuleCases,
  ...hazardRuleCases,
  ...entityRuleCases,
  ...rejectionRuleCases,
  ...reviewRuleCases,
  ...impliedRuleCases,
  // Two of three replicas acknowledge a write, so a single-replica read misses it 1 time in 3.
  "structure.weak-quorum": {
    fires: quorumOf(1),
    evidence: { replicas: 3, writeQuorum: 2, readQuorum: 1, missProbability: 1 / 3 },
    silent: quorumOf(2),
  },
  "structure.consistency-mismatch": {
    fires: replicatedDesign("strong"),
    evidence: { readsPerSecond: 10, offered: "eventual" },
    silent: replicatedDesign("eventual"),
  },
  // With weights 6, 1, 1, and 1, the first shard gets 6/9 of 120 req/s, or 80% utilization. The mean is 30%.
  "structure.hot-shard": {
    fires: sharded(6, 120),
    evidence: { hottestUtilization: 0.8, meanUtilization: 0.3, hottestOverMean: 8 / 3, shards: 4 },
    silent: sharded(2, 199),
  },
  // 25% of reads go to all four shards, which adds three calls each.
  "structure.scatter-gather": {
    fires: sharded(1, 40, { scatterRatio: 0.25 }),
    evidence: { shareOfReads: 0.25, shardsAsked: 4, extraPerSecond: 30 },
    silent: sharded(1, 40),
  },
  // Going from four to five shards moves 4/5 of the keys with modulo hashing and 1/5 with a hash ring.
  "structure.modulo-resharding": {
    fires: sharded(1, 40, { keyPlacement: "modulo" }),
    evidence: { shards: 4, movedByModulo: 0.8, movedByRing: 0.2 },
    silent: sharded(1, 40),
  },
  // Four 100 req/s shards share 60 req/s and store almost no data.
  "structure.premature-sharding": {
    fires: sharded(1, 60, {}, { recordBytes: 1, diskBytes: 1e12 }, "write"),
    evidence: { shards: 4, utilizationOfOne: 0.6, diskBytes: 1e12 },
    silent: sharded(1, 71, {}, { recordBytes: 1, diskBytes: 1e12 }, "write"),
  },
  "structure.synchronous-chain": {
    fires: chain(5),
    evidence: { partsWaitedFor: 5, availabilityTogether: 0.999 ** 5, availabilityOfWeakest: 0.999 },
    silent: chain(4),
  },
  // Service a gets 10 req/s plus half of service b's requests, so each gets 20 req/s and 10 req/s loop back.
  "structure.dependency-cycle": {
    fires: cycleDesign("synchronous"),
    evidence: { partsInCircle: 2, callsInCirclePerSecond: 30 },
    silent: cycleDesign("asynchronous"),
  },
  // Service b gets 10 req/s and sends all of it back.
  "structure.unbounded-loop": {
    fires: loopWith({}),
    evidence: { closingConnections: 1, callsPerSecond: 10 },
    silent: loopWith({ calls: 0.5 }),
  },
  "structure.no-circuit-breaker": {
    fires: directDesign(
      [
        ["api", "service", neverFails],
        ["db", "key-value-store", twoNines],
      ],
      {
        edges: [
          ["client", "api"],
          ["api", "db"],
        ],
      },
    ),
    evidence: { callsWithoutLimit: 1, worstAvailability: 0.99, worstDownMinutesPerYear: 5259.6 },
    silent: directDesign(
      [
        ["api", "service", neverFails],
        ["db", "key-value-store", twoNines],
      ],
      {
        edges: [
          ["client", "api"],
          ["api", "db", { timeoutMs: 1000 }],
        ],
      },
    ),
  },
  "structure.no-rate-limit": {
    fires: directDesign([["api", "service", serves(10)]], { ratePerSecond: 40 }),
    evidence: { unlimitedEntries: 1, sparePerSecond: 60 },
    silent: directDesign(
      [
        ["limit", "rate-limiter"],
        ["api", "service", serves(10)],
      ],
      {
        edges: [
          ["client", "limit"],
          ["limit", "api"],
        ],
        ratePerSecond: 40,
      },
    ),
  },
  "structure.single-zone": {
    fires: zoned("z1", "z1"),
    evidence: { copies: 2, zonesInUse: 2 },
    silent: zoned("z1", "z2"),
  },
  "structure.zone-outage": {
    fires: directDesign([["api", "service", { instances: 2, zones: 1 }]]),
    evidence: { failedPerSecond: 100 },
    silent: directDesign([["api", "service", { instances: 2, zones: 2 }]]),
  },
  "structure.recovery-target": {
    fires: regional("backup-and-restore"),
    evidence: { strategy: "backup-and-restore", recoveryTimeObjectiveMs: 60_000 },
    silent: regional("active-active"),
  },
  "structure.exposed-data-store": {
    fires: directDesign([["db", "relational-database"]]),
    evidence: { clientsThatCallIt: 1, publicNetwork: null },
    silent: directDesign(
      [
        ["api", "service"],
        ["db", "relational-database"],
      ],
      {
        edges: [
          ["client", "api"],
          ["api", "db"],
        ],
      },
    ),
  },
  "structure.orchestrator-single": {
    fires: directDesign([["watch", "monitoring", { ...twoNines, instances: 1 }]]),
    evidence: { units: 1, availability: 0.99 },
    silent: directDesign([["watch", "monitoring", { ...twoNines, instances: 2 }]]),
  },
  // A read takes 1 ms in the cache, plus 10 ms in the database for the 50% that miss.
  "structure.low-hit-ratio": {
    fires: cacheAsideDesign(0.5),
    evidence: { hitRatio: 0.5, readMsWithCache: 6, readMsWithoutCache: 10 },
    silent: cacheAsideDesign(0.8),
  },
  // 100 writes/s are buffered in memory for 1 s.
  "structure.write-behind-loss": {
    fires: writeBehindDesign("write-behind"),
    evidence: { unstoredWrites: 100, storeLagMs: 1000 },
    silent: writeBehindDesign("write-through"),
  },
  "structure.object-storage-hot-path": {
    fires: directDesign([["files", "object-storage", serves(100, 1000)]], {
      journeys: [{ id: "j", source: "client", ratePerSecond: 0.001, latencyTargets: [{ percentile: 99, ms: 199 }] }],
    }),
    evidence: { residenceMs: 100, targetMs: 199, shareOfRequests: 1 },
    silent: directDesign([["files", "object-storage", serves(100, 1000)]], {
      journeys: [{ id: "j", source: "client", ratePerSecond: 0.001, latencyTargets: [{ percentile: 99, ms: 201 }] }],
    }),
  },
  "structure.fixed-window-burst": {
    fires: directDesign(
      [["limit", "rate-limiter", { limiterPolicy: "fixed-window", rateLimitPerSecond: 100, windowMs: 1000 }]],
      { ratePerSecond: 50 },
    ),
    evidence: { limitPerWindow: 100, mostWithinOneWindow: 200, windowMs: 1000 },
    silent: directDesign([
      ["limit", "rate-limiter", { limiterPolicy: "sliding-counter", rateLimitPerSecond: 100, windowMs: 1000 }],
    ]),
  },
  // Each index adds 20% to a write, so the cost factor is 1 + 8/5.
  "structure.over-indexed": {
    fires: directDesign([["db", "relational-database", { indexes: 8, writeWork: 1 }]], {
      operation: "write",
      ratePerSecond: 1,
    }),
    evidence: { indexes: 8, writeCostFactor: 2.6, writesPerSecond: 1 },
    silent: directDesign([["db", "relational-database", { indexes: 7 }]], { operation: "write", ratePerSecond: 1 }),
  },
  // Four workers can use 4 × 2 + 1 = 9 connections. The threshold is four times that, or 36.
  "structure.pool-size": {
    fires: directDesign(
      [
        ["api", "service"],
        ["db", "relational-database", serves(10, 4)],
      ],
      {
        edges: [
          ["client", "api"],
          ["api", "db", { connectionPool: 37 }],
        ],
        ratePerSecond: 1,
      },
    ),
    evidence: { connections: 37, usefulConnections: 9, workers: 4 },
    silent: directDesign(
      [
        ["api", "service"],
        ["db", "relational-database", serves(10, 4)],
      ],
      {
        edges: [
          ["client", "api"],
          ["api", "db", { connectionPool: 36 }],
        ],
        ratePerSecond: 1,
      },
    ),
  },
  "structure.even-quorum": {
    fires: directDesign([["raft", "consensus-store", { members: 4 }]]),
    evidence: { members: 4, majority: 3, failuresTolerated: 1 },
    silent: directDesign([["raft", "consensus-store", { members: 5 }]]),
  },
  // A 30 s backlog of 80 messages/s drains at 20/s in 120 s. At 40 messages/s, it drains at 60/s in 20 s.
  "structure.late-return": {
    fires: behindQueue(80),
    evidence: { outageMs: 30_000, aftermathMs: 120_000, recoveryMs: 150_000 },
    silent: behindQueue(40),
  },
  "structure.missing-heartbeat": {
    fires: directDesign([["raft", "consensus-store", { failureDetectionMs: 4000, promotionMs: 2000 }]], {
      requirements: { recoveryTimeObjectiveMs: 5999 },
    }),
    evidence: { takeoverMs: 6000, recoveryTimeObjectiveMs: 5999 },
    silent: directDesign([["raft", "consensus-store", { failureDetectionMs: 4000, promotionMs: 2000 }]], {
      requirements: { recoveryTimeObjectiveMs: 6000 },
    }),
  },
  "structure.idle-partition-consumers": {
    fires: directDesign(
      [
        ["log", "stream", { partitions: 2 }],
        ["group", "worker", { instances: 5 }],
      ],
      {
        edges: [
          ["client", "log"],
          ["log", "group"],
        ],
        ratePerSecond: 1,
      },
    ),
    evidence: { idleInstances: 3, instances: 5, partitions: 2 },
    silent: directDesign(
      [
        ["log", "stream", { partitions: 5 }],
        ["group", "worker", { instances: 5 }],
      ],
      {
        edges: [
          ["client", "log"],
          ["log", "group"],
        ],
        ratePerSecond: 1,
      },
    ),
  },
  "structure.unjustified-component": {
    fires: directDesign([["api", "service"]]),
    evidence: { partsWithoutReason: 1, parts: 1 },
    silent: directDesign([["api", "service", {}, "", "Holds the orders"]]),
  },
  "gateway.breaker-stuck": {
    fires: serviceCallDesign({ circuitBreaker: { openMs: 60_001 } }, {}, { recoveryTimeObjectiveMs: 60_000 }),
    evidence: { openMs: 60_001, recoveryTimeObjectiveMs: 60_000, callsPerSecond: 10 },
    silent: serviceCallDesign({ circuitBreaker: { openMs: 60_000 } }, {}, { recoveryTimeObjectiveMs: 60_000 }),
  },
  // The callee can make two 100 ms attempts with a 10 ms backoff.
  "gateway.aggressive-timeout": {
    fires: serviceCallDesign({ timeoutMs: 209 }, {}, {}, { timeoutMs: 100, retries: 1, backoffMs: 10 }),
    evidence: { timeoutMs: 209, calleeMaySpendMs: 210 },
    silent: serviceCallDesign({ timeoutMs: 210 }, {}, {}, { timeoutMs: 100, retries: 1, backoffMs: 10 }),
  },
  // Without the cache, all 20 req/s take 10 ms in the database, so no response is faster than 11 ms.
  "structure.unneeded-component": {
    fires: cachedForSpeed(30),
    evidence: { percentile: 50, targetMs: 30, fullestUtilizationWithout: 0.2 },
    silent: cachedForSpeed(10),
  },
  // At 10 req/s and 1 + 10 ms each, the thread is 11% busy. It saturates if the callee is 1 + 0.89 / 0.1 times slower.
  "gateway.cascade": {
    fires: serviceCallDesign({ timeoutMs: 30_000 }, { holdsWorkerWhileWaiting: true }, {}, { calls: 0 }),
    evidence: { smallestSlowdown: 9.9, workers: 1, busyWorkers: 0.11, fullAfterMs: 89 },
    silent: serviceCallDesign({ timeoutMs: 98 }, { holdsWorkerWhileWaiting: true }, {}, { calls: 0 }),
  },
  "gateway.auth-down": {
    fires: authDesign(0.5),
    evidence: { shareThatAsks: 0.5, callsPerSecond: 10, availability: 0.99 },
    silent: authDesign(0.49),
  },
  "structure.push-overload": {
    fires: directDesign(
      [
        ["topic", "pub-sub"],
        ["slow", "service", serves(10)],
      ],
      {
        edges: [
          ["client", "topic"],
          ["topic", "slow"],
        ],
        ratePerSecond: 125,
      },
    ),
    evidence: { demandPerSecond: 125, capacityPerSecond: 100, demandUtilization: 1.25 },
    silent: directDesign(
      [
        ["topic", "pub-sub"],
        ["slow", "service", serves(10)],
      ],
      {
        edges: [
          ["client", "topic"],
          ["topic", "slow"],
        ],
        ratePerSecond: 99,
      },
    ),
  },
};

describe("structural rules", () => {
  it.each(Object.entries(cases))("%s", expectRuleCase);

  it("has a test case for every rule", () => {
    const ids = [...structuralRules, ...commonNodeRules].map(({ id }) => id);
    expect(Object.keys(cases).sort()).toEqual([...new Set(ids)].sort());
  });
});

const proxyKinds = bySize({ small: ["connection-pooler"], full: ["connection-pooler", "load-balancer"] });

describe.each(proxyKinds)("a %s in front of each database", (kind) => {
  // A proxy changes what these rules measure: direct access, the latency of a miss, and connections.
  const changed = ["structure.exposed-data-store", "structure.low-hit-ratio", "structure.pool-size"];
  const withDatabase = Object.entries(cases).filter(
    ([rule, { fires }]) => !changed.includes(rule) && databasesOf(fires).length > 0,
  );
  it.each(withDatabase)("neither hides nor causes %s", (rule, { fires, silent }) => {
    const count = (text: DesignText) =>
      reportOf(withProxies(text, kind)).report.risks.filter((risk) => risk.rule === rule).length;
    expect([count(fires), count(silent)]).toEqual([1, 0]);
  });
});
