import type { Provider } from "#src/analysis/appearance/provider-style.ts";

type ServiceIcons = Readonly<Partial<Record<Provider, string>>>;

const relational: ServiceIcons = { aws: "AmazonRDS", azure: "sql-database", gcp: "cloud-sql" };
const queue: ServiceIcons = { aws: "AmazonSimpleQueueService", azure: "azure-service-bus", gcp: "pub-sub" };

/** Each provider's usual service for a component type. The user's own code can run on many, so it has none. */
// biome-ignore format: a table
const servicesByKind: Readonly<Record<string, ServiceIcons>> = {
  "api-gateway": { aws: "AmazonAPIGateway", azure: "api-management-services", gcp: "cloud-api-gateway" },
  "auto-scaling-group": { aws: "AmazonEC2", azure: "virtual-machine", gcp: "compute-engine" },
  "block-storage": { aws: "AmazonElasticBlockStore", azure: "disks", gcp: "persistent-disk" },
  cache: { aws: "AmazonElastiCache", azure: "cache-redis", gcp: "memorystore" },
  cdn: { aws: "AmazonCloudFront", azure: "front-door-and-cdn-profiles", gcp: "cloud-cdn" },
  "configuration-store": { aws: "AWSAppConfig", azure: "app-configuration" },
  "data-warehouse": { aws: "AmazonRedshift", azure: "azure-synapse-analytics", gcp: "big-query" },
  "dead-letter-queue": queue,
  dns: { aws: "AmazonRoute53", azure: "dns-zones", gcp: "cloud-dns" },
  "document-store": { aws: "AmazonDocumentDB", azure: "azure-cosmos-db", gcp: "firestore" },
  "file-storage": { aws: "AmazonEFS", azure: "storage-azure-files", gcp: "filestore" },
  firewall: { aws: "AWSWAF", azure: "web-application-firewall-policies-waf", gcp: "cloud-armor" },
  "graph-database": { aws: "AmazonNeptune", azure: "azure-cosmos-db" },
  "internet-gateway": { aws: "AmazonVPCInternetGateway" },
  "key-value-store": { aws: "AmazonDynamoDB", azure: "azure-cosmos-db", gcp: "firestore" },
  "load-balancer": { aws: "ElasticLoadBalancing", azure: "load-balancers", gcp: "cloud-load-balancing" },
  "log-pipeline": { aws: "AmazonCloudWatch", azure: "log-analytics-workspaces", gcp: "cloud-logging" },
  monitoring: { aws: "AmazonCloudWatch", azure: "monitor", gcp: "cloud-monitoring" },
  "nat-gateway": { aws: "AmazonVPCNATGateway", azure: "nat", gcp: "cloud-nat" },
  "object-storage": { aws: "AmazonSimpleStorageService", azure: "storage-accounts", gcp: "cloud-storage" },
  "pub-sub": { aws: "AmazonSimpleNotificationService", azure: "azure-service-bus", gcp: "pub-sub" },
  queue,
  "read-replica": relational,
  "relational-database": relational,
  "search-index": { aws: "AmazonOpenSearchService", azure: "cognitive-search" },
  "secrets-store": { aws: "AWSSecretsManager", azure: "key-vaults", gcp: "secret-manager" },
  "serverless-function": { aws: "AWSLambda", azure: "function-apps", gcp: "cloud-functions" },
  stream: { aws: "AmazonKinesisDataStreams", azure: "event-hubs", gcp: "pub-sub" },
  "stream-processor": { aws: "AmazonManagedServiceforApacheFlink", azure: "stream-analytics-jobs", gcp: "dataflow" },
  "task-scheduler": { aws: "AmazonEventBridge", gcp: "cloud-scheduler" },
  "time-series-database": { aws: "AmazonTimestream", azure: "azure-data-explorer-clusters" },
  "wide-column-store": { aws: "AmazonKeyspaces", azure: "managed-instance-apache-cassandra", gcp: "bigtable" },
};

export function serviceIconOf(kind: string, provider: Provider): string | undefined {
  const name = servicesByKind[kind]?.[provider];
  return name && `${provider}:${name}`;
}
