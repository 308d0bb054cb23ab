import type { KindDetails } from "#src/core/component-api/kind-details.ts";

export default {
  mainSettings: ["hitRatio", "invalidatedPerWrite"],
  image: "redis",
} satisfies KindDetails;
