import type { KindDetails } from "#src/core/component-api/kind-details.ts";

export default {
  mainSettings: ["deliveryGuarantee"],
  alternatives: "Kafka, Amazon SNS, Google Pub/Sub, EventBridge, NATS",
  image: "nats",
} satisfies KindDetails;
