import * as v from "valibot";
import { formatUnits, joinClauses } from "#src/core/component-api/captions.ts";
import { managedQueueCost } from "#src/core/component-api/cost.ts";
import { defineKind } from "#src/core/component-api/define-kind.ts";
import { messageLogOf } from "#src/core/component-api/delivery-guarantee.ts";
import { automaticRestart, preset } from "#src/core/component-api/preset.ts";
import { servingOf, servingSettings } from "#src/core/component-api/serving-settings.ts";
import { acknowledgeThenDeliver, parallelReliability } from "#src/core/component-api/visit-programs.ts";
import { defined, estimate, published, quantity } from "#src/core/design/setting-builders.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";

const settings = v.intersect([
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
        "Amazon SQS has a 99.9% SLA (2019 SLA list), which allows a one-hour outage every 999 h. Fewer are expected.",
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

export default defineKind({
  id: "dead-letter-queue",
  title: "Dead-letter queue",
  category: "messaging",
  role: "broker",
  balancesTargets: true,
  summary: "Stores messages that exhausted their retries, for later inspection.",
  keywords: [
    "dlq",
    "dead letter",
    "dead letter exchange",
    "poison message",
    "failed messages",
    "parking lot",
    "redrive",
    "error queue",
  ],
  settings,
  cost: (_config, use) => managedQueueCost(use),
  serving: servingOf,
  /** Acknowledges the message and delivers it to one consumer. */
  visit: (context) => acknowledgeThenDeliver(context, "one"),
  edges: () => ({ incomingMode: "asynchronous", incomingCondition: "fallback" }),
  messageLog: messageLogOf,
  isUnlimited: () => true,
  reliability: (config) =>
    parallelReliability(config, "The 99.9% SLA of a managed queue, modeled as one-hour outages.", 0.999),
  caption: ({ instances, retentionHours }) =>
    joinClauses(
      instances > 1 && formatUnits(instances, "broker"),
      `${roundToDigits(retentionHours / 24, 3)}-day retention`,
    ),
  // biome-ignore format: a table
  presets: [
    preset("amazon-sqs-dead-letter-queue", "Amazon SQS dead-letter queue", {},
      defined("Uses the default settings, which are based on Amazon SQS.")),
    preset("rabbitmq-dead-letter-exchange", "RabbitMQ dead-letter exchange",
      { concurrency: 1, capacityPerSecond: 20_000, latencyMs: 2, ...automaticRestart },
      estimate("20,000 messages/s, the same as a classic queue.")),
    preset("azure-service-bus-dead-letter-queue", "Azure Service Bus dead-letter queue",
      { concurrency: 20, capacityPerSecond: 1000, latencyMs: 20 },
      estimate("1,000 messages/s at 20 ms, the same as one messaging unit.")),
    preset("kafka-dead-letter-topic", "Kafka dead-letter topic",
      { concurrency: 8, capacityPerSecond: 100_000, latencyMs: 2, ...automaticRestart, retentionHours: 168 },
      estimate("A Kafka topic on one broker, with one week of retention.")),
    preset("google-pub-sub-dead-letter-topic", "Google Pub/Sub dead-letter topic",
      { latencyMs: 20, retentionHours: 168, promisedAvailability: 0.9995 },
      estimate("A Google Pub/Sub topic with 20 ms latency and one week of retention.")),
  ],
});
