import { formatNameList } from "#src/core/component-api/rules/rule-helpers.ts";
import type { Settings } from "#src/core/design/document.ts";
import { appendTo, definedFields, unique } from "#src/core/util/collections.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import type { ImportedComponent, ImportedConnection, ImportedGraph } from "#src/io/import/imported-graph.ts";
import { addReferenceLinks, type Link, Links, selectLinks } from "./find-links.ts";
import { callPath } from "./find-references.ts";
import { addFirewallLinks } from "./firewall-rules.ts";
import { type Component, type FoldedResources, foldResources, isPermission } from "./fold-resources.ts";
import { LimitReader } from "./limit-reader.ts";
import { nameResources } from "./name-components.ts";
import { readRoutes } from "./read-routes.ts";
import { countGoogleZones, readSizes } from "./read-sizes.ts";
import { readVendorUnits } from "./read-vendor-units.ts";
import { type Attribute, type References, type Resource, textOf, valuesOf, withoutIndexes } from "./resource.ts";
import { tiers } from "./resource-types.ts";
import { listUnreadLimits } from "./unread-limits.ts";

type NameOf = (component: Component) => string;

const databaseKinds: ReadonlySet<string> = new Set(["relational-database", "document-store", "cache"]);
/** Types that are on no request's path unless something connects to them. */
const skippedIfUnconnected: ReadonlyMap<string, string> = new Map([
  ["dns", "No DNS record points to a component"],
  ["secrets-store", "No component refers to it"],
]);

export function buildGraph(references: References): ImportedGraph {
  const resources = [...references.keys()];
  const folded = foldResources(resources, references);
  const found = new Links();
  addReferenceLinks(folded, found);
  const exposed = addFirewallLinks(folded, found);
  const links = selectLinks(found.all, folded);
  const [incoming, outgoing] = [new Map<Component, Link[]>(), new Map<Component, Link[]>()];
  for (const link of links.filter(({ role }) => role !== "administration")) {
    appendTo(incoming, link.target, link);
    appendTo(outgoing, link.source, link);
  }
  const names = nameResources(folded.components.map(({ resource }) => resource));
  const nameOf: NameOf = ({ resource }) => names.get(resource) ?? resource.address;

  const groups = new Map<string, ImportedComponent>();
  const [used, routeSettings] = [new Set<Attribute>(), new Map<Link | undefined, Settings>()];
  const components = folded.components.map((component): readonly [ImportedComponent, LimitReader] => {
    const { resource, type } = component;
    const callers = incoming.get(component) ?? [];
    const read = new LimitReader(sizingResources(component, folded), used);
    const { zones: statedZones = countGoogleZones(read), ...stated } = readSizes(component, read);
    const location = locateComponent(component, folded, (statedZones ?? 0) > 1);
    const parent = addGroups(location, groups);
    const hasMachines = component.tier >= tiers.compute && (stated.instances ?? stated.readReplicas) !== undefined;
    const zones = statedZones ?? (hasMachines ? location.zoneCount : undefined);
    const sizes = { ...stated, ...(location.zone === undefined && definedFields({ zones })) };
    const routes = component.tier < tiers.compute ? (outgoing.get(component) ?? []) : [];
    if (routes.length > 0)
      for (const [index, each] of readRoutes(routes, read, folded).entries()) routeSettings.set(routes[index], each);
    const kind = kindOf(component, callers);
    const skipped =
      callers.length > 0 || outgoing.has(component)
        ? undefined
        : (skipReason(component) ?? describeTooling(component, folded));
    const entryPoint =
      skipped === undefined && callers.length === 0 ? describeEntry(component, exposed.has(component)) : undefined;
    const engine = /postgres|mysql|mariadb|redis|valkey|memcached|sqlserver|oracle/i.exec(
      textOf([resource], "engine", "database_version") ?? "",
    );
    const product =
      textOf([resource], "load_balancer_type") === "network"
        ? "NLB"
        : textOf([resource], "fifo_queue") === "true"
          ? "SQS FIFO"
          : type.product;
    const settings = {
      ...readVendorUnits(resource.type, kind, read, callers.length),
      ...(callsInOrder(outgoing.get(component) ?? []) && { passesTo: "in-order" }),
    };
    const imported = {
      key: resource.address,
      name: nameOf(component),
      kind,
      hints: [product, engine?.[0] ?? ""].filter((hint) => hint !== ""),
      caption: sizes.instanceClass ?? resource.type,
      sizes,
      ...(Object.keys(settings).length > 0 && { settings }),
      ...definedFields({ parent, skipped, guess: resource.guess }),
      ...(entryPoint !== undefined && { entryPoint: `${nameOf(component)} ${entryPoint}` }),
      ...(resource.at && { at: resource.at }),
    };
    return [imported, read];
  });
  const sized = new Set(components.flatMap(([, read]) => read.resources));
  const unread = resources.filter(
    (resource) => !resource.type.startsWith("data.") && folded.ownersOf(resource).length === 0 && !sized.has(resource),
  );
  const unreadTypes = unique(unread.map(({ type }) => type)).filter(
    (type) => !plumbingType.test(type) && /^\w{1,80}$/.test(type),
  );
  const message = `Skipped ${formatQuantity(unreadTypes.length, "resource type")} with no matching component type: ${formatNameList(unreadTypes)}.`;
  return {
    // Components share resources, so an attribute is unread only after all of them have been read.
    components: [
      ...groups.values(),
      ...components.map(([each, read]) => ({ ...each, unread: listUnreadLimits(read) })),
    ],
    connections: [
      ...links.map((link) => toConnection(link, nameOf, routeSettings.get(link))),
      ...guessConnections(folded.components, incoming, outgoing, nameOf),
      ...guessOrigin(folded.components, outgoing, nameOf),
    ],
    warnings: [
      ...(found.isTruncated
        ? [{ message: "The resources have too many references, so some connections are missing." }]
        : []),
      ...(unreadTypes.length === 0 ? [] : [{ message }]),
    ],
  };
}

/** Resources that architecture diagrams rarely show, so leaving them out needs no warning. */
const plumbingType =
  /^(?:random|null|local|tls|time|terraform|template|archive)_|iam|role|polic|acl|rule|route|subnet|vpc|network|firewall|security|secgroup|_ip$|eip|address|dhcp|group|log|alarm|monitor|insights|kms|key|cert|acm|ssm|ecr|registry|association|attachment|mapping|permission|subscription|notification|target|config|s3_|object|api_?gateway|ecs_cluster|project|origin_access|identity|probe|health|backend|attach/;

/** Resources that only configure the one that they're attached to. */
const configurationType =
  /^(?!data\.).*(?:scal|concurrency|usage_plan$|parameter_group|configuration|cosmosdb|source_mapping|subscription|redrive|health_check|elasticpool|cognitive_deployment)/;

function sizingResources({ resources }: Component, { neighborsOf, ownersOf }: FoldedResources): readonly Resource[] {
  const found = new Set(resources.filter((resource) => !isPermission(resource)));
  for (const resource of found)
    for (const other of neighborsOf(resource))
      if (configurationType.test(other.type) && ownersOf(other).length === 0) found.add(other);
      else if (resource.type.endsWith("scaling_policy") && other.type.endsWith("_alarm")) found.add(other);
  return [...found];
}

/** Some types depend on how the resource is used. */
function kindOf({ resource, type }: Component, callers: readonly Link[]): string {
  if (type.kind === "queue" && callers.some(({ role }) => role === "dead letters")) return "dead-letter-queue";
  if (type.kind === "relational-database" && callers.some(({ role }) => role === "replication")) return "read-replica";
  if (textOf([resource], "protocol_type") === "WEBSOCKET") return "websocket-gateway";
  return textOf([resource], "schedule_expression") === undefined ? type.kind : "task-scheduler";
}

/** A gateway calls its authorizer before its backend, instead of splitting the requests between them. */
function callsInOrder(links: readonly Link[]): boolean {
  return links.length === 2 && links.some(({ target }) => isAuthorizer(target));
}

function isAuthorizer({ resource, type }: Component): boolean {
  return type.kind === "serverless-function" && /authori[sz]er/i.test(resource.address);
}

function skipReason({ resource, type }: Component): string | undefined {
  if (textOf([resource], "default_url_redirect.https_redirect") === "true") return "Only redirects to HTTPS";
  if (textOf([resource], "hash_key") === "LockID") return "Only locks Terraform state";
  return skippedIfUnconnected.get(type.kind);
}

const toolingPath = /^(?:s3_bucket|source_archive|build_config|artifact|alarm_actions)|(?:^|_)(?:logs?|logging)[._]/;

/** Returns a reason if a bucket or topic only supports deployment or monitoring. */
function describeTooling(
  { resource, type }: Component,
  { neighborsOf, references }: FoldedResources,
): string | undefined {
  if (type.kind !== "object-storage" && type.kind !== "pub-sub") return undefined;
  if (/(?:tf|terraform)[-_]?state/.test(`${resource.name} ${textOf([resource], "bucket", "name")}`))
    return "Only stores Terraform state";
  const uses = neighborsOf(resource).flatMap((other) => references.get(other) ?? []);
  const isTooling = uses.some(({ target, path }) => target === resource && toolingPath.test(path ?? ""));
  return isTooling ? "Only used for code, logs, or alarms" : undefined;
}

function sets({ attributes, unresolved = [] }: Resource, path: string): boolean {
  return [...attributes, ...unresolved].some((each) => each.path === path);
}

/** Completes a sentence that starts with the component's name, if traffic from outside arrives there. */
function describeEntry({ resource, resources, tier }: Component, isExposed: boolean): string | undefined {
  const isInternal =
    textOf([resource], "internal") === "true" ||
    (resource.type === "azurerm_lb" && sets(resource, "frontend_ip_configuration.subnet_id")) ||
    textOf(resources, "load_balancing_scheme")?.startsWith("INTERNAL") === true;
  if (tier < tiers.compute) return isInternal ? undefined : "takes traffic from the internet";
  if (tier !== tiers.compute) return undefined;
  if (isExposed) return "allows web traffic from any address";
  const hasUrl = resources.some(({ type }) =>
    /function_url|_web_app$|_app_service$|apprunner|cloud_run_(?:v2_)?service$|beanstalk|app_engine/.test(type),
  );
  return hasUrl || textOf([resource], "ingress.external_enabled", "trigger_http") === "true"
    ? "has a public URL"
    : undefined;
}

/** Adds the component's network and zone to `groups`, and returns the key of the inner one. */
function addGroups({ network, zone }: Location, groups: Map<string, ImportedComponent>): string | undefined {
  if (network !== undefined && !groups.has(network.address)) {
    const name = nameResources([network]).get(network) ?? network.name;
    const group = { key: network.address, name, kind: "network", isGroup: true };
    groups.set(network.address, { ...group, ...(network.at && { at: network.at }) });
  }
  if (zone === undefined) return network?.address;
  const key = `${network?.address ?? ""} zone ${zone}`;
  const name = /^\d+$/.test(zone) ? `Zone ${zone}` : zone;
  groups.set(key, { key, name, kind: "availability-zone", isGroup: true, ...(network && { parent: network.address }) });
  return key;
}

function toConnection(
  { source, target, evidence, via, role }: Link,
  nameOf: NameOf,
  settings: Settings = {},
): ImportedConnection {
  const isGuess = evidence === "permissions" || (evidence === "dependencies" && source.tier === tiers.compute);
  const reason =
    evidence === "permissions"
      ? `${nameOf(source)} has permission to use ${nameOf(target)}`
      : "The dependency only sets the creation order";
  const isEvent = evidence === "event sources" && source.type.kind.match(/storage|store/) !== null;
  return {
    ...endsOf(source, target),
    evidence,
    ...(Object.keys(settings).length > 0 && { settings }),
    ...(isGuess && { guess: reason }),
    ...(role === "administration" && { skipped: "Only SSH or remote desktop is allowed" }),
    ...(role === "replication" && { settings: { mode: "replication" } }),
    ...(role === "dead letters" && { settings: { condition: "fallback" } }),
    ...(isEvent && role === undefined && { settings: { mode: "asynchronous", condition: "write" } }),
    ...(via.at && { at: via.at }),
  };
}

function endsOf({ resource: source }: Component, { resource: target }: Component) {
  return { key: `${source.address} -> ${target.address}`, source: source.address, target: target.address };
}

/** With only one application, a database or a balancer that nothing links to can only be for that application. */
function guessConnections(
  components: readonly Component[],
  incoming: ReadonlyMap<Component, readonly Link[]>,
  outgoing: ReadonlyMap<Component, readonly Link[]>,
  nameOf: NameOf,
): readonly ImportedConnection[] {
  const [application, another] = components.filter(({ tier }) => tier === tiers.compute);
  if (application === undefined || another !== undefined) return [];
  const guess = `${nameOf(application)} is the only application in the file`;
  return components.flatMap((component) => {
    if (databaseKinds.has(component.type.kind) && !incoming.has(component))
      return { ...endsOf(application, component), guess };
    const isIdle = component.tier === tiers.balancer && !outgoing.has(component) && !incoming.has(application);
    return isIdle && skipReason(component) === undefined ? { ...endsOf(component, application), guess } : [];
  });
}

/** A CDN module usually lists its origins in a dynamic block, which a plan omits. */
function guessOrigin(
  components: readonly Component[],
  outgoing: ReadonlyMap<Component, readonly Link[]>,
  nameOf: NameOf,
): readonly ImportedConnection[] {
  const [origin, another] = components.filter(
    ({ tier, type }) => tier === tiers.balancer || tier === tiers.gateway || type.kind === "object-storage",
  );
  if (origin === undefined || another !== undefined) return [];
  const guess = `${nameOf(origin)} is the only possible origin in the file`;
  return components.flatMap((cdn) =>
    cdn.type.kind === "cdn" && !outgoing.has(cdn) ? { ...endsOf(cdn, origin), guess } : [],
  );
}

export interface Location {
  readonly network: Resource | undefined;
  /** Set only if all instances are in one zone. */
  readonly zone: string | undefined;
  readonly zoneCount: number | undefined;
}

const networkType = /^(?:aws_(?:default_)?vpc|google_compute_network|azurerm_virtual_network)$/;
/** Resources that lead from a component to its network. */
const networkLinkType = /_(?:subnet|subnetwork|subnet_group|security_group|compute_router)$/;
const zonePaths = [
  "availability_zone",
  "availability_zones",
  "zone",
  "zones",
  "location_id",
  "preferred_cache_cluster_azs",
  "default_node_pool.zones",
];

/** Returns the network and the zone that a component runs in. */
function locateComponent({ resources }: Component, { references }: FoldedResources, isReplicated: boolean): Location {
  const own = resources.filter((resource) => !isPermission(resource));
  const reached = new Set(own);
  const networks = new Set<Resource>();
  for (const resource of reached)
    for (const { target, path } of references.get(resource) ?? []) {
      // A firewall rule can name a peer's network, and a variable can name any subnet.
      if (path !== null && (callPath.test(path) || /^(?:in|e)gress|network_rules|ip_restriction/.test(path))) continue;
      if (networkType.test(target.type)) networks.add(target);
      else if (networkLinkType.test(target.type)) reached.add(target);
    }
  // A network module refers to its own network through a local value, which a plan omits.
  const [{ modulePrefix = "", type = "" } = {}] = resources;
  if (networks.size === 0 && /_(?:nat|internet)_gateway$/.test(type))
    for (const other of references.keys())
      if (networkType.test(other.type) && other.modulePrefix === modulePrefix) networks.add(other);
  const zonesOf = (list: readonly Resource[]): ReadonlySet<string> =>
    new Set(list.flatMap((resource) => zonePaths.flatMap((path) => valuesOf(resource, path))));
  const explicit = zonesOf(own);
  const subnets = [...reached].filter((each) => each.type.endsWith("_subnet"));
  const isKnown = subnets.every((subnet) => zonesOf([subnet]).size > 0);
  const zones = [...(explicit.size > 0 ? explicit : isKnown ? zonesOf(subnets) : [])];
  const [zone = ""] = zones;
  // Source code usually looks up the zones' names, and creates one subnet in each with `count`.
  const isOnePerZone = subnets.length > 1 && new Set(subnets.map(({ address }) => withoutIndexes(address))).size === 1;
  return {
    zoneCount: zones.length || (isOnePerZone && type.startsWith("aws") ? subnets.length : undefined),
    network: networks.size === 1 ? [...networks][0] : undefined,
    zone: zones.length === 1 && !isReplicated && /^[\w-]{1,40}$/.test(zone) ? zone : undefined,
  };
}
