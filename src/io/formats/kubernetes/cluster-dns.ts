import { prefer } from "#src/analysis/inference/find-missing-calls.ts";
import { minBy, onlyItem } from "#src/core/util/collections.ts";
import { indexBy } from "../../import/collections.ts";
import { isActive } from "../workloads/workload.ts";
import { collect, fieldsAt, nodeAt, textAt, type YamlNode } from "../workloads/yaml-node.ts";
import type { Manifests, Resource } from "./manifests.ts";
import type { Deployed } from "./read-workloads.ts";

export interface ClusterDns {
  /** Returns the workloads that a Service sends traffic to. */
  readonly select: (service: Resource) => readonly Deployed[];
  /** Returns the workloads behind a host name, such as "db", "db.shop.svc", or "db-0.db", as seen from a namespace. */
  readonly resolve: (host: string, namespace: string) => readonly Deployed[];
  /** Returns the operator's resource that owns a generated Service or Secret, such as "orders-db-rw". */
  readonly findOwner: (name: string, namespace: string) => Deployed | undefined;
}

export function createClusterDns(deployed: readonly Deployed[], manifests: Manifests): ClusterDns {
  const byLabel = indexBy(deployed, ({ namespace, template }) =>
    fieldsAt(template, "metadata", "labels").map(([key, { text }]) => `${namespace} ${key}=${text}`),
  );
  const byName = indexBy(deployed, ({ namespace, name }) => [`${namespace} ${name}`]);
  const services = indexBy(manifests.ofKind("Service"), ({ name }) => [name]);
  const namespaces = new Set(manifests.all.map(({ namespace }) => namespace));
  const selections = new Map<Resource, readonly Deployed[]>();

  function select(service: Resource, followsAlias = true): readonly Deployed[] {
    return selections.getOrInsertComputed(service, () => {
      const { node, namespace, name } = service;
      const selector = fieldsAt(collect(node, "spec.selector.matchLabels spec.selector")[0]);
      const candidates =
        minBy(
          selector.map(([key, { text }]) => byLabel.get(`${namespace} ${key}=${text}`) ?? []),
          (item) => item.length,
        ) ?? [];
      manifests.budget.spend(candidates.length * selector.length, 0, node.at);
      const matches = candidates.filter((item) => hasLabels(item, selector));
      const alias = textAt(node, "spec", "externalName");
      const running = prefer(matches, (pod) => isActive(pod) && pod.resource.kind !== "CronJob");
      // Kustomize adds labels at build time, so a selector that matches nothing falls back to the name.
      const fallback =
        byName.get(`${namespace} ${name}`) ??
        (alias !== undefined && followsAlias ? resolve(alias.toLowerCase(), namespace, false) : []);
      return running.length > 0 ? running : fallback;
    });
  }

  function findOwner(name: string, namespace: string): Deployed | undefined {
    const words = name
      .replace(/^(?:rf[rs]m?|clickhouse)-(?=.)/, "")
      .split("-")
      .slice(0, 20);
    const prefixes = [name, ...words.map((_, index) => words.slice(0, words.length - index).join("-"))];
    return prefixes
      .flatMap((prefix) => byName.get(`${namespace} ${prefix}`) ?? [])
      .find(({ template, product }) => !template && product);
  }

  function resolve(host: string, callerNamespace: string, followsAlias = true): readonly Deployed[] {
    const isQualified = /\.svc(?:\.|$)/.test(host);
    const [first = "", second, third, ...rest] = host.replace(/\.svc(?:\..*)?$/, "").split(".");
    // A StatefulSet's pod has its own name in front of the Service's.
    const isPod = /-\d+$/.test(first) && second !== undefined && (services.has(second) || third !== undefined);
    const [name, namespace = callerNamespace] = isPod ? [second, third] : [first, second];
    if (rest.length > 0 || (!isPod && third !== undefined)) return [];
    const isKnown = namespaces.has(namespace);
    if (!isKnown && !isQualified && /^(?:com|org|net|io|dev|ai|co|app|js|py|ya?ml|json|conf)$/.test(namespace))
      return [];
    // Manifests often leave the namespace to "kubectl apply -n", while their addresses spell it out.
    const isImplicit = ({ node }: Resource): boolean => nodeAt(node, "metadata", "namespace") === undefined;
    const service =
      manifests.find("Service", namespace, name) ?? onlyItem((services.get(name) ?? []).filter(isImplicit));
    if (service !== undefined) return select(service, followsAlias);
    const scope = isKnown ? namespace : callerNamespace;
    const owner = findOwner(name, scope);
    return owner === undefined ? (byName.get(`${scope} ${name}`) ?? []) : [owner];
  }

  return { select, resolve, findOwner };
}

export const hasLabels = ({ template }: Deployed, labels: readonly [string, YamlNode][]): boolean =>
  labels.every(([key, { text }]) => textAt(template, "metadata", "labels", key) === text);
