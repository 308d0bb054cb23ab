import type * as v from "valibot";
import {
  byDefinition,
  choice,
  durationRange,
  estimate,
  notSetChoice,
  optionalQuantity,
  positiveCount,
  published,
  quantity,
  ratioRange,
} from "#src/core/design/setting-builders.ts";
import type { Program } from "#src/core/engine/model/analysis-model.ts";
import type { MessageLog } from "./kind.ts";
import { defaultReplicationFactor, type Partitioning, partitionedBy } from "./partitioning.ts";
import type { VisitContext } from "./visit-context.ts";
import { withProbability } from "./visit-programs.ts";

const group = "Messages";

/** A broker's delivery guarantee settings. With their default values, they don't change the analysis. */
export const deliveryGuaranteeSettings = {
  deliveryGuarantee: choice({
    title: "Delivery guarantee",
    default: "at-least-once",
    choices: [
      { value: "at-most-once", title: "At most once: may lose messages" },
      { value: "at-least-once", title: "At least once: may deliver duplicates" },
      { value: "exactly-once", title: "Exactly once: slower acknowledgments" },
    ],
    help: "At most once loses some messages and never redelivers. At least once adds duplicates to the consumer load. Exactly once does neither, but acknowledges later.",
    group,
    advanced: true,
  }),
  lostRatio: quantity({
    title: "Message loss rate",
    ...ratioRange,
    default: 0,
    help: "Percentage of messages that reach no consumer. Applies only to at-most-once delivery.",
    source: byDefinition,
    group,
    advanced: true,
  }),
  duplicateRatio: quantity({
    title: "Duplicate rate",
    ...ratioRange,
    default: 0,
    help: "Percentage of messages delivered twice because of a late acknowledgment or a producer retry. Applies only to at-least-once delivery.",
    source: byDefinition,
    group,
    advanced: true,
  }),
  deduplicationMs: quantity({
    title: "Exactly-once overhead",
    ...durationRange,
    default: 5,
    help: "Latency that the transaction or deduplication check adds to each acknowledgment. Applies only to exactly-once delivery.",
    source: estimate("5 ms for one extra write to the log replicas."),
    group,
    advanced: true,
  }),
  repeatedMessages: choice({
    title: "Duplicate handling",
    default: "not-stated",
    choices: [notSetChoice, { value: "harmless", title: "Idempotent" }, { value: "harmful", title: "Not idempotent" }],
    help: "Whether consumers can safely receive a message twice under at-least-once delivery. Doesn't affect metrics.",
    group: "Failure",
    advanced: true,
  }),
  messageOrder: choice({
    title: "Message ordering",
    default: "not-stated",
    choices: [notSetChoice, { value: "not-needed", title: "Not required" }, { value: "needed", title: "Required" }],
    help: "Whether messages must be processed in order. Doesn't affect metrics.",
    group: "Failure",
    advanced: true,
  }),
  orderKey: choice({
    title: "Per-key ordering",
    default: "not-kept",
    choices: [
      { value: "not-kept", title: "Unordered" },
      { value: "kept", title: "Sequential per key" },
    ],
    help: "Whether messages with the same key are processed in sequence, as with Amazon SQS FIFO message groups, Azure Service Bus sessions, Google Pub/Sub ordering keys, or a RabbitMQ single active consumer. Doesn't affect metrics.",
    group: "Failure",
    advanced: true,
  }),
  maxMessageBytes: optionalQuantity({
    title: "Max message size",
    unit: "bytes",
    minimum: 1,
    maximum: 1e12,
    help: "The broker rejects larger messages. Doesn't affect metrics, but connections that exceed it are reported as a risk.",
    source: published(
      "No limit by default. Amazon SQS allows 1 MiB (256 KiB before August 2025). Kafka allows 1 MiB by default.",
      "vendor",
      "2026-01",
    ),
    group: "Messages",
    advanced: true,
  }),
  messageCopies: optionalQuantity({
    title: "Message replicas",
    ...positiveCount,
    maximum: 99,
    help: "Number of machines that store a message before it's acknowledged. If not set, a multi-machine broker is assumed to use three, like managed clusters. Self-hosted Kafka (default.replication.factor) and RabbitMQ classic queues default to one.",
    group: "Failure",
    advanced: true,
  }),
};

export type DeliveryGuarantee = v.InferOutput<v.ObjectSchema<typeof deliveryGuaranteeSettings, undefined>>;

/** Broker behavior: the caller waits only for the acknowledgment, and delivery follows the configured guarantee. */
export function acknowledgeWithGuarantee(context: VisitContext<DeliveryGuarantee>, to: "one" | "each"): Program {
  const { deliveryGuarantee, lostRatio, duplicateRatio, deduplicationMs } = context.settings;
  const delivered = context.deliver(to);
  switch (deliveryGuarantee) {
    case "at-most-once":
      return context.sequence(context.serve(), withProbability(lostRatio, context.nothing(), delivered));
    case "at-least-once":
      return context.sequence(
        context.serve(),
        withProbability(duplicateRatio, context.sequence(delivered, delivered), delivered),
      );
    case "exactly-once":
      return deduplicationMs === 0
        ? context.sequence(context.serve(), delivered)
        : context.sequence(context.serve(), context.pause(deduplicationMs, 0), delivered);
  }
}

/**
 * Messages are partitioned across brokers. One live replica is enough, as with Kafka's default `min.insync.replicas`.
 */
export function brokerPartitioning(settings: {
  readonly instances: number;
  readonly messageCopies: number | null;
}): Partitioning {
  return partitionedBy(settings, settings.messageCopies ?? defaultReplicationFactor);
}

interface LogSettings extends Partial<Pick<MessageLog, "maxMessages" | "visibilityTimeoutMs" | "maxReceives">> {
  readonly retentionHours?: number | null;
  readonly deliveryGuarantee?: string;
}

/** Returns the log of a broker without partitions. At-most-once delivery overrides `maxReceives` with 1. */
export function messageLogOf({
  retentionHours = null,
  maxMessages = null,
  visibilityTimeoutMs = null,
  maxReceives = null,
  deliveryGuarantee,
}: LogSettings): MessageLog {
  return {
    partitionShares: null,
    rebalancePauseMs: 0,
    retentionMs: retentionHours === null ? null : retentionHours * 3_600_000,
    maxMessages,
    visibilityTimeoutMs,
    maxReceives: deliveryGuarantee === "at-most-once" ? 1 : maxReceives,
  };
}
