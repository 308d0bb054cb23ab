import type { KindDetails } from "#src/core/component-api/kind-details.ts";

export default {
  mainSettings: ["deliveryGuarantee", "maxMessages"],
  alternatives: "Amazon SQS, Kafka, SQS FIFO, RabbitMQ, RabbitMQ quorum queue, Azure Service Bus, Amazon Kinesis",
  image: "rabbitmq",
} satisfies KindDetails;
