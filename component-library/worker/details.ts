import type { KindDetails } from "#src/core/component-api/kind-details.ts";

export default {
  mainSettings: ["latencyMs", "concurrency", "batchSize"],
} satisfies KindDetails;
