import type { KindDetails } from "#src/core/component-api/kind-details.ts";

export default {
  mainSettings: ["rateLimitPerSecond"],
  alternatives: "Amazon API Gateway, Kong, Apigee, Tyk",
  image: "kong",
} satisfies KindDetails;
