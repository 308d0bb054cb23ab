import type { KindDetails } from "#src/core/component-api/kind-details.ts";

export default {
  image: "hashicorp/vault",
} satisfies KindDetails;
