import { commonDatabases, type KindDetails } from "#src/core/component-api/kind-details.ts";

export default {
  guidePages: ["store"],
  alternatives: `PostgreSQL, Amazon DocumentDB, ${commonDatabases}`,
  image: "mongo",
} satisfies KindDetails;
