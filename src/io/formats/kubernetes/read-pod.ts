import { prefer } from "#src/analysis/inference/find-missing-calls.ts";
import { fromBase64 } from "#src/core/util/base64.ts";
import { definedFields, excluding, unique } from "#src/core/util/collections.ts";
import type { ImportedSizes } from "#src/io/import/imported-graph.ts";
import { decodeFileText } from "../../decode-file-text.ts";
import type { SourceText, Variable, Workload } from "../workloads/workload.ts";
import {
  collect,
  countAt,
  fieldsAt,
  itemsAt,
  nodeAt,
  type OptionalNode,
  textAt,
  toInlineFile,
  type YamlNode,
} from "../workloads/yaml-node.ts";
import type { Manifests, Resource } from "./manifests.ts";
import { readResources, runningContainers } from "./read-sizes.ts";
import { markRead, markUnread } from "./unread-limits.ts";

const sidecars =
  /istio|linkerd|envoy|sidecar|sql-proxy|auth-?proxy|oauth2?-proxy|rbac-proxy|daprd|vault-agent|fluent|filebeat|promtail|otel|exporter|reloader|config-reload|-agent\b/;

/** Reads a pod template. The main container gives the image and sizes, and all containers give addresses. */
export function readPod(
  pod: OptionalNode,
  owner: Resource,
  manifests: Manifests,
  defaults: OptionalNode,
): Partial<Workload> {
  const containers = itemsAt(pod, "containers");
  const isSidecar = (container: YamlNode): boolean =>
    sidecars.test(`${textAt(container, "name")} ${textAt(container, "image")}`);
  const main =
    containers.find((container) => textAt(container, "name") === owner.name) ??
    prefer(containers, (container) => !isSidecar(container))[0];
  const running = runningContainers(pod);
  const others = excluding(running, [main]);
  for (const sidecar of others) markUnread(nodeAt(sidecar, "resources"), "Plimsoll sizes only the main container");
  // Other init containers exit before the pod serves requests.
  for (const container of itemsAt(pod, "initContainers")) markRead(nodeAt(container, "resources"));
  const variables = new Map<OptionalNode, ReadonlyMap<string, Variable>>(
    running.map((container) => [container, readVariables(container, owner.namespace, manifests)]),
  );
  const commandOf = (container: OptionalNode): SourceText[] =>
    collect(container, "command args").map(({ text = "", at }) => {
      const expanded = expand(text, variables.get(container));
      manifests.budget.spend(0, expanded.length, at);
      return { text: expanded, at };
    });

  return {
    ...definedFields({ image: textAt(main, "image") }),
    command: commandOf(main),
    variables: [...variables.values()].flatMap((values) => [...values.values()]),
    lacksVariables: itemsAt(main, "envFrom").some((source) => !findData(source, owner.namespace, manifests)),
    // A sidecar's arguments can name its upstream, but they don't describe the workload.
    configs: [...readConfigs(pod, owner, manifests), ...others.flatMap(commandOf)],
    ports: running.flatMap((container) =>
      itemsAt(container, "ports").flatMap((port) => countAt(port, "containerPort") ?? []),
    ),
    sizes: { ...readResources(nodeAt(main, "resources"), defaults, nodeAt(pod, "resources")), ...readProbe(main) },
  };
}

const maxValueLength = 4000;
const reference = /\$\(([\w.-]+)\)/g;

/** Substitutes `$(NAME)`. Kubernetes also defines NAME_SERVICE_HOST for each Service. */
function expand(text: string, variables: ReadonlyMap<string, Variable> | undefined): string {
  return text
    .slice(0, maxValueLength)
    .replace(reference, (_, name: string) => {
      const service = /^(\w+)_SERVICE_HOST$/.exec(name)?.[1]?.toLowerCase().replaceAll("_", "-");
      return variables?.get(name)?.text.slice(0, 300) ?? service ?? "";
    })
    .slice(0, maxValueLength);
}

/** Returns the ConfigMap or Secret that a variable or volume refers to. */
function findData(source: OptionalNode, namespace: string, manifests: Manifests): Resource | undefined {
  const [key, reference] = fieldsAt(source).find(([key]) => /^(?:configMap|secret)/.test(key)) ?? [];
  const name = textAt(reference, "secretName") ?? textAt(reference, "name");
  return manifests.find(key?.startsWith("secret") ? "Secret" : "ConfigMap", namespace, name);
}

function readVariables(container: YamlNode, namespace: string, manifests: Manifests): Map<string, Variable> {
  const variables = new Map<string, Variable>();

  for (const source of itemsAt(container, "envFrom")) {
    const resource = findData(source, namespace, manifests);
    const { text, at } = nodeAt(source, "configMapRef", "name") ?? {};
    if (text && !resource)
      manifests.warnings.push({
        message: `ConfigMap ${text} isn't in these files, so some connections might be missing.`,
        at,
      });
    const data = readData(resource);
    manifests.budget.spend(data.size, 0, source.at);
    for (const [key, value] of data) {
      const name = `${textAt(source, "prefix") ?? ""}${key}`;
      variables.set(name, { name, ...value });
    }
  }
  for (const entry of itemsAt(container, "env")) {
    const name = textAt(entry, "name") ?? "";
    const [source] = collect(entry, "valueFrom.configMapKeyRef valueFrom.secretKeyRef");
    const raw = textAt(entry, "value") ?? "";
    const value = readData(findData(nodeAt(entry, "valueFrom"), namespace, manifests)).get(textAt(source, "key") ?? "");
    const isSecret =
      value?.isSecret ?? [...raw.matchAll(reference)].some(([, other = ""]) => variables.get(other)?.isSecret);
    const text = value?.text ?? expand(raw, variables);
    manifests.budget.spend(0, text.length, entry.at);
    variables.set(name, { name, text, at: entry.at, isSecret, isUnset: source !== undefined && value === undefined });
  }
  for (const name of variables.keys()) if (!/^[\w.-]{1,200}$/.test(name)) variables.delete(name);
  return variables;
}

const dataCache = new WeakMap<Resource, ReadonlyMap<string, SourceText>>();

/** Returns the entries of a ConfigMap or Secret. A Secret's values are decoded only to find the Services that they name. */
function readData(resource: Resource | undefined): ReadonlyMap<string, SourceText> {
  if (resource === undefined) return new Map();
  const isSecret = resource.kind === "Secret";
  const entriesOf = (key: string, isEncoded: boolean) =>
    fieldsAt(resource.node, key).map(
      ([name, { text = "", at }]) => [name, { text: isEncoded ? decodeBase64(text) : text, at, isSecret }] as const,
    );
  const read = () => new Map([...entriesOf("data", isSecret), ...entriesOf("stringData", false)]);
  return dataCache.getOrInsertComputed(resource, read);
}

function decodeBase64(text: string): string {
  // A placeholder such as "<password>" isn't Base64.
  const bytes = fromBase64(text);
  return (bytes && decodeFileText(bytes)?.trim()) ?? "";
}

function readConfigs(pod: OptionalNode, { namespace, node }: Resource, manifests: Manifests): SourceText[] {
  const sources = collect(pod, "volumes volumes.projected.sources");

  const files = unique(sources.map((source) => findData(source, namespace, manifests))).flatMap((resource) => [
    ...readData(resource),
  ]);
  manifests.budget.spend(files.length, 0, node.at);
  return files
    .filter(([name]) => !/\.(?:sql|html?|md|crt|pem|key)$|dashboard/.test(name))
    .map(([, value]) => ({ ...value, ...toInlineFile(value) }));
}

function readProbe(container: OptionalNode): ImportedSizes {
  // The readiness probe is the one that takes a pod out of its Service. The defaults are those of Kubernetes.
  const probe = nodeAt(container, "readinessProbe") ?? nodeAt(container, "livenessProbe");
  const healthCheck = probe?.fields && {
    intervalMs: 1000 * (countAt(probe, "periodSeconds") || 10),

    failureThreshold: countAt(probe, "failureThreshold") || 3,
  };
  return definedFields({ healthCheck });
}
