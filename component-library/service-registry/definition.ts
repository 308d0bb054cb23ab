import * as v from "valibot";
import {
  etcdFailover,
  leaderElection,
  majorityReliability,
  membersSetting,
} from "#src/core/component-api/consensus-members.ts";
import { machineCost } from "#src/core/component-api/cost.ts";
import { defineKind } from "#src/core/component-api/define-kind.ts";
import { machineSettings } from "#src/core/component-api/machine-settings.ts";
import { preset } from "#src/core/component-api/preset.ts";
import { majorityOf } from "#src/core/component-api/replication.ts";
import { servingOf } from "#src/core/component-api/serving-settings.ts";
import { serveThenCall } from "#src/core/component-api/visit-programs.ts";
import { choice, defined, estimate } from "#src/core/design/setting-builders.ts";

const settings = v.intersect([
  machineSettings(2, {
    concurrency: 50,
    capacityPerSecond: 10000,
    latencyMs: 5,
    mtbfHours: 4380,
    mttrMinutes: 60,
    sources: {
      capacity: estimate("One member serves 10,000 in-memory lookups and renewals per second."),
      latency: estimate("5 ms, including a quorum round trip if the registry uses consensus."),
      failure: estimate("Two crashes per member per year (4,380 h MTBF), and 60 minutes to recover and catch up."),
    },
  }),
  v.object({
    members: membersSetting,
    agreement: choice({
      title: "Consistency",
      default: "majority",
      choices: [
        { value: "majority", title: "Majority quorum: never stale" },
        { value: "any", title: "Any member: can be stale" },
      ],
      help: "Consul, etcd, and ZooKeeper require a majority of members to be up. Eureka requires only one, but can return stale data.",
      group: "Replication",
    }),
    ...etcdFailover,
  }),
]);

export default defineKind({
  id: "service-registry",
  title: "Service registry",
  category: "coordination",
  role: "server",
  tags: ["coordinator"],
  summary: "Tracks the health and location of service instances.",
  keywords: [
    "consul",
    "etcd",
    "zookeeper",
    "service discovery",
    "discovery",
    "kubernetes dns",
    "coredns",
    "registration",
    "naming",
  ],
  settings,
  cost: machineCost,
  serving: servingOf,
  visit: serveThenCall,
  ...leaderElection,
  quorum: ({ members, agreement }) => (agreement === "majority" ? majorityOf(members) : null),
  failover: (settings) => (settings.agreement === "majority" ? leaderElection.failover(settings) : null),
  reliability: (settings) =>
    settings.agreement === "majority"
      ? majorityReliability(settings)
      : {
          mtbfHours: settings.mtbfHours,
          mttrMinutes: settings.mttrMinutes,
          units: settings.members,
          unitsNeeded: 1,
          source: "Estimate: two crashes per member per year. One member must be up.",
        },
  fixedSizeProducts: ["aws-cloud-map"],
  // biome-ignore format: a table
  presets: [
    preset("consul", "Consul, 3 servers", { capacityPerSecond: 5000, latencyMs: 10 },
      estimate("5,000 consistent lookups/s and 10 ms latency.")),
    preset("netflix-eureka", "Netflix Eureka, 3 members", { agreement: "any", latencyMs: 5, capacityPerSecond: 20_000 },
      estimate("20,000 in-memory lookups/s, with no consensus between members.")),
    preset("etcd", "etcd, 3 members", {}, defined("Uses the default settings.")),
    preset("zookeeper", "ZooKeeper, 5 members", { members: 5, capacityPerSecond: 20_000 },
      estimate("20,000 operations/s, mostly reads, which any member can serve.")),
    preset("nacos", "Nacos, 3 members", { capacityPerSecond: 13_000 },
      estimate("13,000 registrations/s in a vendor benchmark (unverified).")),
    preset("kubernetes-coredns", "Kubernetes CoreDNS, 2 replicas",
      { members: 2, agreement: "any", capacityPerSecond: 20_000, latencyMs: 2.5, mttrMinutes: 5,
        commonCauseShare: 0.1 }, estimate("10,000 in-memory lookups/s per replica.")),
    preset("aws-cloud-map", "AWS Cloud Map",
      { members: 1, capacityPerSecond: 1000, latencyMs: 50, promisedAvailability: 0.999 },
      estimate("1,000 lookups/s and 50 ms latency through the AWS API.")),
  ],
});
