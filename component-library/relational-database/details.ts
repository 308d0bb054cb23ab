import { commonDatabases, type KindDetails } from "#src/core/component-api/kind-details.ts";

export default {
  guidePages: ["isolation", "indexes"],
  alternatives: commonDatabases,
  image: "postgres",
} satisfies KindDetails;
