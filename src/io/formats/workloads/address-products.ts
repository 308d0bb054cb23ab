import { matchRow, type PatternTable } from "../../import/collections.ts";
import type { Address } from "./workload.ts";

/** The patterns match a URL's scheme or a default port. */
const productsByProtocol: PatternTable = [
  [/^postg|^(?:pg|pghost|5432)$/, "PostgreSQL"],
  [/^mysql|^3306$/, "MySQL"],
  [/^mariadb/, "MariaDB"],
  [/^(?:sqlserver|mssql|1433$)/, "SQL Server"],
  [/^mongo|^27017$/, "MongoDB"],
  [/^(?:rediss?|6379)$/, "Redis"],
  [/^(?:amqps?|rabbit|rabbitmq|5672)$/, "RabbitMQ"],
  [/^(?:kafka|9092)$/, "Kafka"],
  [/^(?:nats|4222)$/, "NATS"],
  [/^sqs$/, "Amazon SQS"],
  [/^9042$/, "Cassandra"],
  [/^9200$/, "Elasticsearch"],
  [/^11211$/, "Memcached"],
];
const productsByDomain: PatternTable = [
  [/\.rds\.amazonaws\.com$/, "Amazon RDS"],
  [/\.cache\.amazonaws\.com$/, "ElastiCache"],
  [/^sqs\..*\.amazonaws\.com$/, "Amazon SQS"],
  [/\.database\.windows\.net$/, "Azure SQL"],
  [/\.postgres\.database\.azure\.com$|\.neon\.tech$/, "PostgreSQL"],
  [/\.servicebus\.windows\.net$/, "Azure Service Bus"],
  [/\.mongodb\.net$/, "MongoDB Atlas"],
];

export const productOfProtocol = (schemeOrPort?: string | number): string | undefined =>
  matchRow(productsByProtocol, String(schemeOrPort));

/** Returns the data store or broker that an address outside the deployment belongs to. */
export function productOfAddress({ host, port, scheme }: Address): string | undefined {
  return matchRow(productsByDomain, host) ?? productOfProtocol(scheme) ?? productOfProtocol(port);
}
