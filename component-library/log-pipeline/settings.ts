import * as v from "valibot";
import { machineOrServiceSettings } from "#src/core/component-api/machine-settings.ts";
import { redeliverySettings } from "#src/core/component-api/redelivery.ts";
import { byDefinition, estimate, optionalQuantity } from "#src/core/design/setting-builders.ts";

export const settings = v.intersect([
  machineOrServiceSettings(4, ["machines", "requests"], {
    concurrency: 4,
    capacityPerSecond: 40000,
    latencyMs: 0.5,
    mtbfHours: 4380,
    mttrMinutes: 5,
    sources: {
      capacity: estimate("One core parses, enriches, and batch-writes 10,000 log lines/s of about 500 bytes each."),
      latency: estimate("0.5 ms to accept a log line."),
      failure: estimate(
        "Each instance crashes twice a year (MTBF 4,380 h), and an orchestrator replaces it in 5 minutes.",
      ),
    },
  }),
  v.object({
    maxMessages: optionalQuantity({
      title: "Max buffered log lines",
      unit: "count",
      minimum: 1,
      maximum: 1e15,
      integer: true,
      help: "Number of log lines that the pipeline buffers while a destination is slow. Used to compute when a backlog fills the buffer. If empty, there's no limit.",
      source: byDefinition,
      group: "Messages",
      advanced: true,
    }),
    retentionHours: optionalQuantity({
      title: "Retention",
      unit: "hours",
      minimum: 0.001,
      maximum: 1e6,
      help: "Older log lines are dropped. Used to compute when a backlog starts to lose logs. If empty, logs never expire.",
      source: byDefinition,
      group: "Messages",
      advanced: true,
    }),
    ...redeliverySettings,
  }),
]);
