import * as v from "valibot";
import { membersSetting } from "#src/core/component-api/consensus-members.ts";
import { machineSettings } from "#src/core/component-api/machine-settings.ts";
import { failoverSettings } from "#src/core/component-api/replication.ts";
import { estimate, published } from "#src/core/design/setting-builders.ts";

export const settings = v.intersect([
  machineSettings(2, {
    concurrency: 50,
    capacityPerSecond: 10000,
    latencyMs: 5,
    mtbfHours: 4380,
    mttrMinutes: 60,
    sources: {
      capacity: estimate("10,000 reads/s on one leader, with few writes."),
      latency: estimate("5 ms, including a round trip to a quorum."),
      failure: estimate(
        "Each member crashes twice a year (MTBF 4,380 h) and takes 60 minutes to restart and catch up.",
      ),
    },
  }),
  v.object({
    members: membersSetting(3),
    ...failoverSettings({
      failureDetectionMs: 1000,
      promotionMs: 500,
      sources: {
        detection: published("etcd starts a leader election after 1 s without a heartbeat.", "vendor", "2026-12"),
        promotion: estimate("An election takes 0.5 s on average."),
      },
    }),
  }),
]);
