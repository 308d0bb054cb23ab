import * as v from "valibot";
import { machineSettings } from "#src/core/component-api/machine-settings.ts";
import { failoverSettings, standbys } from "#src/core/component-api/replication.ts";
import { estimate } from "#src/core/design/setting-builders.ts";

export const settings = v.intersect([
  machineSettings(4, {
    concurrency: 32,
    capacityPerSecond: 8000,
    latencyMs: 4,
    mtbfHours: 4380,
    mttrMinutes: 5,
    sources: {
      capacity: estimate("8,000 transactions/s per coordinator, with two log records each and group commit."),
      latency: estimate("4 ms to flush two log records to an SSD, including processing."),
      failure: estimate("Two crashes per instance per year (4,380 h MTBF), and 5 minutes to restart."),
    },
  }),
  v.object({
    standbys,
    ...failoverSettings({
      failureDetectionMs: 10_000,
      promotionMs: 5000,
      sources: {
        detection: estimate("10 s to detect a coordinator failure."),
        promotion: estimate("5 s to replay the log and resolve in-doubt transactions."),
      },
    }),
  }),
]);
