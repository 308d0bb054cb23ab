import { prefer } from "#src/analysis/inference/find-missing-calls.ts";
import type { Settings } from "#src/core/design/document.ts";
import { definedFields, maxBy, onlyItem, sumBy } from "#src/core/util/collections.ts";
import { indexBy, matchRow, type PatternTable } from "../../import/collections.ts";
import { privateAccess, publicAccess } from "../../import/evidence.ts";
import { emptySettings, type Link } from "../workloads/workload.ts";
import { collect, fieldsAt, nodeAt, type OptionalNode, textAt } from "../workloads/yaml-node.ts";
import type { ClusterDns } from "./cluster-dns.ts";
import { hasLabels } from "./cluster-dns.ts";
import { isInternal, type Manifests } from "./manifests.ts";
import type { Destination, Route, Rule } from "./read-routes.ts";
import type { Deployed } from "./read-workloads.ts";
import { markUnread, takeCount } from "./unread-limits.ts";

export interface Routing {
  readonly linksOf: (rules: readonly Rule[]) => Link[];
  /** Returns the backends of a host for a caller in the cluster, or undefined if no mesh rule applies. */
  readonly resolveInMesh: (host: string, namespace: string) => readonly Link[] | undefined;
}

export function createRouting(routes: readonly Route[], manifests: Manifests, dns: ClusterDns): Routing {
  const serviceOf = (host: string, namespace: string): string =>
    `${host.split(".")[0]} ${dns.resolve(host, namespace)[0]?.namespace ?? host}`;
  const policies = indexBy(manifests.ofKind("IstioDestinationRule"), ({ node, namespace }) => [
    serviceOf(textAt(node, "spec", "host") ?? "", namespace),
  ]);
  const meshRoutes = indexBy(routes, ({ hosts = [], resource }) =>
    hosts.map((host) => serviceOf(host, resource.namespace)),
  );

  /** A Service divides its requests evenly among its pods. */
  function expand({ host, namespace, subset: name, weight, at }: Destination, settings: Settings): Link[] {
    const policy = nodeAt(policies.get(serviceOf(host, namespace))?.[0]?.node, "spec");
    const subsets = collect(policy, "subsets");
    const subset = subsets.find((item) => textAt(item, "name") === name);
    const labels = fieldsAt(subset, "labels");
    const selected = dns.resolve(host, namespace);
    manifests.budget.spend(subsets.length + selected.length * (5 + labels.length), 0, at);

    // If its DestinationRule isn't in the files, a subset is usually named after a version.
    const targets =
      name && !subset
        ? prefer(selected, (item) => hasLabels(item, [["version", { text: name, at }]]))
        : selected.filter((item) => hasLabels(item, labels));
    const podsOf = ({ sizes }: Deployed): number => sizes.instances ?? 1;
    const pods = sumBy(targets, podsOf);
    const service = manifests.find("Service", targets[0]?.namespace ?? "", host.split(".")[0]);
    const pool = nodeAt(subset, "trafficPolicy", "connectionPool") ?? nodeAt(policy, "trafficPolicy", "connectionPool");
    return targets.map((item) => ({
      evidence: "routes",
      at,
      target: item,
      targetGroup: name === undefined ? host : `${host}-${name}`,
      weight: (weight * podsOf(item)) / pods,
      settings: { ...settings, ...(pool && readPool(pool, service?.node)) },
    }));
  }

  // One controller can serve several classes, so route numbers are unique across calls.
  let routeCount = 0;
  function linksOf(rules: readonly Rule[]): Link[] {
    const links = rules.flatMap((rule) => {
      const route = String(routeCount++);
      const total = sumBy(rule.destinations, ({ weight }) => weight) || 1;
      const backends = rule.destinations.flatMap((item) =>
        expand({ ...item, weight: item.weight / total }, rule.settings ?? {}),
      );
      const reached = sumBy(backends, ({ weight = 0 }) => weight);
      if (reached > 0 && reached < 0.999)
        markUnread(rule.node, "A backend isn't in these files, so the others get its traffic");
      return backends.map((link) => ({ ...link, route, rule }));
    });
    // Rules with the same target become one connection.
    for (const same of indexBy(links, ({ target }) => [target]).values()) {
      const used = same.filter(({ weight }) => weight !== 0);
      const chosen = maxBy(used, ({ settings }) => Number(settings?.["timeoutMs"] ?? Number.MAX_VALUE))?.settings ?? {};
      for (const link of same) {
        if (Object.entries(link.settings ?? {}).some(([key, value]) => chosen[key] !== value) && link.weight !== 0)
          markUnread(
            link.rule.node,
            "Rules for one backend differ in timeouts or retries, so the one with the longest timeout applies",
          );
        link.settings = chosen;
      }
    }
    return links;
  }

  const resolved = new Map<string, readonly Link[]>();
  function resolveInMesh(host: string, namespace: string): readonly Link[] | undefined {
    const service = serviceOf(host, namespace);
    const [matching, policy] = [meshRoutes.get(service), policies.get(service)?.[0]];
    const direct = policy && [
      { node: policy.node, destinations: [{ host, namespace, weight: 1, at: policy.node.at }] },
    ];
    const backends = resolved.getOrInsertComputed(service, () => {
      const links = linksOf(matching?.flatMap(({ rules }) => rules) ?? direct ?? []);
      return [...indexBy(links, ({ target }) => [target]).values()].flatMap((same) =>
        same.slice(0, 1).map((link) => ({ ...link, route: service, weight: sumBy(same, ({ weight = 0 }) => weight) })),
      );
    });
    return backends.length > 0 ? backends : undefined;
  }

  return { linksOf, resolveInMesh };
}

/** A connection carries one request at a time, except with HTTP/2. Despite its name, http2MaxRequests limits both. */
function readPool(pool: OptionalNode, service: OptionalNode): Settings {
  const protocols = [
    ...collect(service, "spec.ports.name spec.ports.appProtocol"),
    ...collect(pool, "http.h2UpgradePolicy"),
  ];
  const isMultiplexed = protocols.some(({ text = "" }) => /^(?:grpc|http2|UPGRADE)|h2c/.test(text));
  const connections = isMultiplexed ? undefined : takeCount(pool, "tcp", "maxConnections");
  const requests = takeCount(pool, "http", "http2MaxRequests");
  if (requests && !(connections && connections <= requests)) return { connectionPool: requests, pendingLimit: 0 };
  if (!connections) return {};
  return definedFields({
    connectionPool: connections,
    pendingLimit: takeCount(pool, "http", "http1MaxPendingRequests") || undefined,
  });
}

const productsByClass: PatternTable = [
  [/nginx|webapprouting/, "NGINX"],
  [/traefik/, "Traefik"],
  [/haproxy|openshift/, "HAProxy"],
  [/kong/, "Kong"],
  [/^alb$/, "ALB"],
  [/^g[ck]e/, "Google Cloud Load Balancing"],
  [/istio|contour|envoy|^eg$/, "Envoy"],
];
/** Istio turns off Envoy's route timeout. */
const istioDefaults = { longestAnswerMs: null };
/** Kubernetes removes a pod that fails its probe, although NGINX runs no checks. */
const nginxDefaults = { healthCheck: "not-stated" };
const controllerImages =
  /ingress-nginx\/controller|nginx-ingress|(?:^|\/)traefik(?::|$)|haproxy-?(?:tech\/kubernetes-)?ingress/;

/** Adds the routes to the ingress controller if it's in the files. Otherwise, returns a new component for each gateway. */
export function addRoutes(deployed: readonly Deployed[], routes: readonly Route[], { linksOf }: Routing): Deployed[] {
  const controller = onlyItem(deployed.filter(({ image = "" }) => controllerImages.test(image)));
  const names = new Set(deployed.map(({ name }) => name));
  const attached = routes.flatMap((route) => route.gateways.map((gateway) => ({ ...route, ...gateway })));
  const groups = indexBy(attached, ({ gatewayName, className = "" }) => [
    gatewayName === undefined ? `ingress/${className}` : `gateway/${gatewayName}`,
  ]);
  return [...groups].flatMap(([key, group]): Deployed | [] => {
    const links = linksOf(group.flatMap(({ rules }) => rules));
    const [first] = group;
    if (first === undefined || links.length === 0) return [];
    const { resource, gatewayName, className } = first;
    const kindName = resource.kind.replace("Istio", "");
    const isPrivate = group.every((item) => isInternal(item.resource, `${item.className} ${item.gatewayName}`));
    const access = isPrivate ? privateAccess : publicAccess(`${kindName} ${resource.name} accepts outside traffic`);
    if (controller !== undefined && gatewayName === undefined) {
      if (!isPrivate) controller.access = access;
      for (const link of links) controller.links.push(link);
      return [];
    }
    const shared = groups.size > 1 && className !== undefined ? `${className} ingress` : "ingress";
    const preferred = gatewayName ?? (group.length === 1 ? resource.name : shared);
    const name = names.has(preferred) ? `${preferred} ${gatewayName === undefined ? "ingress" : "gateway"}` : preferred;
    names.add(name);
    const product = matchRow(productsByClass, className);
    return {
      resource,
      ...emptySettings(),
      key: `(${key})`,
      name,
      at: resource.node.at,
      kind: product === "Kong" ? "api-gateway" : "load-balancer",
      access,
      links,
      ...definedFields({
        product,
        settings: className === "istio" ? istioDefaults : product === "NGINX" ? nginxDefaults : undefined,
      }),
    };
  });
}
