import { optionalQuantity, positiveCount, published, timeoutRange } from "#src/core/design/setting-builders.ts";
import type { UnknownRecord } from "#src/core/util/collections.ts";

export const redeliverySettings = {
  visibilityTimeoutMs: optionalQuantity({
    title: "Visibility timeout",
    ...timeoutRange,
    help: "A message that isn't acknowledged within this time is redelivered, even if a consumer is still processing it. If not set, consumers are assumed to extend it while they work, so only failed messages are redelivered.",
    source: published(
      "No timeout by default. Amazon SQS defaults to 30 s, and Google Pub/Sub to a 10 s acknowledgment deadline.",
      "vendor",
      "2026-12",
    ),
    group: "Messages",
    advanced: true,
  }),
  maxReceives: optionalQuantity({
    title: "Max delivery attempts",
    ...positiveCount,
    maximum: 1000,
    help: "After this many failed deliveries, a message moves to the dead-letter queue. If not set, it's retried forever.",
    source: published(
      "No limit by default. Google Pub/Sub uses 5 if dead lettering is on. Amazon SQS accepts 1 to 1,000.",
      "vendor",
      "2026-12",
    ),
    group: "Messages",
    advanced: true,
  }),
};

const productTimeouts = [
  { product: /sqs/, timeoutMs: 30_000, redeliveryMs: 30_000 },
  // RabbitMQ requeues a rejected message without waiting for its acknowledgment timeout.
  { product: /rabbitmq/, timeoutMs: 1_800_000, redeliveryMs: undefined },
];

/** Returns a product's own visibility timeout. Unless the user sets one, consumers are assumed to extend it. */
export function productTimeoutOf({ productId, managedService }: UnknownRecord) {
  return productTimeouts.find(({ product }) => product.test(`${productId} ${managedService}`));
}
