import type { KindDetails } from "#src/core/component-api/kind-details.ts";

export default {
  image: "prom/prometheus",
} satisfies KindDetails;
