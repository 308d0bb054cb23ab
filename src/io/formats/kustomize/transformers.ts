import { indexBy } from "../../import/collections.ts";
import type { ReadBudget } from "../workloads/read-budget.ts";
import {
  collect,
  fieldsAt,
  itemsAt,
  nodeAt,
  type OptionalNode,
  textAt,
  textsAt,
  type YamlNode,
} from "../workloads/yaml-node.ts";
import { type BuildResource, matchesPattern } from "./build-resource.ts";
import { type Edit, editAt, hasSchema, mapValues, valueAt } from "./patches.ts";

const controllers = ["Deployment", "StatefulSet", "DaemonSet", "ReplicaSet"];

const podPaths: ReadonlyMap<string, string> = new Map([
  ...[...controllers, "ReplicationController", "Job"].map((kind) => [kind, "spec/template/"] as const),
  ["CronJob", "spec/jobTemplate/spec/template/"],
  ["Pod", ""],
]);

export function setNamespace(resource: BuildResource, namespace: YamlNode): void {
  if (namespace.text && !/^(?:ClusterRole.*|PersistentVolume|(?:Storage|Priority|Ingress)Class)$/.test(resource.kind))
    resource.edit(resource.kind === "Namespace" ? "metadata/name" : "metadata/namespace", () => namespace, true);
}

export function addAffixes(resource: BuildResource, prefix = "", suffix = ""): void {
  if (resource.kind === "Namespace") return;
  resource.edit("metadata/name", (name) => name && { at: name.at, text: `${prefix}${name.text}${suffix}` });
  resource.affixes += ` ${prefix}*${suffix}`;
}

export const addPairs =
  (pairs: OptionalNode): Edit =>
  (map) =>
    pairs ? { at: pairs.at, fields: new Map([...fieldsAt(map), ...fieldsAt(pairs)]) } : map;

export function addToTemplates(resource: BuildResource, field: "labels" | "annotations", pairs: OptionalNode): void {
  for (const path of ["", podPaths.get(resource.kind) ?? "", resource.kind === "CronJob" ? "spec/jobTemplate/" : ""])
    resource.edit(`${path}metadata/${field}`, addPairs(pairs), true);
  if (field === "labels" && nodeAt(resource.node, "spec", "volumeClaimTemplates")?.items)
    resource.edit("spec/volumeClaimTemplates/metadata/labels", addPairs(pairs), true);
}

export function addCommonLabels(resource: BuildResource, pairs: OptionalNode): void {
  const [{ kind, node }, add] = [resource, addPairs(pairs)];
  addToTemplates(resource, "labels", pairs);
  if (/^(?:Service|ReplicationController)$/.test(kind) && textAt(node, "apiVersion") === "v1")
    resource.edit("spec/selector", add, true);
  else if ([...controllers, "PodDisruptionBudget"].includes(kind))
    resource.edit("spec/selector/matchLabels", add, controllers.includes(kind));
  // These are the selectors of affinity rules, spread constraints, and network peers.
  const addToSelector = (value: YamlNode, key: string): YamlNode =>
    /^(?:label|pod)Selector$/.test(key) ? editAt(value, ["matchLabels"], add) : value;
  if (/^(?:Deployment|StatefulSet|NetworkPolicy)$/.test(kind))
    resource.replace(mapValues(resource.node, addToSelector));
}

export function addLabels(resource: BuildResource, entry: YamlNode): void {
  const pairs = nodeAt(entry, "pairs") ?? nodeAt(entry, "labels");
  if (textAt(entry, "includeSelectors") === "true") addCommonLabels(resource, pairs);
  else if (textAt(entry, "includeTemplates") === "true") addToTemplates(resource, "labels", pairs);
  else resource.edit("metadata/labels", addPairs(nodeAt(entry, "pairs")), true);
  for (const spec of collect(entry, "fields fieldSpecs"))
    if (resource.matches(spec))
      resource.edit(textAt(spec, "path") ?? "", addPairs(pairs), textAt(spec, "create") === "true");
}

export function setImage(resource: BuildResource, entry: YamlNode): void {
  const [newName, newTag, digest] = ["newName", "newTag", "digest"].map((key) => textAt(entry, key));
  const edit: Edit = (image) => {
    const [, name = "", version] = /^((?:[^@]*\/)?[^:@]*)(.*)/.exec(image?.text ?? "") ?? [];
    if (!matchesPattern([name, image?.text ?? ""], nodeAt(entry, "name"))) return image;
    const newVersion = `${newTag ? `:${newTag}` : ""}${digest ? `@${digest}` : ""}`;
    return { at: entry.at, text: `${newName ?? name}${newVersion || version}` };
  };
  const [lists, pod] = [["containers", "initContainers"], podPaths.get(resource.kind)];
  const editList = (node: YamlNode, key: string) => (lists.includes(key) ? editAt(node, ["image"], edit) : node);
  if (pod !== undefined) for (const list of lists) resource.edit(`${pod}spec/${list}/image`, edit);
  // A custom resource can have containers anywhere.
  else if (!hasSchema(resource.node)) resource.replace(mapValues(resource.node, editList));
}

/** Splits a path such as "spec.containers.[name=api].args[0]". */
const toSteps = (path = "metadata.name"): readonly string[] =>
  (path.slice(0, 1000).match(/\[[^\]]*\]|(?:\\\.|[^.[])+/g) ?? []).map((step) =>
    step.replace(/^\[([^=]*)\]$|\\/g, "$1"),
  );

/** Copies a field to its targets. Returns false if the field doesn't exist. */
export function applyReplacement(resources: readonly BuildResource[], entry: YamlNode): boolean {
  const source = nodeAt(entry, "source");
  const owner = source && resources.find((resource) => resource.matches(source));
  const whole = owner ? valueAt(owner.node, toSteps(textAt(source, "fieldPath"))) : nodeAt(entry, "sourceValue");
  if (whole === undefined) return false;
  const separator = textAt(source, "options", "delimiter");
  const piece = separator && whole.text?.split(separator)[Number(textAt(source, "options", "index") ?? 0)];
  const value = piece ? { at: whole.at, text: piece } : whole;
  for (const target of itemsAt(entry, "targets")) {
    const [delimiter, index = "0", create] = ["delimiter", "index", "create"].map((key) =>
      textAt(target, "options", key),
    );
    const edit: Edit = (old) => {
      if (!delimiter) return value;
      const pieces = (old?.text ?? "").split(delimiter);
      pieces.splice(Math.max(0, Number(index)), Number(index) < 0 ? 0 : 1, value.text ?? "");
      return { at: value.at, text: pieces.join(delimiter) };
    };
    const paths = textsAt(target, "fieldPaths");
    for (const resource of resources.filter((other) => other.matches(nodeAt(target, "select")))) {
      if (itemsAt(target, "reject").some((rejected) => resource.matches(rejected))) continue;
      for (const path of paths.length > 0 ? paths : [undefined])
        resource.replace(editAt(resource.node, toSteps(path), edit, create === "true"));
    }
  }
  return true;
}

const fieldsWithVars = /^(?:env|args|command|mountPath|ports|labels|annotations|host|tls|server)$/;

/** @param owners the resource that each entry of `vars` refers to */
export function expandVars(
  resources: readonly BuildResource[],
  owners: ReadonlyMap<YamlNode, BuildResource>,
  budget: ReadBudget,
): void {
  if (owners.size === 0) return;
  const values = new Map<string, string | undefined>();
  for (const [entry, { node }] of owners) {
    const path = collect(entry, "fieldref.fieldpath fieldref.fieldPath")[0]?.text;
    values.set(`$(${textAt(entry, "name")})`, valueAt(node, toSteps(path))?.text);
  }
  const expand = (node: YamlNode): YamlNode => {
    const text = node.text?.replace(/\$\([\w.-]+\)/g, (reference) => {
      budget.spend(0, values.get(reference)?.length ?? 0, node.at);
      return values.get(reference) ?? reference;
    });
    return text === undefined ? node : { at: node.at, text };
  };
  for (const resource of resources) {
    const keys = hasSchema(resource.node) ? fieldsWithVars : /^(?:labels|annotations)$/;
    resource.replace(mapValues(resource.node, (node, key) => (keys.test(key) ? mapValues(node, expand) : node)));
  }
}

/** The kind that a field refers to, and the field's path. */
type Reference = readonly [kind: string, path: string];

const podReferences: readonly Reference[] = [
  ...Object.entries({ ConfigMap: "configMap", Secret: "secret" }).flatMap(([kind, key]) =>
    ["containers", "initContainers"]
      .flatMap((list) => [`${list}/env/valueFrom/${key}KeyRef`, `${list}/envFrom/${key}Ref`])
      .concat(`volumes/${key}`, `volumes/projected/sources/${key}`)
      .map((path): Reference => [kind, `${path}/name`]),
  ),
  ["Secret", "volumes/secret/secretName"],
  ["ServiceAccount", "serviceAccountName"],
  ["PersistentVolumeClaim", "volumes/persistentVolumeClaim/claimName"],
];

const referencesByKind = new Map<string, readonly Reference[]>([
  ["StatefulSet", [["Service", "spec/serviceName"]]],
  ["HorizontalPodAutoscaler", controllers.map((kind) => [kind, "spec/scaleTargetRef/name"])],
  [
    "Ingress",
    ["rules/http/paths/backend", "backend", "defaultBackend"].flatMap((path) =>
      ["serviceName", "service/name"].map((name): Reference => ["Service", `spec/${path}/${name}`]),
    ),
  ],
]);

/** @param custom the `nameReference` entries of `configurations` */
export function updateReferences(resources: readonly BuildResource[], custom: readonly YamlNode[]): void {
  const byName = indexBy(resources, ({ kind, namespace, names }) =>
    [...names].map((name) => `${kind} ${namespace} ${name}`),
  );
  for (const resource of resources) {
    const pod = podPaths.get(resource.kind);
    const references = [
      ...(pod === undefined ? [] : podReferences.map(([kind, path]) => [kind, `${pod}spec/${path}`])),
      ...(referencesByKind.get(resource.kind) ?? []),
      ...custom.flatMap((entry) =>
        itemsAt(entry, "fieldSpecs").flatMap((spec) =>
          resource.matches(spec) ? [[textAt(entry, "kind"), textAt(spec, "path")]] : [],
        ),
      ),
    ];
    for (const [kind, path = ""] of references)
      resource.edit(path, (name) => {
        const targets = byName.get(`${kind} ${resource.namespace} ${name?.text}`);
        const target = targets?.find(({ affixes }) => affixes === resource.affixes) ?? targets?.[0];
        return name && target ? { at: name.at, text: target.name } : name;
      });
  }
}
