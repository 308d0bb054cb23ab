import type { PatternTable } from "../../import/collections.ts";
import { matchRow } from "../../import/collections.ts";
import { findIconId } from "../../logos/find-icon-id.ts";
import { everydayTitles } from "../../logos/icon-vocabulary.ts";
import { findGlyph } from "./glyphs.ts";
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

/** Stencils whose names would find another icon or none, by library and name. */
const iconsByStencil: ReadonlyMap<string, string> = new Map([
  ["aws:traditional server", "aws:Server"],
  ["aws:generic application", "aws:GenericApplication"],
  ["aws:generic database", "aws:Database"],
  ["aws:generic firewall", "aws:Firewall"],
  ["aws:instance2", "aws:AmazonEC2Instance"],
  ["aws:instance with cloudwatch", "aws:AmazonEC2Instance"],
  ["aws:spot instance", "aws:AmazonEC2SpotInstance"],
  ["aws:management console", "aws:AWSManagementConsole"],
  ["gcp:google cloud platform", "logos:google-cloud"],
]);

export const isLinkedImage = (style: CellStyle): boolean => /^(?:https?:)?\/\//i.test(style.get("image") ?? "");

/** Words of file names that are also a logo's title. */
const fileWords = /^(?:icons?|logos?|images?|img|png|svg|thumb|color|full|small|large|light|dark|original|plain|\d+)$/;

/** Returns the logo that the last two parts of a URL's path name. The host is usually only where the file is. */
function findLinkedLogo(url: string): string | undefined {
  const path = url
    .slice(0, 2000)
    .replace(/[?#].*/, "")
    .split("/")
    .slice(3);
  for (const part of path.slice(-2).reverse()) {
    const tokens =
      part
        .replace(/\.\w+$|%[\da-f]{2}/gi, " ")
        .toLowerCase()
        .match(/[a-z\d]+/g) ?? [];
    const words = tokens.filter((word) => word.length > 1 && !fileWords.test(word));
    const distinct = words.filter((word) => !everydayTitles.has(word));
    const id = findIconId(words.join(" ")) ?? findIconId(distinct.join(" "), "tech");
    if (id !== null) return id;
  }
  return undefined;
}

/** Returns Plimsoll's icon for a stencil, or for an image that's named after a product. */
export function findStencilIcon(style: CellStyle): string | undefined {
  // AWS's two kinds of subnet have one stencil, in green or in blue.
  if (style.get("grIcon")?.endsWith(".group_security_group"))
    return /^#(?:248814|7aa116)$/i.test(style.get("strokeColor") ?? "") ? "aws:Publicsubnet" : "aws:Privatesubnet";
  const library = style.get("image") ?? style.get("shape") ?? "";
  if (isLinkedImage(style)) return findLinkedLogo(library);
  const words = findIconWords(style);
  const set = (["aws", "azure", "gcp"] as const).find((each) => each === matchRow(iconSets, library));
  const id = stencilNameOf(style);
  const listed = iconsByStencil.get(`${set}:${id}`);
  if (listed !== undefined || words === undefined) return listed;
  const name = sourceOf(style)
    .replace(/\.(?:svg|png)$/, "")
    .replace(/^.*[./]/, "");
  // Only these libraries have the same general symbols as Plimsoll's sets. Elsewhere, a product would pass for one.
  const isSameSet = set === "aws" || library.includes("/azure2/");
  if (!isSameSet && findGlyph(id, "whole") !== undefined) return undefined;
  if (words === "server" || words === "device") return undefined;
  return (set && findIconId(name, set)) ?? findIconId(words, set) ?? undefined;
}

function sourceOf(style: CellStyle): string {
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
export function findIconWords(style: CellStyle): string | undefined {
  const shape = style.get("shape") ?? style.get("") ?? "";
  const image = style.get("image");
  const source = sourceOf(style);
  const id = stencilNameOf(style);
  // A cylinder on its side is a pipe.
  if (id === "cylinder" && turnsOf(style) % 2 === 1) return "queue";
  const prefix = matchRow(iconSets, image ?? shape);
  const words = wordsById.get(`${prefix}:${id}`) ?? wordsById.get(id);
  if (words !== undefined || /^(?:cloud|lock)$|arrow|edge(?: double)?$/.test(id)) return words;
  if (plainSets.test(source)) return id === "database" ? id : undefined;
  return source === shape && !shape.startsWith("mxgraph.") ? undefined : id.replace(/^\d+ /, "") || undefined;
}
