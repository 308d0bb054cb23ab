import { formatUnits } from "#src/core/component-api/captions.ts";
import { machineOrManagedCost, managedQueueCost } from "#src/core/component-api/cost.ts";
import { defineKind } from "#src/core/component-api/define-kind.ts";
import {
  acknowledgeWithGuarantee,
  brokerPartitioning,
  effectiveMaxReceives,
} from "#src/core/component-api/delivery-guarantee.ts";
import { messageRules } from "#src/core/component-api/rules/broker/broker-rules.ts";
import { servingOf } from "#src/core/component-api/serving-settings.ts";
import { parallelReliability } from "#src/core/component-api/visit-programs.ts";
import { estimate, published } from "#src/core/design/setting-builders.ts";
import { settings } from "./settings.ts";

export default defineKind({
  id: "queue",
  title: "Queue",
  category: "messaging",
  role: "broker",
  summary: "Buffers messages and delivers each to one consumer.",
  keywords: [
    "message queue",
    "job queue",
    "buffer",
    "fifo",
    "sidekiq",
    "celery",
    "jms",
    "delay queue",
    "dead letter",
    "amqp",
    "task queue",
    "event queue",
    "priority queue",
  ],
  version: 1,
  settings,
  cost: machineOrManagedCost(managedQueueCost),
  serving: servingOf,
  visit: (context) => acknowledgeWithGuarantee(context, "one"),
  edges: () => ({ incomingMode: "asynchronous" }),
  messageLog: ({
    maxMessages,
    whenFull,
    retentionHours,
    visibilityTimeoutMs,
    maxReceives,
    deliveryGuarantee,
    deliveryDelayMs,
  }) => ({
    partitionShares: null,
    rebalancePauseMs: 0,
    retentionMs: retentionHours === null ? null : retentionHours * 3_600_000,
    maxMessages,
    ...(whenFull !== "not-stated" && { whenFull }),
    visibilityTimeoutMs,
    maxReceives: effectiveMaxReceives({ deliveryGuarantee }, maxReceives),
    deliveryDelayMs,
  }),
  rules: messageRules,
  partitioning: brokerPartitioning,
  reliability: (settings) =>
    parallelReliability(settings, "Estimate: two crashes per broker per year, or a provider's 99.9% SLA.", 0.999),
  managedSla: 0.999,
  caption: ({ instances }) => formatUnits(instances, "broker"),
  presets: [
    {
      title: "RabbitMQ classic queue",
      source: published(
        "Since RabbitMQ 4.0, classic queues aren't replicated. Unacknowledged messages are redelivered after 30 minutes. 20,000 messages/s per queue on one core is an estimate.",
        "vendor",
        "2026-08",
      ),
      settings: {
        capacityPerSecond: 20_000,
        latencyMs: 2,
        mtbfHours: 4380,
        mttrMinutes: 5,
        commonCauseShare: 0.1,
        messageCopies: 1,
        visibilityTimeoutMs: 1_800_000,
      },
    },
    {
      title: "RabbitMQ quorum queue",
      source: published(
        "A RabbitMQ quorum queue drops or dead-letters a message after 20 deliveries. Unacknowledged messages are redelivered after 30 minutes. 10,000 messages/s with majority writes is an estimate.",
        "vendor",
        "2026-08",
      ),
      settings: {
        capacityPerSecond: 10_000,
        latencyMs: 5,
        mtbfHours: 4380,
        mttrMinutes: 5,
        commonCauseShare: 0.1,
        maxReceives: 20,
        visibilityTimeoutMs: 1_800_000,
      },
    },
    {
      title: "Amazon SQS",
      source: published(
        "Amazon SQS defaults to a 30 s visibility timeout and 4-day retention, and allows about 120,000 in-flight messages. A published test measured a p99 of 8 to 15 ms. A concurrency of 1,000 gives 80,000 messages/s.",
        "vendor",
        "2023-05",
      ),
      settings: {
        billing: "requests",
        concurrency: 1000,
        capacityPerSecond: 80_000,
        latencyMs: 12.5,
        promisedAvailability: 0.999,
        visibilityTimeoutMs: 30_000,
        retentionHours: 96,
        maxMessageBytes: 1_048_576,
        maxInFlight: 120_000,
      },
    },
    {
      title: "Amazon SQS, 1-minute delay queue",
      source: published(
        "An Amazon SQS delay queue postpones delivery by up to 15 minutes. Other values match the Amazon SQS preset.",
        "vendor",
        "2023-05",
      ),
      settings: {
        billing: "requests",
        concurrency: 1000,
        capacityPerSecond: 80_000,
        latencyMs: 12.5,
        deliveryDelayMs: 60_000,
        promisedAvailability: 0.999,
        visibilityTimeoutMs: 30_000,
        retentionHours: 96,
        maxMessageBytes: 1_048_576,
        maxInFlight: 120_000,
      },
    },
    {
      title: "Amazon SQS FIFO",
      source: published(
        "Amazon SQS FIFO allows 300 req/s per API action, or more with many groups in high-throughput mode. It has a 5-minute deduplication window, a 30 s visibility timeout, and ordering per message group. The 20 ms latency is an estimate.",
        "vendor",
        "2023-05",
      ),
      settings: {
        billing: "requests",
        concurrency: 6,
        capacityPerSecond: 300,
        latencyMs: 20,
        visibilityTimeoutMs: 30_000,
        promisedAvailability: 0.999,
        retentionHours: 96,
        maxMessageBytes: 1_048_576,
        orderKey: "kept",
      },
    },
    {
      title: "Amazon SQS FIFO, in batches of 10",
      source: published(
        "Amazon SQS FIFO allows 300 req/s of 10 messages each, or more with many groups in high-throughput mode. It has a 5-minute deduplication window, a 30 s visibility timeout, and ordering per message group. The 20 ms latency is an estimate.",
        "vendor",
        "2023-05",
      ),
      settings: {
        billing: "requests",
        concurrency: 60,
        capacityPerSecond: 3000,
        latencyMs: 20,
        visibilityTimeoutMs: 30_000,
        promisedAvailability: 0.999,
        retentionHours: 96,
        maxMessageBytes: 1_048_576,
        orderKey: "kept",
      },
    },
    {
      title: "ActiveMQ, stored on disk",
      source: estimate("5,000 messages/s, each written to disk before acknowledgment."),
      settings: { capacityPerSecond: 5000, latencyMs: 5, mtbfHours: 4380, mttrMinutes: 5, commonCauseShare: 0.1 },
    },
    {
      title: "Amazon MQ for RabbitMQ",
      source: published(
        "The Amazon MQ SLA is 99.9% (public SLA list). 10,000 messages/s per broker in a three-broker, multi-zone cluster is an estimate.",
        "secondary",
        "2023-01",
      ),
      settings: {
        instances: 3,
        capacityPerSecond: 10_000,
        latencyMs: 5,
        promisedAvailability: 0.999,
        visibilityTimeoutMs: 1_800_000,
      },
    },
    {
      title: "Azure Service Bus, one messaging unit",
      source: estimate("1,000 messages/s per messaging unit. Messages are dead-lettered after 10 deliveries."),
      settings: {
        concurrency: 20,
        capacityPerSecond: 1000,
        latencyMs: 20,
        maxReceives: 10,
        promisedAvailability: 0.999,
        orderKey: "kept",
      },
    },
    {
      title: "Google Cloud Tasks",
      source: published(
        "Google Cloud Tasks dispatches 500 tasks/s per queue and retains tasks for 31 days. The 30 ms latency is an estimate.",
        "vendor",
        "2026-12",
      ),
      settings: {
        billing: "requests",
        concurrency: 10,
        capacityPerSecond: 500,
        latencyMs: 30,
        retentionHours: 744,
        promisedAvailability: 0.999,
      },
    },
    {
      title: "Redis list or Sidekiq",
      source: estimate("Two Redis operations per job. If a worker crashes, its in-flight jobs are lost."),
      settings: {
        capacityPerSecond: 80_000,
        latencyMs: 0.3,
        mtbfHours: 4380,
        mttrMinutes: 5,
        commonCauseShare: 0.1,
        deliveryGuarantee: "at-most-once",
      },
    },
    {
      title: "IBM MQ, persistent",
      source: estimate("10,000 messages/s on eight cores, each written to a log."),
      settings: {
        concurrency: 8,
        capacityPerSecond: 10_000,
        latencyMs: 5,
        mtbfHours: 4380,
        mttrMinutes: 5,
        commonCauseShare: 0.1,
      },
    },
    {
      title: "Managed queue",
      source: estimate(
        "Estimates, not one vendor's numbers: 20 ms per request, scales to 100,000 req/s, and a 99.9% SLA.",
      ),
      settings: {
        latencyMs: 20,
        concurrency: 2000,
        capacityPerSecond: 100_000,
        billing: "requests",
        promisedAvailability: 0.999,
      },
    },
  ],
});
