import { expect, test } from "vitest";
import { findAddresses } from "./find-addresses.ts";

const hostsOf = (name: string, value: string) => findAddresses(name, value).map(({ host }) => host);

test.each([
  ["DB", "postgres://app:p@ss/word@db:5432/shop", ["db"]],
  ["DB", "jdbc:postgresql://db/shop?user=web", ["db"]],
  ["DB", "app:secret@tcp(db:3306)/shop", ["db"]],
  ["DB", "mongodb://a:27017,b:27017/shop", ["a", "b"]],
  ["DB", "Server=tcp:sql,1433;User Id=web;Password=web:1", ["sql"]],
  ["DB", "host=db user=web dbname=web", ["db"]],
  ["KAFKA", "PLAINTEXT://k1:9092,PLAINTEXT://k2:9092", ["k1", "k2"]],
  ["ES_HOSTS", '["http://es1:9200", "http://es2:9200"]', ["es1", "es2"]],
  ["DB_HOST", "Orders-DB", ["orders-db"]],
  ["ENDPOINTS_CART", "cart", ["cart"]],
  ["TARGET", "dns:///cart:50051", ["cart"]],
  ["JAVA_OPTS", "-Xmx1g -Dredis.host=cache", ["cache"]],
  ["", "serve --db-host db --cache=redis:6379 --name web", ["db", "redis"]],
  ["", "reverse_proxy web", ["web"]],
  ["", "server app1 web:8080 check", ["app1", "web"]],
])("finds the hosts in %s=%s", (name, value, hosts) => {
  expect(hostsOf(name, value)).toEqual(hosts);
});

test.each([
  ["POSTGRES_DB", "web"],
  ["POSTGRES_USER", "web"],
  ["DB_PASSWORD", "web:8080"],
  ["CORS_ORIGINS", "http://web:3000"],
  ["KAFKA_ADVERTISED_LISTENERS", "PLAINTEXT://kafka:9092"],
  ["NO_PROXY", "web,db"],
  ["DATABASE_URL", "sqlite:///db/app.sqlite"],
  ["DATABASE_URL", "postgres://web:secret@/shop"],
])("finds no host in %s=%s", (name, value) => {
  expect(hostsOf(name, value)).toEqual([]);
});
