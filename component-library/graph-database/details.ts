import type { KindDetails } from "#src/core/component-api/kind-details.ts";

export default {
  guidePages: ["store"],
  alternatives: "Amazon Neptune, Neo4j, PostgreSQL",
  image: "neo4j",
  unneededReason: "the requirements have no graph queries",
} satisfies KindDetails;
