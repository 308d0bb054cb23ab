import { lookUpAll, onlyItem } from "#src/core/util/collections.ts";
import { indexBy } from "#src/io/import/collections.ts";
import type { ImportWarning } from "#src/io/import/imported-graph.ts";
import { sizeOf } from "../kustomize/build-resource.ts";
import { mergePatch } from "../kustomize/patches.ts";

import type { ReadBudget } from "../workloads/read-budget.ts";
import { fieldsAt, nodeAt, textAt, type YamlNode } from "../workloads/yaml-node.ts";

export interface Resource {
  readonly kind: string;

  readonly name: string;
  readonly namespace: string;
  readonly node: YamlNode;
}

export interface Manifests {
  readonly all: readonly Resource[];
  readonly budget: ReadBudget;
  readonly warnings: ImportWarning[];
  readonly ofKind: (...kinds: readonly string[]) => readonly Resource[];
  readonly find: (kind: string, namespace: string, name: string | undefined) => Resource | undefined;
}

export function readManifests(nodes: readonly YamlNode[], budget: ReadBudget, warnings: ImportWarning[]): Manifests {
  // Helm omits the namespace from some resources of a release. They belong with the others if there's only one.
  const named = new Set(
    nodes
      .filter((node) => nodeAt(node, "spec") !== undefined)
      .flatMap((node) => textAt(node, "metadata", "namespace") ?? []),
  );
  const defaultNamespace = onlyItem([...named].filter((name) => !/-system$|^monitoring$/.test(name))) ?? "default";
  const resources = new Map<string, Resource>();

  for (const node of nodes) {
    const [kind, name] = [
      textAt(node, "kind"),
      textAt(node, "metadata", "name") ?? textAt(node, "metadata", "generateName"),
    ];
    if (kind === undefined || name === undefined) continue;
    const apiVersion = textAt(node, "apiVersion") ?? "";
    const namespace = textAt(node, "metadata", "namespace") ?? defaultNamespace;
    // Knative and Istio reuse the kinds Service and Gateway.
    const uniqueKind = /^serving\.knative/.test(apiVersion)
      ? `Knative${kind}`
      : /istio\.io\//.test(apiVersion)
        ? `Istio${kind}`
        : kind;
    const id = `${uniqueKind} ${namespace} ${name}`;
    const earlier = resources.get(id)?.node;
    if (earlier !== undefined && (nodeAt(node, "spec") ?? nodeAt(node, "data")) !== undefined)
      warnings.push({
        message: `${kind} ${name} is defined more than once, so the definitions were merged.`,
        at: node.at,
      });
    if (earlier) budget.spend(sizeOf(earlier), 0, node.at);
    resources.set(id, {
      kind: uniqueKind,
      name,
      namespace,
      node: (earlier && mergePatch(earlier, node, true)) ?? node,
    });
  }
  const all = [...resources.values()];
  const byKind = indexBy(all, ({ kind }) => [kind]);
  return {
    all,
    budget,
    warnings,
    ofKind: (...kinds) => lookUpAll(byKind, kinds),
    find: (kind, namespace, name) => resources.get(`${kind} ${namespace} ${name}`),
  };
}

/** Returns true if a class, gateway name, or cloud annotation limits an ingress or Service to a private network. */
export const isInternal = ({ node }: Resource, className = ""): boolean =>
  /\b(?:internal|private|rilb)\b/.test(className) ||
  fieldsAt(node, "metadata", "annotations").some(([key, { text }]) =>
    /(?:scheme|balancer-type)=internal$|(?:balancer-internal|use-private-ip)=true$/i.test(`${key}=${text}`),
  );
