import { expect, test } from "vitest";
import { kindDirectory } from "#library/catalog.ts";

test.each([
  ["relational-database", "postgres", "PostgreSQL", "mysql", "SQL database", "db", "relational_database"],
  ["cache", "redis", "Redis", "Cache", "memcached"],
  ["stream", "kafka", "Apache Kafka"],
  ["service", "Service", "API", "backend", "microservice", "server"],
  ["load-balancer", "lb", "Load balancer", "LoadBalancer", "loadBalancer", "load_balancer"],
  ["object-storage", "s3", "Amazon S3", "bucket"],
  ["key-value-store", "DynamoDB"],
  ["client", "browser", "user", "frontend"],
  ["web-server", "Web Server"],
])("findByAlias resolves common names for %s", (kind, ...aliases) => {
  expect(aliases.map((word) => [word, kindDirectory.findByAlias(word)])).toEqual(aliases.map((word) => [word, [kind]]));
});

test.each([
  ["an ambiguous name", "nginx", ["reverse-proxy", "web-server", "load-balancer"]],
  ["a partial name", "relational", ["relational-database"]],
  ["a typo", "load-balncer", ["load-balancer"]],
  ["a typo in an alias", "Postgers", ["relational-database"]],
  ["a name without spaces", "webserver", ["web-server"]],
  ["an unrelated word", "zzzz", []],
  ["an Object.prototype key", "constructor", []],
])("suggests candidates for %s without resolving it to one component type", (_label, word, kinds) => {
  expect(kindDirectory.suggest(word)).toEqual(kinds);
  expect(kindDirectory.findByAlias(word)).not.toHaveLength(1);
});
