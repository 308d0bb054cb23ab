import * as v from "valibot";
import { formatUnits, joinClauses } from "#src/core/component-api/captions.ts";
import { etcdFailover, leaderElection, membersSetting } from "#src/core/component-api/consensus-members.ts";
import { machineCost } from "#src/core/component-api/cost.ts";
import { defineKind } from "#src/core/component-api/define-kind.ts";
import { machineSettings } from "#src/core/component-api/machine-settings.ts";
import { preset } from "#src/core/component-api/preset.ts";
import { majorityOf } from "#src/core/component-api/replication.ts";
import { servingOf } from "#src/core/component-api/serving-settings.ts";
import { serveThenCall } from "#src/core/component-api/visit-programs.ts";
import { defined, estimate } from "#src/core/design/setting-builders.ts";

const settings = v.intersect([
  machineSettings(2, {
    concurrency: 50,
    capacityPerSecond: 10000,
    latencyMs: 5,
    mtbfHours: 4380,
    mttrMinutes: 60,
    sources: {
      capacity: estimate("10,000 acquire and release operations per second through one leader."),
      latency: estimate("5 ms: a round trip to a quorum plus about 1 ms for a durable write."),
      failure: estimate(
        "Each member crashes twice a year (MTBF 4,380 h) and takes 60 minutes to restart and catch up.",
      ),
    },
  }),
  v.object({
    members: membersSetting,
    ...etcdFailover,
  }),
]);

export default defineKind({
  id: "lock-service",
  title: "Lock service",
  category: "coordination",
  role: "server",
  tags: ["coordinator"],
  summary: "Grants distributed locks, so that only one client at a time runs a critical section.",
  keywords: [
    "distributed lock",
    "mutex",
    "lease",
    "zookeeper",
    "etcd",
    "redis lock",
    "redisson",
    "curator",
    "leader election",
    "semaphore",
    "fencing",
  ],
  settings,
  cost: machineCost,
  serving: servingOf,
  /**
   * The outgoing calls are the work that the lock protects. The lock stays held during them if
   * `holdsWorkerWhileWaiting` is set.
   */
  visit: serveThenCall,
  quorum: ({ members }) => majorityOf(members),
  ...leaderElection,
  fixedInstances: "Adding instances adds locks, but doesn't release a contended lock sooner.",
  caption: ({ members, concurrency, holdsWorkerWhileWaiting }) =>
    joinClauses(formatUnits(members, "member"), holdsWorkerWhileWaiting && formatUnits(concurrency, "lock")),
  // biome-ignore format: a table
  presets: [
    preset("zookeeper", "ZooKeeper, 5 members", { members: 5, capacityPerSecond: 20_000 },
      estimate("20,000 ops/s, the same as a ZooKeeper consensus store.")),
    preset("etcd", "etcd, 3 members", {}, defined("Uses the default settings.")),
    preset("consul-sessions", "Consul sessions, 3 servers", { capacityPerSecond: 5000, latencyMs: 10 },
      estimate("5,000 ops/s, the same as a Consul consensus store.")),
    preset("redis-lock", "Redis lock, one node",
      { members: 1, concurrency: 1, capacityPerSecond: 80_000, latencyMs: 0.2, mttrMinutes: 5, commonCauseShare: 0.1 },
      estimate("One Redis operation per lock. A failover can lose the lock.")),
    preset("redlock", "Redlock, 5 Redis nodes",
      { members: 5, concurrency: 1, capacityPerSecond: 80_000, latencyMs: 1, mttrMinutes: 5, commonCauseShare: 0.1 },
      estimate("Acquiring the lock on three of five nodes in parallel takes about 1 ms.")),
    preset("one-lock", "One lock, held during downstream calls",
      { concurrency: 1, capacityPerSecond: 200, holdsWorkerWhileWaiting: true },
      estimate("5 ms to acquire and release the lock, plus the critical section.")),
    preset("100-locks-by-key", "100 locks by key, held during downstream calls",
      { concurrency: 100, capacityPerSecond: 20_000, holdsWorkerWhileWaiting: true },
      estimate("5 ms to acquire and release a lock, plus the critical section.")),
  ],
});
