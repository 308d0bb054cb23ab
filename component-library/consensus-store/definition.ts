import * as v from "valibot";
import { leaderElection, membersSetting } from "#src/core/component-api/consensus-members.ts";
import { machineCost } from "#src/core/component-api/cost.ts";
import { defineKind } from "#src/core/component-api/define-kind.ts";
import { machineSettings } from "#src/core/component-api/machine-settings.ts";
import { preset } from "#src/core/component-api/preset.ts";
import { failoverSettings, majorityOf } from "#src/core/component-api/replication.ts";
import { servingOf } from "#src/core/component-api/serving-settings.ts";
import { serveThenCall } from "#src/core/component-api/visit-programs.ts";
import { defined, estimate, published } from "#src/core/design/setting-builders.ts";

const settings = v.intersect([
  machineSettings(2, {
    concurrency: 50,
    capacityPerSecond: 10_000,
    latencyMs: 5,
    mtbfHours: 4380,
    mttrMinutes: 60,
    sources: {
      capacity: estimate(
        "10,000 small operations per second through one leader. A disk with slow fsync allows far fewer.",
      ),
      latency: estimate("5 ms: a round trip to a quorum plus about 1 ms for a durable write."),
      failure: estimate(
        "Each member crashes twice a year (MTBF 4,380 h) and takes 60 minutes to restart and catch up.",
      ),
    },
  }),
  v.object({
    members: membersSetting,
    ...failoverSettings({
      failureDetectionMs: 1000,
      promotionMs: 500,
      sources: {
        detection: published("etcd starts a leader election after 1 s without a heartbeat.", "vendor", "2026-12"),
        promotion: estimate(
          "Members wait a random time of up to twice the election timeout before voting, which adds 0.5 s on average.",
        ),
      },
    }),
  }),
]);

export default defineKind({
  id: "consensus-store",
  title: "Consensus store",
  category: "coordination",
  // With the "store" role, the analysis would assume that a caller's cache sits in front of this component.
  role: "server",
  tags: ["coordinator"],
  summary: "A small, strongly consistent, quorum-based store for locks, leader election, and configuration.",
  keywords: [
    "raft",
    "paxos",
    "lock service",
    "leader election",
    "configuration",
    "service discovery",
    "coordination",
    "quorum",
  ],
  settings,
  cost: machineCost,
  serving: servingOf,
  visit: serveThenCall,

  quorum: ({ members }) => majorityOf(members),
  ...leaderElection,
  // biome-ignore format: a table
  presets: [
    preset("etcd-3-members", "etcd, 3 members", { productId: "etcd", members: 3 },
      defined("Uses the default settings.")),
    preset("etcd-5-members-across-zones", "etcd, 5 members across zones",
      { productId: "etcd", members: 5, latencyMs: 7 }, estimate("A cross-zone quorum adds 2 ms.")),
    preset("zookeeper", "ZooKeeper, 5 members", { members: 5, capacityPerSecond: 20_000 },
      estimate("20,000 ops/s, mostly reads, which any member can serve.")),
    preset("consul", "Consul, 3 members", { members: 3, capacityPerSecond: 5000, latencyMs: 10 },
      estimate("5,000 ops/s. Each operation requires consensus and a disk write.")),
  ],
});
