import type { PatternTable } from "../../import/collections.ts";
import { matchRow } from "../../import/collections.ts";
import { type CellStyle, turnsOf } from "./style-table.ts";

/**
 * Icon IDs that the name table doesn't know or would misread, by the words to look up instead. Every other ID is looked
 * up as it is. An ID can be limited to one icon set by a prefix.
 */
const idsByWords: Readonly<Record<string, string>> = {
  user: "actor, uml actor, person, users, authenticated user, illustration users, business person",
  device: `illustration desktop, illustration notification, illustration devices, desktop and mobile, workstation, pc, computer, monitor tower,
    netbook, thin client, factory, echo, house, physical entity, iot thing, thing, management console`,
  server: `traditional server, generic application, standard host, server rack, server tower, tower server, host,
    bare metal server, instance2, instance with cloudwatch, spot instance,
    cloud service, cloud services classic, worker role, web role, runtime services, application logic`,
  container: "ecs task, ecs service, container instances",
  database: `cylinder, datastore, data storage, direct data, generic database, db, db on instance, db instance,
    data repositories, enterprise data, data store, server storage, ios:data`,
  queue: "task queues, queue generic, storage queue, message channel, direct access storage",
  cache: "caches, azure cache, cache node, cache worker",
  "load balancer": "load balancing routing, load balancers, content switch",
  "network router": "router, route table, wireless router, atm router, cloud router",
  "API gateway": "api management, api management services, api gateway, endpoints, apigee api platform",
  "web server": "azure:web",
  "service registry": "service discovery configuration",
  "Active Directory": "directory service, cloud directory, directory server, ad connector, enterprise user directory",
  IAM: "identity and access management, identity access management, role, permissions, managed identities",
  KMS: "key management service, key management",
  CloudFront: "download distribution, streaming distribution",
  "Route 53": "hosted zone",
  S3: "aws:bucket, bucket with objects, simple storage service",
  SQS: "aws:queue, simple queue service",
  SNS: "aws:topic, email notification, http notification, simple notification service",
  SES: "simple email service",
  EBS: "elastic block store, aws:volume",
  EFS: "elastic file system, aws:file system",
  ECS: "elastic container service",
  EKS: "elastic kubernetes service",
  ECR: "elastic container registry, aws:registry",
  MSK: "managed streaming for kafka",
  "Amazon MQ": "aws:mq, mq broker",
  DynamoDB: "aws:table, aws:item, aws:items, global secondary index",
  EventBridge: "event event based, aws:event, custom event bus resource, default event bus resource",
  "EventBridge Scheduler": "event time based",
  "read replica": "rds db instance read replica, rds db instance standby multi az, rds slave",
  "Kinesis Data Analytics": "iot analytics",
  "AWS Shield": "shield",
  "Cosmos DB": "azure cosmos db, documentdb azure",
  "Azure Functions": "azure:functions, function apps",
  "Azure Storage": "storage accounts, storage accounts classic",
  "Blob Storage": "storage blob, blob block, blob page",
  "Table Storage": "storage table",
  "Azure SQL": "azure:sql database, azure:sql server, sql database sql azure",
  Redis: "cache redis, cache redis product",
  AKS: "kubernetes services",
  GKE: "container engine, kubernetes engine",
  "Cloud Storage": "gcp:bucket",
  "Pub/Sub": "gcp:pubsub",
  "push notification": "push notification service",
  "cron job": "scheduled tasks, k8s:cronjob",
  pod: "k8s:deploy, k8s:sts, k8s:ds, k8s:rs, k8s:api",
  "Kubernetes load balancer": "k8s:svc",
  ingress: "k8s:ing",
  "config store": "k8s:cm",
  "secrets store": "k8s:secret",
  "persistent volume": "k8s:pv, k8s:pvc, k8s:vol",
  "control plane": "k8s:master",
  group: "k8s:ns, resource groups, resource group, subscriptions, account, auto scaling group frame",
  VPC: "virtual private cloud",
  AWS: "aws cloud, aws cloud alt, aws:cloud",
  "Google Cloud": "google cloud platform",
  "data center": "on premise",
};

const wordsById: ReadonlyMap<string, string> = new Map(
  Object.entries(idsByWords).flatMap(([words, ids]) => ids.split(/,\s*/).map((id) => [id, words] as const)),
);

const iconSets: PatternTable = [
  [/^mxgraph\.aws/, "aws"],
  [/azure|mscae/, "azure"],
  [/gcp/, "gcp"],
  [/^mxgraph\.ios/, "ios"],
  [/kubernetes/, "k8s"],
];

/** Sets of geometric shapes, whose IDs say nothing about a component. */
const plainSets = /^mxgraph\.(?:basic|flowchart|arrows2?|mockup|infographic|bpmn|archimate3?)\./;

/** Returns the short name of a vendor's library, such as "aws". */
export function libraryOf(style: CellStyle): string | undefined {
  return matchRow(iconSets, style.get("image") ?? style.get("shape") ?? style.get("") ?? "");
}

/** Returns the value that selects a cell's stencil or image. */
export function sourceOf(style: CellStyle): string {
  const keys = ["resIcon", "grIcon", "prIcon", "image", "shape", ""];
  return keys.map((key) => style.get(key)).find((value) => value !== undefined) ?? "";
}

/** Returns the name of a stencil or of an image's file, in lowercase words. It's empty for an embedded image. */
export function stencilNameOf(style: CellStyle): string {
  const source = sourceOf(style);
  if (source.startsWith("data:") || source.length > 300) return "";
  return (source === style.get("image") ? source.replace(/\.\w+(?:\?.*)?$/, "") : source)
    .replace(/^.*[./]/, "")
    .replace(/^group_(auto_scaling_group)/, "$1_frame")
    .replace(/([a-z])(?=[A-Z][a-z]|DB)/g, "$1 ")
    .replace(/[_-]/g, " ")
    .toLowerCase()
    .replace(/^group |(?: (?:\d+x\d+|\d|icon|logo|tag|feature|alt\d?|blue|white|black))+$/g, "")
    .replace(/^(cylinder|person)\d\w?$/, "$1");
}

/** Returns the words for what a cell's style depicts, or undefined for a plain shape or an embedded image. */
export function findIconName(style: CellStyle): string | undefined {
  const shape = style.get("shape") ?? style.get("") ?? "";
  const source = sourceOf(style);
  const id = stencilNameOf(style);
  // A cylinder on its side is a pipe.
  if (id === "cylinder" && turnsOf(style) % 2 === 1) return "queue";
  const prefix = libraryOf(style);
  const words = wordsById.get(`${prefix}:${id}`) ?? wordsById.get(id);
  if (words !== undefined || /^(?:cloud|lock)$|arrow|edge(?: double)?$/.test(id)) return words;
  if (plainSets.test(source)) return id === "database" ? id : undefined;
  return source === shape && !shape.startsWith("mxgraph.") ? undefined : id.replace(/^\d+ /, "") || undefined;
}
