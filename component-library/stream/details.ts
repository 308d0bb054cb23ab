import type { KindDetails } from "#src/core/component-api/kind-details.ts";

export default {
  guidePages: ["messaging"],
  mainSettings: ["retentionHours"],
  alternatives: "Amazon Kinesis, Kafka, Amazon MSK, Redpanda, Pulsar, Event Hubs, Amazon SQS, RabbitMQ",
  image: "apache/kafka",
} satisfies KindDetails;
