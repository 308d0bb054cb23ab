import { formatUnits } from "#src/core/component-api/captions.ts";
import { machineOrManagedCost, managedQueueCost } from "#src/core/component-api/cost.ts";
import { defineKind } from "#src/core/component-api/define-kind.ts";
import {
  acknowledgeWithGuarantee,
  brokerPartitioning,
  messageLogOf,
} from "#src/core/component-api/delivery-guarantee.ts";
import { preset } from "#src/core/component-api/preset.ts";
import { messageRules } from "#src/core/component-api/rules/broker/broker-rules.ts";
import { serviceTimeMs, servingOf } from "#src/core/component-api/serving-settings.ts";
import { parallelReliability } from "#src/core/component-api/visit-programs.ts";
import { estimate, published } from "#src/core/design/setting-builders.ts";
import { limitedQueueOf } from "./queue-quotas.ts";
import { settings } from "./settings.ts";
import { deriveSqsFifo, sqsFifoOf } from "./sqs-fifo.ts";

const createTaskMs = 30;

const sqsDefaults = { promisedAvailability: 0.999, retentionHours: 96, maxMessageBytes: 1_048_576 };

const managedQueue = {
  latencyMs: 20,
  concurrency: 2000,
  capacityPerSecond: 100_000,
  billing: "requests",
  promisedAvailability: 0.999,
};

export default defineKind({
  id: "queue",
  title: "Queue",
  category: "messaging",
  role: "broker",
  balancesTargets: true,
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
  settings,
  derive: deriveSqsFifo,
  managedService: (settings) => sqsFifoOf(settings) ?? limitedQueueOf(settings),
  cost: machineOrManagedCost(managedQueueCost),
  serving: servingOf,
  visit: (context) => acknowledgeWithGuarantee(context, "one"),
  edges: () => ({ incomingMode: "asynchronous" }),
  messageLog: ({ whenFull, deliveryDelayMs, ...settings }) => ({
    ...messageLogOf(settings),
    ...(whenFull !== "not-stated" && { whenFull }),
    deliveryDelayMs,
    ...(settings.productId === "google-cloud-tasks" && {
      // A low dispatch rate raises `latencyMs` to the service time, which producers don't wait for.
      acceptMs: settings.latencyMs * Math.min(1, createTaskMs / serviceTimeMs(settings)),
    }),
  }),
  rules: messageRules,
  partitioning: brokerPartitioning,
  isUnlimited: ({ productId }) => !["azure-service-bus", "google-cloud-tasks"].includes(productId),
  reliability: (settings) =>
    parallelReliability(settings, "Estimate: two crashes per broker per year, or a provider's 99.9% SLA.", 0.999),
  managedSla: 0.999,
  caption: ({ instances }) => formatUnits(instances, "broker"),
  work: { cpuMsPerKilobyte: 0.005, recordShare: 0.5 },
  // biome-ignore format: a table
  presets: [
    preset("rabbitmq-classic-queue", "RabbitMQ classic queue",
      { capacityPerSecond: 20_000, latencyMs: 2,
        messageCopies: 1 },
      published("Since RabbitMQ 4.0, classic queues aren't replicated. Unacknowledged messages are redelivered after 30 minutes. 20,000 messages/s per queue on one core is an estimate.", "vendor", "2026-08")),
    preset("rabbitmq-quorum-queue", "RabbitMQ quorum queue",
      { capacityPerSecond: 10_000, latencyMs: 5,
        instances: 3, maxReceives: 20 },
      published("A RabbitMQ quorum queue drops or dead-letters a message after 20 deliveries. Unacknowledged messages are redelivered after 30 minutes. RabbitMQ documents 30,000 messages/s of 1 kB on three nodes, or 10,000 per node.", "vendor", "2026-08")),
    preset("amazon-sqs", "Amazon SQS",
      { billing: "requests", concurrency: 1000, capacityPerSecond: 80_000, latencyMs: 12.5, ...sqsDefaults,
        maxInFlight: 120_000 },
      published("Amazon SQS defaults to a 30 s visibility timeout and 4-day retention, and allows about 120,000 in-flight messages. A published test measured a p99 of 8 to 15 ms. A standard queue has no limit on the rate.", "vendor", "2023-05")),
    preset("amazon-sqs-1-minute-delay-queue", "Amazon SQS, 1-minute delay queue",
      { productId: "amazon-sqs", billing: "requests", deliveryDelayMs: 60_000, ...sqsDefaults, maxInFlight: 120_000 },
      published("An Amazon SQS delay queue postpones delivery by up to 15 minutes. Other values match the Amazon SQS preset.", "vendor", "2023-05")),
    preset("amazon-sqs-fifo", "Amazon SQS FIFO",
      { managedService: "sqs-fifo", ...sqsDefaults, orderKey: "kept" },
      published("Amazon SQS FIFO allows 300 req/s per API action, or more with many groups in high-throughput mode. It has a 5-minute deduplication window, a 30 s visibility timeout, and ordering per message group. The 20 ms latency is an estimate.", "vendor", "2023-05")),
    preset("amazon-sqs-fifo-in-batches-of-10", "Amazon SQS FIFO, in batches of 10",
      { managedService: "sqs-fifo", messagesPerCall: 10, ...sqsDefaults, orderKey: "kept" },
      published("Amazon SQS FIFO allows 300 req/s of 10 messages each, or more with many groups in high-throughput mode. It has a 5-minute deduplication window, a 30 s visibility timeout, and ordering per message group. The 20 ms latency is an estimate.", "vendor", "2023-05")),
    preset("activemq", "ActiveMQ, stored on disk",
      { capacityPerSecond: 5000, latencyMs: 5 },
      estimate("5,000 messages/s, each written to disk before acknowledgment.")),
    preset("amazon-mq-for-rabbitmq", "Amazon MQ for RabbitMQ",
      { productId: "rabbitmq-quorum-queue", hosting: "amazon-mq", instances: 3 }),
    preset("azure-service-bus", "Azure Service Bus, one messaging unit",
      { billing: "requests", concurrency: 20, capacityPerSecond: 1000, latencyMs: 20, maxReceives: 10,
        promisedAvailability: 0.999, orderKey: "kept" },
      estimate("1,000 messages/s per messaging unit. Messages are dead-lettered after 10 deliveries.")),
    preset("google-cloud-tasks", "Google Cloud Tasks",
      { billing: "requests", concurrency: 10, capacityPerSecond: 500, latencyMs: createTaskMs, retentionHours: 744,
        promisedAvailability: 0.999 },
      published("Google Cloud Tasks dispatches 500 tasks/s per queue and retains tasks for 31 days. The 30 ms latency is an estimate.", "vendor", "2026-12")),
    preset("redis-list-or-sidekiq", "Redis list or Sidekiq",
      { capacityPerSecond: 80_000, latencyMs: 0.3,
        deliveryGuarantee: "at-most-once" },
      estimate("Two Redis operations per job. If a worker crashes, its in-flight jobs are lost.")),
    preset("ibm-mq", "IBM MQ, persistent",
      { concurrency: 8, capacityPerSecond: 10_000, latencyMs: 5 },
      estimate("10,000 messages/s on eight cores, each written to a log.")),
    preset("cloudflare-queues", "Cloudflare Queues", { ...managedQueue, maxReceives: 4, retentionHours: 96 },
      published("Cloudflare Queues allows 5,000 messages/s per queue (Limits). By default, it retries a delivery three times (Batching, Retries and Delays) and retains messages for 4 days. The 20 ms latency and 99.9% availability are estimates.", "vendor", "2027-01")),
    preset("azure-queue-storage", "Azure Queue Storage", managedQueue,
      published("Azure Queue Storage has a target of 2,000 messages/s of 1 KiB per queue (Scalability and performance targets for Queue Storage). The 20 ms latency and 99.9% availability are estimates.", "vendor", "2027-01")),
    preset("managed-queue", "Managed queue", managedQueue,
      estimate("Estimates, not one vendor's numbers: 20 ms per request, an unknown quota, and a 99.9% SLA.")),
  ],
});
