import type { Settings } from "#src/core/design/document.ts";
import { definedFields, nonEmpty, sumBy } from "#src/core/util/collections.ts";
import { indexBy } from "#src/io/import/collections.ts";
import type { SourceLocation } from "#src/io/import/imported-graph.ts";
import { parseDurationMs } from "../workloads/quantities.ts";
import { parseProxyMs } from "../workloads/read-proxy-backends.ts";
import {
  collect,
  countAt,
  fieldsAt,
  nodeAt,
  type OptionalNode,
  textAt,
  textsAt,
  type YamlNode,
} from "../workloads/yaml-node.ts";
import type { Manifests, Resource } from "./manifests.ts";
import { markRead, markUnread, take, takeCount } from "./unread-limits.ts";

export interface Destination {
  /** The host name of a Service, as seen from the namespace. */
  readonly host: string;
  readonly namespace: string;
  readonly subset?: string | undefined;
  readonly weight: number;
  readonly at: SourceLocation;
}

export interface Rule {
  readonly node: YamlNode;
  readonly destinations: readonly Destination[];
  /** Connection settings. */
  readonly settings?: Settings;
}

export interface Route {
  readonly resource: Resource;
  /** An ingress has only a class, which usually names the product. */
  readonly gateways: readonly { readonly gatewayName?: string; readonly className?: string | undefined }[];
  /** The hosts whose traffic the rules also direct inside a mesh. */
  readonly hosts?: readonly string[];
  readonly rules: readonly Rule[];
}

export function readRoutes(manifests: Manifests): readonly Route[] {
  const canaries = indexBy(manifests.ofKind("Ingress").filter(isCanary).flatMap(readPaths), ({ key }) => [key]);
  return manifests.all.flatMap((resource) => {
    const route = resource.kind === "Ingress" ? readIngress(resource, canaries) : readRoute(resource, manifests);
    if (route === undefined) return [];
    const uses = route.gateways.length + (route.hosts?.length ?? 0);
    manifests.budget.spend(
      uses * sumBy(route.rules, ({ destinations }) => 1 + destinations.length),
      0,
      resource.node.at,
    );
    return [{ resource, ...route }];
  });
}

function hostOf(reference: OptionalNode): string {
  const namespace = textAt(reference, "namespace");
  const name = collect(reference, "name service configurationName")[0]?.text;
  return textAt(reference, "destination", "host") ?? `${name}${namespace === undefined ? "" : `.${namespace}.svc`}`;
}

/** @param defaultWeight if it's 0, backends without a weight get traffic only if none has one */
function readDestinations(references: readonly YamlNode[], namespace: string, defaultWeight: number): Destination[] {
  const weights = references.map((item) => takeCount(item, "weight") ?? takeCount(item, "percent") ?? defaultWeight);
  const isEven = defaultWeight === 0 && !weights.some(Boolean);
  return references.map((item, index) => ({
    host: hostOf(item),
    namespace,
    subset: textAt(item, "destination", "subset"),
    weight: isEven ? 1 : (weights[index] ?? 0),
    at: item.at,
  }));
}

const maxRetries = 100;
const takeRetries = (node: OptionalNode, firstTry = 0): number | undefined => {
  const retries = (countAt(node) ?? -1) - firstTry;
  return take(() => (retries >= 0 && retries <= maxRetries ? retries : undefined), node);
};

/** @param paths those of the overall timeout, the timeout per attempt, the retries, and the backoff */
function readPolicy(rule: YamlNode, paths: string): Settings {
  const [total, perTry, count, backoff] = paths.split(" ").map((path) => collect(rule, path)[0]);
  const [totalMs, perTryMs, backoffMs] = [total, perTry, backoff].map((node) => take(parseDurationMs, node));
  const retries = takeRetries(count);
  if (totalMs && retries && totalMs < (retries + 1) * (perTryMs ?? totalMs))
    markUnread(total, "Plimsoll times each attempt, and has no deadline across retries");
  return definedFields({ timeoutMs: totalMs ? Math.min(totalMs, perTryMs ?? totalMs) : perTryMs, retries, backoffMs });
}

/** A rule for a header or a query parameter is an exception, such as for testers, if another rule covers its path. */
function withoutExceptions(rules: readonly Rule[], key: string): readonly Rule[] {
  const isNarrow = (match: OptionalNode) => (nodeAt(match, "headers") ?? nodeAt(match, "queryParams")) !== undefined;
  const matchesOf = ({ node }: Rule): readonly OptionalNode[] => nonEmpty(collect(node, key)) ?? [undefined];
  const pathOf = (match: OptionalNode) => textAt(match, "path", "value") ?? fieldsAt(match, "uri")[0]?.[1].text ?? "/";
  const covered = new Set(rules.flatMap(matchesOf).flatMap((match) => (isNarrow(match) ? [] : pathOf(match))));
  return rules.map((rule) => {
    if (!matchesOf(rule).every((match) => isNarrow(match) && covered.has(pathOf(match)))) return rule;
    markUnread(nodeAt(rule.node, key), "The percentage of matching requests is unknown, so the rule gets no traffic");
    return { ...rule, destinations: rule.destinations.map((destination) => ({ ...destination, weight: 0 })) };
  });
}

function readRoute({ kind, node, namespace }: Resource, manifests: Manifests): Omit<Route, "resource"> | undefined {
  const find = (type: string, reference: OptionalNode): OptionalNode =>
    manifests.find(type, textAt(reference, "namespace") ?? namespace, textAt(reference, "name") ?? reference?.text)
      ?.node;
  const toRule = (rule: YamlNode, path: string, defaultWeight: number, policy = ""): Rule => ({
    node: rule,
    destinations: readDestinations(collect(rule, path), namespace, defaultWeight),
    settings: readPolicy(rule, policy),
  });
  switch (kind) {
    case "IngressRoute":
    case "IngressRouteTCP": {
      const expand = (references: readonly YamlNode[], share: number, depth: number): Destination[] => {
        manifests.budget.spend(5 * references.length, 0, node.at);
        const destinations = readDestinations(references, namespace, 1);
        const total = sumBy(destinations, ({ weight }) => weight) || 1;
        return destinations.flatMap((destination, index) => {
          const weight = (share * destination.weight) / total;
          if (textAt(references[index], "kind") !== "TraefikService" || depth > 4) return [{ ...destination, weight }];
          const spec = nodeAt(find("TraefikService", references[index]), "spec");
          markRead(nodeAt(spec, "weighted"));
          return expand(collect(spec, "weighted.services mirroring"), weight, depth + 1);
        });
      };
      const rules = collect(node, "spec.routes").map((rule) => {
        const [retry] = collect(rule, "middlewares").flatMap((item) => collect(find("Middleware", item), "spec.retry"));
        const transport = find("ServersTransport", collect(rule, "services.serversTransport")[0]);
        const timeoutMs = take(parseDurationMs, transport, "spec", "forwardingTimeouts", "responseHeaderTimeout");
        const backoffMs = take(parseDurationMs, retry, "initialInterval");
        const settings = definedFields({ timeoutMs, retries: takeRetries(nodeAt(retry, "attempts"), 1), backoffMs });
        return { node: rule, destinations: expand(collect(rule, "services"), 1, 0), settings };
      });
      return { gateways: [{ className: "traefik" }], rules };
    }
    case "HTTPProxy": {
      const policy = "timeoutPolicy.response retryPolicy.perTryTimeout retryPolicy.count";
      const rules = collect(node, "spec.routes").map((rule) => toRule(rule, "services", 0, policy));
      return { gateways: [{ className: "contour" }], rules };
    }
    case "Route": {
      const timeout = annotationOf(node, "haproxy.router.openshift.io/timeout");
      const timeoutMs = take((text) => parseProxyMs(text, "timeout_server"), timeout);
      const rule = { ...toRule(node, "spec.to spec.alternateBackends", 100), node: timeout ?? node };
      return { gateways: [{ className: "openshift" }], rules: [{ ...rule, settings: definedFields({ timeoutMs }) }] };
    }
    case "KnativeRoute":
      for (const item of collect(node, "spec.traffic")) if (nodeAt(item, "configurationName")) markRead(item);
      return { gateways: [{ className: "knative" }], rules: [toRule(node, "spec.traffic", 0)] };
    case "TrafficSplit":
      return { gateways: [], hosts: textsAt(node, "spec", "service"), rules: [toRule(node, "spec.backends", 0)] };
    case "HTTPRoute":
    case "GRPCRoute":
    case "TCPRoute":
    case "TLSRoute":
    case "UDPRoute": {
      const parents = collect(node, "spec.parentRefs");
      const gateways = parents.flatMap((parent) => {
        const type = textAt(parent, "kind") ?? "Gateway";
        const reference = nodeAt(find(type, parent), "spec", "parentRef") ?? parent;
        const gatewayName = textAt(reference, "name");
        if (gatewayName === undefined || !/^(?:Gateway|X?ListenerSet)$/.test(type)) return [];
        const home = textAt(reference, "namespace") ?? textAt(parent, "namespace");
        const gateway = manifests.find("Gateway", home ?? namespace, gatewayName);
        return [{ gatewayName, className: textAt(gateway?.node, "spec", "gatewayClassName") }];
      });
      const policy = "timeouts.request timeouts.backendRequest retry.attempts retry.backoff";
      const rules = collect(node, "spec.rules").map((rule) => toRule(rule, "backendRefs", 1, policy));
      const hosts = parents.filter((parent) => textAt(parent, "kind") === "Service").map(hostOf);
      return { gateways, hosts, rules: withoutExceptions(rules, "matches") };
    }
    case "IstioVirtualService": {
      const names = textsAt(node, "spec", "gateways");
      const rules = collect(node, "spec.http spec.tcp spec.tls").map((rule) =>
        toRule(rule, "route", 0, "timeout retries.perTryTimeout retries.attempts retries.backoff"),
      );
      for (const delegate of collect(node, "spec.http.delegate"))
        markUnread(delegate, "Plimsoll doesn't follow delegates");
      return {
        gateways: names
          .filter((name) => name !== "mesh")
          .map((name) => ({ gatewayName: name.replace(/.*\//, ""), className: "istio" })),
        hosts: names.length === 0 || names.includes("mesh") ? textsAt(node, "spec", "hosts") : [],
        rules: withoutExceptions(rules, "match"),
      };
    }
    default:
      return undefined;
  }
}

const annotationOf = (node: YamlNode, key: string): OptionalNode => nodeAt(node, "metadata", "annotations", key);
const nginxOption = (node: YamlNode, key: string): OptionalNode =>
  annotationOf(node, `nginx.ingress.kubernetes.io/${key}`) ?? annotationOf(node, `nginx.org/${key}`);
const isCanary = ({ node }: Resource): boolean => nginxOption(node, "canary")?.text === "true";

/** `key` is the host and path. The weight is a canary's fraction of their requests. */
type IngressPath = Destination & { readonly key: string };

function readPaths({ node, namespace }: Resource): readonly IngressPath[] {
  const total = takeCount(nginxOption(node, "canary-weight-total")) || 100;
  const weight = Math.min(1, (takeCount(nginxOption(node, "canary-weight")) ?? 0) / total);
  const toPath = (backend: OptionalNode, key: string): IngressPath[] => {
    const [name] = collect(backend, "service.name serviceName");
    return name?.text === undefined ? [] : [{ key, host: name.text, namespace, weight, at: name.at }];
  };
  return [
    ...collect(node, "spec.rules").flatMap((rule) =>
      collect(rule, "http.paths").flatMap((path) =>
        toPath(nodeAt(path, "backend"), `${textAt(rule, "host")} ${textAt(path, "path") ?? "/"}`),
      ),
    ),
    ...toPath(collect(node, "spec.defaultBackend spec.backend")[0], ""),
  ];
}

/** A canary Ingress joins the main one with the same host and path, and inherits its annotations. */
function readIngress(
  resource: Resource,
  canaries: ReadonlyMap<string, readonly IngressPath[]>,
): Omit<Route, "resource"> {
  const { node } = resource;
  const className = textAt(node, "spec", "ingressClassName") ?? annotationOf(node, "kubernetes.io/ingress.class")?.text;
  if (isCanary(resource)) return { gateways: [{ className }], rules: [] };
  const [timeout, tries] = ["proxy-read-timeout", "proxy-next-upstream-tries"].map((key) => nginxOption(node, key));
  const retries = nginxOption(node, "proxy-next-upstream")?.text === "off" ? 0 : takeRetries(tries, 1);
  const settings = definedFields({ timeoutMs: take(parseDurationMs, timeout), retries });
  const rules = readPaths(resource).map((path) => {
    const canary = canaries.get(path.key)?.slice(0, 1) ?? [];
    const destinations = [{ ...path, weight: 1 - (canary[0]?.weight ?? 0) }, ...canary];
    return { node: timeout ?? tries ?? node, destinations, settings };
  });
  return { gateways: [{ className }], rules };
}
