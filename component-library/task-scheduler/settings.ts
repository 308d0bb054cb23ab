import * as v from "valibot";
import { machineSettings } from "#src/core/component-api/machine-settings.ts";
import { failoverSettings, standbys } from "#src/core/component-api/replication.ts";
import { estimate } from "#src/core/design/setting-builders.ts";

export const settings = v.intersect([
  machineSettings(1, {
    concurrency: 1,
    capacityPerSecond: 500,
    latencyMs: 2,
    mtbfHours: 4380,
    mttrMinutes: 5,
    sources: {
      capacity: estimate("One scheduler starts 500 jobs/s and records each in a database."),
      latency: estimate("2 ms to record and dispatch a job."),
      failure: estimate("Two crashes per instance per year (4,380 h MTBF), and 5 minutes to restart."),
    },
  }),
  v.object({
    standbys,
    ...failoverSettings({
      failureDetectionMs: 15_000,
      promotionMs: 2000,
      sources: {
        detection: estimate("15 s is the leader lease duration in Kubernetes and similar systems."),
        promotion: estimate("2 s for a standby scheduler to load the due jobs."),
      },
    }),
  }),
]);
