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
      capacity: estimate("10,000 acquire and release operations per second through one leader."),
      latency: estimate("5 ms: a round trip to a quorum plus about 1 ms for a durable write."),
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
