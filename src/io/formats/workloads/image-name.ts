import { findEntries, splitWords } from "#src/core/component-api/names/name-table.ts";
import { matchRow, type PatternTable } from "../../import/collections.ts";

interface ImageName {
  /** The last path segment, such as "server" in "mcr.microsoft.com/mssql/server:2022". */
  readonly name: string;
  /** The name with its owner, such as "mssql/server". */
  readonly path: string;
  /** Set if the name table has another name for it. */
  readonly product: string | undefined;
  /** False if it's only named after a product, as "postgres-schema" is. */
  readonly isProduct: boolean;
}

export function parseImageName(image = ""): ImageName {
  const [tagged = "", owner = ""] = image.slice(0, 300).toLowerCase().split("/").reverse();
  const name = tagged.replace(/[:@].*/, "");
  const path = `${owner}/${name}`;
  const product = matchRow(imageProducts, path);
  const words = splitWords(name);
  const entries = [words, words.filter((word) => !packaging.test(word))].flatMap(findEntries);
  return {
    name,
    path,
    product,
    isProduct: product !== undefined || entries.some(({ nameClass }) => nameClass === "product"),
  };
}

/** Images whose names differ from their product's name in the name table. The patterns match `ImageName.path`. */
const imageProducts: PatternTable = [
  [/\/node$/, "Node.js"],
  [/\/(?:openjdk|eclipse-temurin|amazoncorretto|maven|gradle)$/, "Java"],
  [/^dotnet\//, "ASP.NET"],
  [/^mssql\/|\/(?:azure-sql-edge|mssql-server.*)$/, "SQL Server"],
  [/\/(?:pgvector|pgvecto-rs|spilo.*|pgautoupgrade|paradedb|postgres(?:ql)?-(?:\d+|repmgr|ha).*)$/, "PostgreSQL"],
  [/\/(?:redismod|redis-stack.*)$/, "Redis"],
  [/\/(?:cp-server|confluent-local|cp-enterprise-kafka)$/, "Kafka"],
  [/\/nats-streaming$/, "NATS"],
  [/^debezium\/(?:.*connect|server)$/, "Debezium"],
  [/^jaegertracing\//, "Jaeger"],
  [/\/(?:opentelemetry-collector.*|otel-lgtm)$/, "OpenTelemetry collector"],
  [/^temporalio\/(?:auto-setup|server|temporal)$/, "Temporal"],
  [/\/(?:azurite)$/, "Azure Blob Storage"],
  [/\/fake-gcs-server$/, "Google Cloud Storage"],
  [/\/(?:elasticmq.*)$/, "Amazon SQS"],
  [/\/(?:eventstore)$/, "EventStoreDB"],
  [/\/(?:oracle-(?:xe|free))$/, "Oracle Database"],
  [/\/(?:nginx-proxy.*|swag|nginx-unprivileged)$/, "NGINX"],
  [/^ingress-nginx\/controller|\/nginx-ingress.*$/, "ingress-nginx"],
  [/^(?:timberio|vectordotdev)\/vector$/, "Vector"],
  [/^oryd\//, "Ory"],
  [/^vllm\//, "vLLM"],
  [/^tensorflow\/serving$/, "TensorFlow Serving"],
];

const packaging =
  /^(?:\d+|server|oss|[ce]e|enterprise|community|alpine|cp|eclipse|percona|docker|local|cluster|ha|standalone|primary|master|replica|slave)$/;
