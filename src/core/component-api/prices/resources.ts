import type { PricedResource } from "#src/core/design/prices.ts";

export type ResourceGroup = "Machines" | "Databases and caches" | "Storage" | "Messages" | "Network" | "Requests";

export interface ResourceClass {
  readonly title: string;
  /** The unit that the price applies to. Requests are counted in millions, and a GB is 10⁹ bytes. */
  readonly unit: string;
  readonly group: ResourceGroup;
}

/** Providers bill a month as 730 hours (8,760 hours / 12). */
export const hoursPerMonth = 730;
export const secondsPerMonth = hoursPerMonth * 3600;

export const resources: Readonly<Record<PricedResource, ResourceClass>> = {
  "machine-cpu": { title: "Virtual CPUs", unit: "vCPU-hour", group: "Machines" },
  "machine-memory": { title: "Machine memory", unit: "GB-hour", group: "Machines" },
  "function-time": { title: "Serverless compute time", unit: "GB-second", group: "Machines" },
  "function-request": { title: "Serverless invocations", unit: "million calls", group: "Machines" },
  "database-cpu": {
    title: "Managed databases",
    unit: "vCPU-hour with 4 GB of memory",
    group: "Databases and caches",
  },
  "database-storage": { title: "Database storage", unit: "GB-month", group: "Databases and caches" },
  "cache-memory": { title: "Managed caches", unit: "GB-hour", group: "Databases and caches" },
  "block-storage": { title: "Block storage", unit: "GB-month", group: "Storage" },
  "file-storage": { title: "File storage", unit: "GB-month", group: "Storage" },
  "object-storage": { title: "Object storage", unit: "GB-month", group: "Storage" },
  "object-read": { title: "Object reads", unit: "million reads", group: "Storage" },
  "object-write": { title: "Object writes", unit: "million writes", group: "Storage" },
  "infrequent-objects": { title: "Infrequent access storage", unit: "GB-month", group: "Storage" },
  "infrequent-retrieval": { title: "Infrequent access retrieval", unit: "GB", group: "Storage" },
  "archive-objects": { title: "Archive storage", unit: "GB-month", group: "Storage" },
  "archive-retrieval": { title: "Archive retrieval", unit: "GB", group: "Storage" },
  "deep-archive-objects": { title: "Deep archive storage", unit: "GB-month", group: "Storage" },
  "deep-archive-retrieval": { title: "Deep archive retrieval", unit: "GB", group: "Storage" },
  "table-read": { title: "Managed table reads", unit: "million reads", group: "Databases and caches" },
  "table-write": { title: "Managed table writes", unit: "million writes", group: "Databases and caches" },
  "table-storage": { title: "Managed table storage", unit: "GB-month", group: "Databases and caches" },
  "warehouse-scan": { title: "Data scanned by queries", unit: "TB", group: "Databases and caches" },
  "queue-request": { title: "Managed queues", unit: "million requests", group: "Messages" },
  "topic-message": { title: "Managed topics", unit: "million messages", group: "Messages" },
  "stream-unit": { title: "Managed streams", unit: "stream-hour at 1,000 messages/s", group: "Messages" },
  "stream-message": { title: "Managed stream ingestion", unit: "million messages", group: "Messages" },
  "load-balancer": { title: "Managed load balancers", unit: "hour", group: "Network" },
  "load-balancer-data": { title: "Load balancer data", unit: "GB", group: "Network" },
  "nat-gateway": { title: "NAT gateways", unit: "hour", group: "Network" },
  "nat-data": { title: "NAT gateway data", unit: "GB", group: "Network" },
  "internet-traffic": { title: "Internet egress", unit: "GB", group: "Network" },
  "delivery-traffic": { title: "CDN traffic", unit: "GB", group: "Network" },
  "delivery-request": { title: "CDN requests", unit: "million requests", group: "Network" },
  "zone-traffic": { title: "Cross-zone traffic", unit: "GB", group: "Network" },
  "region-traffic": { title: "Cross-region traffic", unit: "GB", group: "Network" },
  "api-request": { title: "Managed API gateways", unit: "million requests", group: "Requests" },
  "dns-zone": { title: "DNS zones", unit: "month", group: "Requests" },
  "dns-query": { title: "DNS queries", unit: "million queries", group: "Requests" },
  firewall: { title: "Managed firewalls", unit: "month", group: "Requests" },
  "firewall-request": { title: "Firewall requests", unit: "million requests", group: "Requests" },
  "secret-request": { title: "Secrets store requests", unit: "million requests", group: "Requests" },
  "log-data": { title: "Log ingestion", unit: "GB", group: "Requests" },
  "metric-sample": { title: "Metric ingestion", unit: "million samples", group: "Requests" },
  "external-call": { title: "Third-party calls", unit: "million calls", group: "Requests" },
};

/** Formats a resource title for use mid-sentence: "virtual CPUs", "DNS zones". */
export function resourceInSentence(resource: PricedResource): string {
  return resources[resource].title.replace(/^[A-Z](?![A-Z])/, (first) => first.toLowerCase());
}
