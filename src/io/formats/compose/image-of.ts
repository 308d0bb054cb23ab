import { catalog } from "#library/catalog.ts";
import { detailsOf } from "#library/details.ts";
import { productsOf } from "#src/analysis/appearance/products-of.ts";
import type { DesignNode } from "#src/core/design/document.ts";
import { matchRow, type PatternTable } from "../../import/collections.ts";

/** The products that each image runs, if they aren't the default for their component type. */
const imagesByProduct: PatternTable = [
  [/mysql/i, "mysql"],
  [/mariadb/i, "mariadb"],
  [/cockroach/i, "cockroachdb/cockroach"],
  [/mongo/i, "mongo"],
  [/couchdb/i, "couchdb"],
  [/dynamo/i, "amazon/dynamodb-local"],
  [/scylla/i, "scylladb/scylla"],
  [/memcached/i, "memcached"],
  [/valkey/i, "valkey/valkey"],
  [/redis/i, "redis"],
  [/kafka/i, "apache/kafka"],
  [/rabbit/i, "rabbitmq"],
  [/pulsar/i, "apachepulsar/pulsar"],
  [/^nats/i, "nats"],
  [/solr/i, "solr"],
  [/prometheus/i, "prom/prometheus"],
  [/nginx/i, "nginx"],
  [/haproxy/i, "haproxy"],
  [/traefik/i, "traefik"],
  [/caddy/i, "caddy"],
  [/consul/i, "hashicorp/consul"],
];

/**
 * Returns a Docker Hub image that can stand in for a component locally, or undefined if it runs the user's own code.
 *
 * @param primary the component that replicates to this one
 */
export function imageOf(node: DesignNode, primary?: DesignNode): string | undefined {
  if (node.kind === "read-replica" && primary !== undefined) return imageOf(primary);
  const kind = catalog.get(node.kind);
  const [product = ""] = kind === undefined ? [] : productsOf(node, kind);
  return matchRow(imagesByProduct, product) ?? detailsOf(node.kind).image;
}
