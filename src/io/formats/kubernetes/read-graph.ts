import { prefer } from "#src/analysis/inference/find-missing-calls.ts";
import { hasTier } from "#src/analysis/inference/tiers.ts";
import { appendTo, keyBy, lookUpAll, unique } from "#src/core/util/collections.ts";
import type { GraphReader, ReadInput } from "#src/io/import/graph-reader.ts";
import type { ImportedComponent, ImportedGraph, UnreadLimit } from "#src/io/import/imported-graph.ts";
import { indexBy } from "../../import/collections.ts";
import { isPublic, noAccess, privateAccess, publicAccess } from "../../import/evidence.ts";
import { firstLineOf } from "../../import/graph-reader.ts";
import { catchReadError, ReadError } from "../../import/read-error.ts";
import { readEnvironment } from "../kustomize/read-environment.ts";
import { buildGraph } from "../workloads/build-graph.ts";
import { classifyWorkload } from "../workloads/classify-workload.ts";
import { findAddresses } from "../workloads/find-addresses.ts";
import { type AddressResolver, addGroup, emptySettings, type Workload } from "../workloads/workload.ts";
import { collect, nodeAt, textAt } from "../workloads/yaml-node.ts";
import { addRoutes, createRouting } from "./add-routes.ts";
import { type ClusterDns, createClusterDns } from "./cluster-dns.ts";
import { isInternal, type Manifests, type Resource, readManifests } from "./manifests.ts";
import { type Route, readRoutes } from "./read-routes.ts";
import { type Deployed, readWorkloads } from "./read-workloads.ts";
import { findUnreadLimits, markUnread } from "./unread-limits.ts";

export const readGraph: GraphReader = (input) => catchReadError(() => readCluster(input));

function readCluster(input: ReadInput): ImportedGraph {
  const { nodes, budget, warnings, ...environment } = readEnvironment(input);
  const [cause] = warnings;
  const manifests = readManifests(nodes, budget, warnings);
  const deployed = readWorkloads(manifests);
  if (deployed.length === 0) {
    if (cause?.at) throw new ReadError(cause.message, cause.at);
    const at = manifests.all[0]?.node.at ?? firstLineOf(input.files[0]);
    throw new ReadError("The manifests have no workload, such as a Deployment or a StatefulSet.", at);
  }
  const dns = createClusterDns(deployed, manifests);
  for (const workload of deployed) addLinks(workload, dns);
  const exposed = markExposed(deployed, manifests, dns);
  const declared = readRoutes(manifests);
  const routes = declared.some(({ gateways }) => gateways.length > 0)
    ? declared
    : [...declared, ...routeServices(exposed, dns)];
  const routing = createRouting(routes, manifests, dns);
  const gateways = addRoutes(deployed, routes, routing);
  const groups = groupByNamespace(deployed);
  const workloads = [...gateways, ...deployed];
  const resolve: AddressResolver = ({ host }, { namespace = "" }) =>
    routing.resolveInMesh(host, namespace) ?? dns.resolve(host, namespace);
  const { components, connections } = buildGraph([...workloads, ...addCloudSql(deployed)], resolve, budget);
  const namespace = groups.length === 0 && deployed[0]?.namespace;
  return {
    ...(namespace && namespace !== "default" && !input.files[0].isFromFolder && { title: namespace }),
    components: [...groups, ...withUnreadLimits(components, workloads, routes, manifests, dns)],
    connections,
    ...environment,
    warnings,
    missingInputs: deployed.flatMap(({ name, lacksVariables }) => (lacksVariables ? `the variables of ${name}` : [])),
  };
}

const policyKinds =
  /Autoscaler$|^Scaled|^(?:Service|ResourceQuota|LimitRange|PodDisruptionBudget|IstioDestinationRule|IstioEnvoyFilter|Middleware|ServersTransport|TraefikService|BackendConfig|ServiceProfile|KafkaTopic|KafkaNodePool)$|(?:Traffic|Backend|RateLimit|HealthCheck)Policy$/;

/** Lists a resource's unread limits under the component that it applies to, or else under the first one. */
function withUnreadLimits(
  components: readonly ImportedComponent[],
  deployed: readonly Deployed[],
  routes: readonly Route[],
  manifests: Manifests,
  dns: ClusterDns,
): readonly ImportedComponent[] {
  const owners = indexBy(deployed, ({ resource }) => [resource]);
  const routeOf = keyBy(routes, (route) => route.resource);

  const first = components.find(({ isGroup, skipped, supportRole }) => !isGroup && !skipped && !supportRole);
  const unread = new Map<string | undefined, UnreadLimit[]>();
  for (const resource of manifests.all) {
    const { kind, name, namespace, node } = resource;
    const [own, route] = [owners.get(resource), routeOf.get(resource)];
    if (own === undefined && route === undefined && !policyKinds.test(kind)) continue;
    const target =
      collect(node, "spec.scaleTargetRef.name spec.targetRef.name spec.host")[0]?.text ??
      textAt(node, "metadata", "labels", "strimzi.io/cluster") ??
      route?.rules[0]?.destinations[0]?.host ??
      name;
    const [owner] =
      own ??
      (kind === "PodDisruptionBudget"
        ? dns.select(resource)
        : prefer(dns.resolve(target, namespace), (workload) => workload.name === target));
    if (owner === undefined && nodeAt(node, "spec", "scaleTargetRef"))
      markUnread(node, "Its target isn't in these files");
    const prefix = own && !route ? "" : `${kind.replace("Istio", "")} ${owner ? "" : `${name} `}`;
    for (const limit of findUnreadLimits(resource, prefix)) appendTo(unread, owner?.key ?? first?.key, limit);
  }
  return components.map((component) => {
    return { ...component, unread: [...(component.unread ?? []), ...(unread.get(component.key) ?? [])] };
  });
}

/** Adds the connections that aren't addresses in a running container's settings. */
function addLinks({ resource: { node, namespace }, template, links }: Deployed, dns: ClusterDns): void {
  // An operator puts the address of its database in a Secret that's named after it.
  const references = template
    ? collect(template, "spec.containers.env.valueFrom.secretKeyRef.name spec.containers.envFrom.secretRef.name")
    : collect(node, "spec.cluster.name spec.elasticsearchRef.name spec.bootstrapServers spec.db.host");
  for (const { text = "", at } of references) {
    const target = dns.findOwner(text.replace(/[.:].*/, ""), namespace);
    if (target) links.push({ target, evidence: "references", at });
  }
  for (const container of collect(template, "spec.initContainers")) {
    const command = collect(container, "command args")
      .map(({ text }) => text)
      .join(" ");
    // Tools such as nc and nslookup take the host as an argument of its own.
    for (const { host } of findAddresses("", command.replace(/\b(?:nslookup|nc(?: -\w+(?: \d+)?){0,4}) /g, "--host ")))
      for (const target of dns.resolve(host, namespace))
        links.push({ evidenceKind: "shape", target, evidence: "init containers", at: container.at });
  }
}

/** If an exposed Service selects several applications, it takes a load balancer to split their traffic by pods. */
function routeServices(exposed: readonly Resource[], dns: ClusterDns): readonly Route[] {
  const selected = unique(exposed.flatMap((service) => dns.select(service)));
  const serving = new Set(
    selected.filter((workload) => hasTier(classifyWorkload(workload), "router", "frontend", "app")),
  );
  const services = exposed.filter((service) => dns.select(service).every((item) => serving.has(item)));
  return (services.some((service) => dns.select(service).length > 1) ? services : []).map((resource) => {
    const { name: host, namespace, node } = resource;
    const destinations = [{ host, namespace, weight: 1, at: node.at }];
    return { resource, gateways: [{ gatewayName: `${host} load balancer` }], rules: [{ node, destinations }] };
  });
}

/** Returns the Services that accept outside traffic. */
function markExposed(deployed: readonly Deployed[], manifests: Manifests, dns: ClusterDns): readonly Resource[] {
  const services = manifests.ofKind("Service");
  const typeOf = ({ node }: Resource) => textAt(node, "spec", "type");
  const exposed = lookUpAll(Map.groupBy(services, typeOf), ["NodePort", "LoadBalancer"]);
  const selected = new Set(services.flatMap((service) => dns.select(service)));
  for (const workload of deployed) {
    const { resource, template, ports } = workload;
    const visibility = textAt(resource.node, "metadata", "labels", "networking.knative.dev/visibility");
    const isClosed = template && !visibility && !selected.has(workload) && ports.length === 0;
    // Without any Service, the files leave out the networking.
    if (selected.size > 0 || !isClosed) workload.access = isClosed ? noAccess : privateAccess;
    if (resource.kind === "KnativeService" && visibility !== "cluster-local")
      workload.access = publicAccess(`${resource.name} is a public Knative service`, true);
  }
  for (const service of exposed) {
    const access = publicAccess(
      `Service ${service.name} has the type ${typeOf(service)}`,
      typeOf(service) === "NodePort",
    );
    for (const workload of dns.select(service))
      workload.access = isInternal(service) && !isPublic(workload) ? { ...access, from: "private" } : access;
  }
  return exposed;
}

/** Namespaces become groups if they divide the workloads. */
function groupByNamespace(deployed: readonly Deployed[]): ImportedComponent[] {
  const namespaces = indexBy(deployed, ({ namespace }) => [namespace]);
  if (namespaces.size < 2) return [];
  return [...namespaces].map(([name, members]) => addGroup({ key: `namespaces/${name}/`, name }, members));
}

/** A pod reaches Cloud SQL through a sidecar on localhost, so no address names it. */
function addCloudSql(deployed: readonly Deployed[]): Workload[] {
  let database: Workload | undefined;
  for (const { template, links } of deployed) {
    const images = collect(template, "spec.containers.image spec.initContainers.image");
    const proxy = images.find(({ text = "" }) => /cloud-sql-proxy|cloudsql-docker/.test(text));
    if (proxy === undefined) continue;
    database ??= {
      ...emptySettings(),
      key: "(cloud-sql)",
      name: "Cloud SQL",
      product: "Cloud SQL",
      at: proxy.at,
    };
    links.push({ target: database, evidence: "sidecars", at: proxy.at });
  }
  return database === undefined ? [] : [database];
}
