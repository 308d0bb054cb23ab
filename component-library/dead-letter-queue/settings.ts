import * as v from "valibot";
import { servingSettings } from "#src/core/component-api/serving-settings.ts";
import { estimate, published, quantity } from "#src/core/design/setting-builders.ts";

export const settings = v.intersect([
  servingSettings({
    concurrency: 1000,
    capacityPerSecond: 80_000,
    latencyMs: 12.5,
    mtbfHours: 999,
    mttrMinutes: 60,
    sources: {
      capacity: estimate("The capacity of a managed queue, far above the rate of failed messages."),
      latency: estimate("12.5 ms to acknowledge a message, the same as Amazon SQS."),
      failure: published(
        "Amazon SQS has a 99.9% SLA (2019 SLA list), modeled as a one-hour outage every 999 h.",
        "vendor",
        "2019",
      ),
    },
  }),
  v.object({
    retentionHours: quantity({
      title: "Retention",
      unit: "hours",
      default: 336,
      minimum: 0.001,
      maximum: 1e6,
      help: "Messages stay available for inspection for this long and are then deleted.",
      source: published(
        "Amazon SQS retains messages for 4 days by default. Dead-letter queues need the 14-day maximum. A message's age counts from when it entered the source queue.",
        "vendor",
        "2026-11",
      ),
      group: "Messages",
    }),
  }),
]);
