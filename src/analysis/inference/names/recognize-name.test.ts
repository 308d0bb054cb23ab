import * as fc from "fast-check";
import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { nameEntries } from "#src/core/component-api/names/name-table.ts";
import { findKindByName, recognizeName, suggestKnownName } from "./recognize-name.ts";

const namesByKind: Readonly<Record<string, string>> = {
  client: "user; web; mobile app; east users; API clients; Redis client; client 2; stores; 用户; Benutzer; клиенты",
  service: `api; search api; rails app; OrderService; app nodes; api replicas; api us-east-1; email service; sign in service;
    Booking Service (Java + MySQL); Ticket API (uses Redis); Checkout (Java + MySQL); User\nService; vllm; segment service;
    订单服务; 注文サービス; 주문 서비스; servicio de usuarios; serviço de pedidos; Bestelldienst; сервис заказов`,
  worker: `warehouse loader; cache invalidator; snowflake loader; binlog tailer; kafka consumer; consumer group; debezium;
    s3 sink connector; Mail Worker - SQS; etl job; Cache\nInvalidator`,
  "serverless-function": "lambda; lambda authorizer; lambda resizer; Order service (Lambda)",
  "stream-processor": "flink job; kafka streams app",
  "relational-database": `db; booking db; mysql cluster; mysql master; db-users; userdb; orders primary; ledger; audit log;
    Users (Postgres); Postgres (2 replicas); Orders\nPostgreSQL; MySQL数据库; base de datos de usuarios; base de données`,
  "read-replica": "mysql replicas; rds standby; replica a; jobs replica; standby db; Orders DB (replica)",
  shard: "mongo shard 1; shard b",
  "document-store": "mongo; NoSQL DB",
  "key-value-store": "tokyo dynamodb; dynamodb table; Orders DB (DynamoDB); Orders: DynamoDB; metadata store",
  "wide-column-store": "cassandra db",
  "object-storage": "s3 data lake; audit archive; raw bucket; s3 origin; s3 replica",
  cache: `seat cache; redis cluster; redis sessions; redis01; cache replica; redis replica; redis shard 2; cache servers;
    cache for orders; Cache (DynamoDB); 缓存; キャッシュ; кэш`,
  queue: "payment queue; redis queue; celery queue; file d'attente",
  "pub-sub": "redis pubsub; billing topic; order events",
  stream: "kafka topic; kafka brokers; Queue (Kafka)",
  "log-pipeline": "logs; log",
  "load-balancer": "lb; elastic load balancer; nginx lb; Load Balancer - NGINX; lb standby",
  "api-gateway": "gateway; nginx ingress; 网关",
  "reverse-proxy": "envoy proxy",
  "authentication-service": "auth; okta sso",
  "payment-provider": "payment gateway; stripe api; stripe refunds; square",
  "external-api": "shipping provider; slack api; gpt-4o-mini; claude 3.5 sonnet",
  region: "us-east-1",
  "availability-zone": "zone a",
};

const cases = Object.entries(namesByKind).flatMap(([kind, names]) => names.split(/;\s+/).map((name) => [name, kind]));

test.each(cases)("recognizes %j as %s", (name = "", kind) => expect(recognizeName(name).kind).toBe(kind));

const jobsByProduct: Readonly<Record<string, string>> = {
  S3: "static website; frontend; web hosting; event log; access logs",
  MinIO: "media server; file server",
  CloudFront: "web app; image cache",
  Flink: "SQL",
  Athena: "SQL",
  SQS: "job store; email jobs",
  Postgres: "search index; vector store",
  Redis: "driver locations; counters",
  Lambda: "auth; webhook handler; S3 uploader",
};

test.each(Object.entries(jobsByProduct))(
  "keeps the type of %s if the other words describe its job",
  (product, jobs) => {
    for (const job of jobs.split("; "))
      expect(recognizeName(`${product} ${job}`).kind, job).toBe(recognizeName(product).kind);
  },
);

test("gives a user of any data product the type that it has without the product", () => {
  const products = nameEntries.filter(
    ({ nameClass, scope, kind }) =>
      nameClass === "product" && scope === "last-word" && /store|broker|cache/.test(catalog.get(kind)?.role ?? ""),
  );
  expect(products.length).toBeGreaterThan(100);
  for (const user of ["consumer", "uploader", "client", "cleanup job", "upload service", "private endpoint"]) {
    const misread = products.filter(
      ({ spelling }) => recognizeName(`${spelling} ${user}`).kind !== recognizeName(user).kind,
    );
    expect(misread, user).toEqual([]);
  }
});

test.each([
  ["Airflow DB", "relational-database"],
  ["Flink state store", "key-value-store"],
  ["Lambda DLQ", "dead-letter-queue"],
  ["Postgres backup bucket", "object-storage"],
  ["Postgres WAL", "stream"],
  ["ALB logs", "log-pipeline"],
  ["Go API gateway", "api-gateway"],
])("recognizes %j as %s, because the product can't do that job", (name, kind) =>
  expect(recognizeName(name).kind).toBe(kind),
);

test.each([
  ["Amazon Simple Queue Service", "SQS"],
  ["Amazon Simple Notification Service", "SNS"],
  ["Amazon Simple Storage Service", "S3"],
  ["Amazon Simple Email Service", "SES"],
  ["Amazon Relational Database Service", "RDS"],
  ["Amazon Elastic Block Store", "EBS"],
  ["Amazon Elastic Compute Cloud", "EC2"],
])("gives %j the type of %s, and keeps the name", (name, short) =>
  expect(recognizeName(name)).toEqual({ name, kind: recognizeName(short).kind }),
);

test.each([
  ...["", "search", "payment", "fraud check", "checkout", "user profile", "customer support", "notifications"],
  ...["orders", "video segment", "redis inspector", "slack bot", "user group", "constructor", "缓存预热"],
  ...["Checkout (uses Redis)", "Checkout (Kubernetes)", "Checkout (us-east-1)"],
])("infers no type for %j", (name) => expect(recognizeName(name).kind).toBeNull());

test("recognizes every name in the table as its own type", () => {
  const misread = nameEntries
    .filter(({ scope }) => scope !== "preset-only")
    .flatMap(({ forms, kind }) => forms.filter((form) => recognizeName(form).kind !== kind));
  // These two words map to one type as a whole name and to another as a last word.
  expect(misread).toEqual(["log", "provider"]);
});

test("recognizes every type's title as that type", () => {
  for (const { id, title } of catalog.values()) expect(findKindByName(title.toLowerCase()), title).toBe(id);
});

test("returns a known type or null for any text", async () => {
  const word = fc.oneof(
    fc.constantFrom(...nameEntries.map(({ spelling }) => spelling)),
    fc.string(),
    fc.constant("用户😀ß"),
  );
  const name = fc.array(fc.tuple(word, fc.constantFrom(" ", " (", "\n", " - ", " for ", "")), { maxLength: 40 });
  const property = fc.property(name, (segments) => {
    const { kind } = recognizeName(segments.flat().join(""));
    expect(kind === null || catalog.has(kind)).toBe(true);
  });
  await fc.assert(property, { seed: 1, numRuns: 100 });
});

test.each([
  ["seat cache", "Seat cache"],
  ["redis sessions", "Redis sessions"],
  ["search api", "Search API"],
  ["booking db", "Booking DB"],
  ["websocket gateway", "WebSocket gateway"],
  ["pg", "PostgreSQL"],
  ["Pg", "PostgreSQL"],
  ["Postgres", "Postgres"],
  ["lb", "Load balancer"],
  ["elastic", "Elasticsearch"],
  ["ses", "Amazon SES"],
  ["workers", "Workers"],
  ["order-service", "order-service"],
  ["us-east-1", "us-east-1"],
  ["db 2", "DB 2"],
  ["etcd", "etcd"],
  ["iphone", "iPhone"],
  ["mysql cluster", "MySQL cluster"],
  ["video segment", "Video segment"],
])("formats the name %s as %s", (typed, name) => expect(recognizeName(typed).name).toBe(name));

test.each([
  ["eu-west", "region"],
  ["redis cluster", "boundary"],
  ["api", null],
  ["vpc", "network"],
])("recognizes the group name %s as %s", (name, kind) => expect(recognizeName(name, true).kind).toBe(kind));

test("suggests a name for a typo, but not for an ordinary word", () => {
  expect(["postgers", "kafak", "legacy"].map(suggestKnownName)).toEqual(["PostgreSQL", "Kafka", null]);
});
