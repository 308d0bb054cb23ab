import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { nameEntries } from "#src/core/component-api/names/name-table.ts";
import { presetForName } from "./preset-for-name.ts";

test.each([
  ["sqs", "queue", "Amazon SQS"],
  ["Orders DB (DynamoDB)", "key-value-store", "DynamoDB, on demand"],
  ["stripe", "payment-provider", "Stripe"],
  ["redis pubsub", "pub-sub", "Redis publish and subscribe"],
  ["pubsub", "pub-sub", "Managed pub/sub"],
  ["mysql replicas", "read-replica", "MySQL replica, 8 vCPU"],
  ["managed kafka", "stream", "Managed stream"],
  ["azure queue", "queue", "Managed queue"],
  ["apim", "api-gateway", "Azure API Management, one unit"],
  ["azure service bus", "queue", "Azure Service Bus, one messaging unit"],
  ["service bus topic", "pub-sub", "Azure Service Bus topic"],
  ["lambda", "serverless-function", "AWS Lambda, Node.js or Python"],
  ["openai", "external-api", "Hosted LLM API"],
  ["openai embeddings", "external-api", "Hosted embeddings API"],
])("maps %s (type %s) to the preset %s", (name, kind, title) => {
  const preset = catalog.get(kind)?.presets.find((candidate) => candidate.title === title);
  const model = kind === "external-api" && { model: expect.not.stringContaining("Unknown") };
  expect(presetForName(name, kind)).toEqual({ ...preset?.settings, ...model });
});

test.each([
  ["rds mysql", "relational-database", "mysql", "rds"],
  ["aurora mysql", "relational-database", "mysql", "aurora"],
  ["cloud sql postgres", "relational-database", "postgresql", "cloud-sql"],
  ["Azure Database for MySQL", "relational-database", "mysql", "azure-database"],
  ["PostgreSQL on Azure", "relational-database", "postgresql", "azure-database"],
  ["Azure SQL", "relational-database", "sql-server", "azure-sql"],
  ["AlloyDB", "relational-database", "postgresql", "alloydb"],
  ["rds standby", "read-replica", undefined, "rds"],
  ["ElastiCache Memcached", "cache", "memcached", "elasticache"],
  ["redis on elasticache", "cache", "redis", "elasticache"],
  ["AWS OpenSearch", "search-index", "opensearch", "opensearch-service"],
  ["self-hosted kafka", "stream", "kafka", "self-hosted"],
  ["go api on fargate", "service", "go", "fargate"],
  ["managed mysql", "relational-database", "mysql", undefined],
  ["mongodb", "document-store", "mongodb", undefined],
])("maps %s (type %s) to %s on %s, with no standby or SLA", (name, kind, productId, hosting) => {
  const settings = presetForName(name, kind) ?? {};
  expect([settings["productId"], settings["hosting"]]).toEqual([productId, hosting]);
  expect([settings["standbys"], settings["promisedAvailability"]]).toEqual([undefined, undefined]);
});

test.each([
  ["orders db", "relational-database"],
  ["redis sync", "worker"],
  ["Ticket API (uses Redis)", "service"],
  ["go links service", "service"],
  ["sqs", "no-such-type"],
])("returns no preset for %s (type %s)", (name, kind) => expect(presetForName(name, kind)).toBeNull());

test.each([
  ["kong", "api-gateway"],
  ["nginx", "load-balancer"],
  ["haproxy", "load-balancer"],
  ["keycloak", "authentication-service"],
])("omits the instance count for %s, so that it's auto-sized", (name, kind) => {
  expect(presetForName(name, kind)).toHaveProperty("productId");
  expect(presetForName(name, kind)).not.toHaveProperty("instances");
});

test("every preset stays valid with an explicit instance count", () => {
  const invalid = nameEntries.flatMap(({ spelling, kind, preset }) => {
    const settings = preset === null ? null : presetForName(spelling, kind);
    if (settings === null) return [];
    return [3, 6, 10]
      .filter((instances) => catalog.get(kind)?.check({ ...settings, instances }).length !== 0)
      .map((instances) => `${spelling} x${instances}`);
  });
  expect(invalid).toEqual([]);
});
