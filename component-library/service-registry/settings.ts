import * as v from "valibot";
import { membersSetting } from "#src/core/component-api/consensus-members.ts";
import { machineSettings } from "#src/core/component-api/machine-settings.ts";
import { failoverSettings } from "#src/core/component-api/replication.ts";
import { byDefinition, choice, estimate, published } from "#src/core/design/setting-builders.ts";

export const settings = v.intersect([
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
    members: membersSetting(3),
    agreement: choice({
      title: "Consistency",
      default: "majority",
      choices: [
        { value: "majority", title: "Majority quorum: never stale" },
        { value: "any", title: "Any member: can be stale" },
      ],
      help: "Consul, etcd, and ZooKeeper require a majority of members to be up. Eureka requires only one, but can return stale data.",
      source: byDefinition,
      group: "Replication",
    }),
    ...failoverSettings({
      failureDetectionMs: 1000,
      promotionMs: 500,
      sources: {
        detection: published("etcd starts an election after 1 s without a heartbeat.", "vendor", "2026-12"),
        promotion: estimate("An election takes 0.5 s on average."),
      },
    }),
  }),
]);
