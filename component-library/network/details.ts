import type { KindDetails } from "#src/core/component-api/kind-details.ts";

export default {
  guidePages: ["private-network"],
} satisfies KindDetails;
