import { commonDatabases, type KindDetails } from "#src/core/component-api/kind-details.ts";

export default {
  guidePages: ["store"],
  mainSettings: [],
  alternatives: `${commonDatabases}, Redis, MemoryDB`,
  image: "redis",
} satisfies KindDetails;
