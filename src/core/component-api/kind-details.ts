/** Facts about a component type for features that load on demand. Its definition loads at startup. */
export interface KindDetails {
  /** IDs of the guide pages that its reference page links to, besides those that list the type in `kinds`. */
  readonly guidePages?: readonly string[];
  /** The settings that users change first, if they aren't the first in the schema. */
  readonly mainSettings?: readonly string[];
  /** Comma-separated products that a what-if question offers to swap in, most common first. */
  readonly alternatives?: string;
  /** The Docker Hub image for a Compose export. Omit it if the type runs the user's own code. */
  readonly image?: string;
  /** For a type that solves one specific problem, an interviewer's objection if the question doesn't have that problem. */
  readonly unneededReason?: string;
}

/** The usual `alternatives` to a general-purpose database. */
export const commonDatabases =
  "DynamoDB, PostgreSQL, MySQL, Amazon Aurora, Amazon RDS, Cloud SQL, CockroachDB, Google Cloud Spanner, MongoDB, Cosmos DB, Firestore, Cassandra, ScyllaDB, Bigtable";
