import { definedFields } from "#src/core/util/collections.ts";
import { indexBy, onlyItem } from "../workloads/collections.ts";
import { parseDurationMs } from "../workloads/quantities.ts";
import { emptySettings, type Link } from "../workloads/workload.ts";
import { collect, countAt, nodeAt, textAt, textsAt, type YamlNode } from "../workloads/yaml-node.ts";
import type { ClusterDns } from "./cluster-dns.ts";
import type { Manifests, Resource } from "./manifests.ts";
import type { Deployed } from "./read-workloads.ts";

interface Route {
  readonly resource: Resource;
  /** Routes with the same gateway share one component. */
  readonly gateway: string;
  readonly gatewayName?: string;
  /** The ingress class or gateway class, which usually names the product. */
  readonly className?: string;
  /** Each node's text is the host name of a Service. */
  readonly backends: readonly YamlNode[];
  readonly timeoutMs?: number | undefined;
}

function toHost(reference: YamlNode): YamlNode {
  const namespace = textAt(reference, "namespace");
  return {
    at: reference.at,
    text: `${textAt(reference, "name")}${namespace === undefined ? "" : `.${namespace}.svc`}`,
  };
}

function readRoute(resource: Resource, manifests: Manifests): Route | undefined {
  const { kind, node, namespace } = resource;
  const annotation = (key: string) => textAt(node, "metadata", "annotations", key);
  const ingress = (className: string | undefined, backends: readonly YamlNode[]): Route => ({
    resource,
    gateway: `ingress/${className ?? ""}`,
    backends,
    ...definedFields({ className }),
  });
  switch (kind) {
    case "Ingress": {
      const backends = ["spec.rules.http.paths.backend", "spec.defaultBackend", "spec.backend"].flatMap((path) =>
        collect(node, path),
      );
      return {
        ...ingress(
          textAt(node, "spec", "ingressClassName") ?? annotation("kubernetes.io/ingress.class"),
          backends.flatMap((backend) => nodeAt(backend, "service", "name") ?? nodeAt(backend, "serviceName") ?? []),
        ),
        timeoutMs: parseDurationMs(annotation("nginx.ingress.kubernetes.io/proxy-read-timeout")),
      };
    }
    case "IngressRoute":
      return ingress("traefik", collect(node, "spec.routes.services").map(toHost));
    case "HTTPProxy":
      return ingress("contour", collect(node, "spec.routes.services").map(toHost));
    case "Route":
      return ingress("openshift", [...collect(node, "spec.to.name"), ...collect(node, "spec.alternateBackends.name")]);
    case "HTTPRoute":
    case "GRPCRoute":
    case "TCPRoute":
    case "TLSRoute": {
      // A route whose parent is a Service configures a mesh.
      const parent = collect(node, "spec.parentRefs").find(
        (reference) => (textAt(reference, "kind") ?? "Gateway") === "Gateway",
      );
      const gatewayName = textAt(parent, "name");
      if (gatewayName === undefined) return undefined;
      const gateway = manifests.find("Gateway", textAt(parent, "namespace") ?? namespace, gatewayName);
      return {
        resource,
        gateway: `gateway/${gatewayName}`,
        gatewayName,
        backends: collect(node, "spec.rules.backendRefs")
          .filter((backend) => countAt(backend, "weight") !== 0)
          .map(toHost),
        timeoutMs: parseDurationMs(collect(node, "spec.rules.timeouts.request")[0]?.text),
        ...definedFields({ className: textAt(gateway?.node, "spec", "gatewayClassName") }),
      };
    }
    case "IstioVirtualService": {
      const gatewayName = textsAt(node, "spec", "gateways")
        .find((name) => name !== "mesh")
        ?.replace(/.*\//, "");
      if (gatewayName === undefined) return undefined;
      const backends = ["http", "tcp", "tls"].flatMap((protocol) =>
        collect(node, `spec.${protocol}.route.destination.host`),
      );
      const timeoutMs = parseDurationMs(collect(node, "spec.http.timeout")[0]?.text);
      return { resource, gateway: `gateway/${gatewayName}`, gatewayName, className: "istio", backends, timeoutMs };
    }
    default:
      return undefined;
  }
}

const productsByClass: readonly (readonly [RegExp, string])[] = [
  [/nginx|webapprouting/, "NGINX"],
  [/traefik/, "Traefik"],
  [/haproxy|openshift/, "HAProxy"],
  [/kong/, "Kong"],
  [/^alb$/, "ALB"],
  [/^g[ck]e/, "Google Cloud Load Balancing"],
  [/istio|contour|envoy|^eg$/, "Envoy"],
];
const controllerImages =
  /ingress-nginx\/controller|nginx-ingress|(?:^|\/)traefik(?::|$)|haproxy-?(?:tech\/kubernetes-)?ingress/;

/** Adds the routes to the ingress controller if it's in the files. Otherwise, returns a new component for each gateway. */
export function addRoutes(deployed: readonly Deployed[], manifests: Manifests, dns: ClusterDns): Deployed[] {
  const routes = manifests.all.flatMap((resource) => readRoute(resource, manifests) ?? []);
  const controller = onlyItem(deployed.filter(({ workload }) => controllerImages.test(workload.image ?? "")));
  const names = new Set(deployed.map(({ workload }) => workload.name));
  const groups = indexBy(routes, ({ gateway }) => [gateway]);
  return [...groups].flatMap(([key, group]): Deployed[] => {
    const links = group.flatMap(({ resource, backends }) =>
      backends.flatMap(({ text = "", at }) =>
        dns
          .resolve(text, resource.namespace)
          .map(
            ({ workload }): Link => ({ type: "route", target: workload, targetGroup: text, evidence: "routes", at }),
          ),
      ),
    );
    const [first] = group;
    if (first === undefined || links.length === 0) return [];
    const { resource, gatewayName, className } = first;
    const kindName = resource.kind.replace("Istio", "");
    const exposure = `${kindName} ${resource.name} accepts outside traffic`;
    const timeoutMs = group.map((route) => route.timeoutMs).find(Boolean);
    if (controller !== undefined && gatewayName === undefined) {
      controller.workload.exposure = exposure;
      for (const link of links) controller.workload.links.push(link);
      return [];
    }
    const shared = groups.size > 1 && className !== undefined ? `${className} ingress` : "ingress";
    const preferred = gatewayName ?? (group.length === 1 ? resource.name : shared);
    const name = names.has(preferred) ? `${preferred} ${gatewayName === undefined ? "ingress" : "gateway"}` : preferred;
    names.add(name);
    const product = productsByClass.find(([pattern]) => pattern.test(className ?? ""))?.[1];
    const workload = {
      ...emptySettings(),
      key: `(${key})`,
      name,
      at: resource.node.at,
      kind: product === "Kong" ? "api-gateway" : "load-balancer",
      caption: kindName,
      exposure,
      links,
      sizes: definedFields({ timeoutMs }),
      ...definedFields({ product }),
    };
    return [{ resource, template: undefined, workload }];
  });
}
