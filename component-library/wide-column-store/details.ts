import { commonDatabases, type KindDetails } from "#src/core/component-api/kind-details.ts";

export default {
  guidePages: ["store"],
  mainSettings: ["writeQuorum", "readQuorum"],
  alternatives: `DynamoDB, ScyllaDB, Cassandra, Amazon Keyspaces, ${commonDatabases}`,
  image: "cassandra",
} satisfies KindDetails;
