import { expect, test } from "vitest";
import { resolveKind } from "./resolve-kind.ts";

test.each([
  ["data", "registry.example:5000/bitnami/postgresql:16@sha256:0a1b", "relational-database", "PostgreSQL"],
  ["sql1", "mcr.microsoft.com/mssql/server:2022-latest", "relational-database", "SQL Server"],
  ["broker", "confluentinc/cp-kafka:7", "stream", "Kafka"],
  ["db-replica", "postgres:16", "read-replica", "PostgreSQL"],
  ["queue", "redis:7", "queue", "Redis"],
  ["lb", "nginx:1.27", "load-balancer", "NGINX"],
  ["worker", "python:3.13", "worker", "Python"],
  ["orders", "node:22", "service", "Node.js"],
  ["ledger", "Java, Spring Boot, MySQL", "service", "Java"],
  ["stats", "oliver006/redis-exporter:v1", "monitoring", undefined],
  ["tool", "library/mongo-express:1", "service", undefined],
  ["mailer", "acme/kafka-consumer:2", "worker", undefined],
  ["shop-ecs-web-prod-service", "acme/shop:1", "service", undefined],
  ["user", "acme/shop:1", "service", undefined],
  ["payment provider", "acme/shop:1", "service", undefined],
  ["frontend", "acme/shop:1", "web-server", undefined],
])("a deployed %s with the hint %s is a %s", (name, hint, kind, product) => {
  const resolved = resolveKind({ key: name, name, hints: [hint], fallbackKind: "service" });
  expect([resolved.kind, resolved.product]).toEqual([kind, product]);
});

test("a declared type wins and still gets its product", () => {
  expect(resolveKind({ key: "a", name: "cache", kind: "worker", hints: ["python:3"] })).toEqual({
    kind: "worker",
    product: "Python",
    isGuessed: false,
  });
});

test("a shape overrides only a name that suggests a client", () => {
  const kindOf = (name: string) => resolveKind({ key: name, name, fallbackKind: "relational-database" }).kind;
  expect(["Users", "Orders", "Redis"].map(kindOf)).toEqual(["relational-database", "relational-database", "cache"]);
});

test("leaves a type that only the name gives to inference", () => {
  expect(resolveKind({ key: "a", name: "Ratings" })).toEqual({ kind: "undecided", isGuessed: true });
});

test.each([
  ["Key DB", "relational-database"],
  ["KeyDB", "cache"],
  ["MESSAGE PROCESSOR", "worker"],
])("the name %s is a %s", (name, kind) => expect(resolveKind({ key: name, name }).kind).toBe(kind));

test.each([
  ["Jobs", "Amazon SQS", "queue"],
  ["Jobs", "Go, RabbitMQ", "worker"],
  ["Order consumer", "Kafka", "worker"],
  ["Billing service", "PostgreSQL", "service"],
])("%s with the technology %s is a %s", (name, technology, kind) => {
  expect(resolveKind({ key: name, name, clues: { technology, fallbackKind: "service" } }).kind).toBe(kind);
});

test("a group is always a container", () => {
  const kindOf = (name: string) => resolveKind({ key: name, name, isGroup: true, kind: "cache" }).kind;
  expect(["VPC", "Redis"].map(kindOf)).toEqual(["network", "boundary"]);
});
