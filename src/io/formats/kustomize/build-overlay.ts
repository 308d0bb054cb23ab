import type { SourceFile } from "#src/io/import/graph-reader.ts";
import { addWarning, type ImportWarning } from "#src/io/import/imported-graph.ts";
import { baseName, folderOf, isAbove, joinPath } from "#src/io/import/paths.ts";
import { ReadError } from "#src/io/import/read-error.ts";
import { collect, fieldsAt, itemsAt, nodeAt, textAt, toMapping, type YamlNode } from "../workloads/yaml-node.ts";
import { BuildResource } from "./build-resource.ts";
import { isKustomization } from "./kustomization-file.ts";
import { irrelevantKinds, type ManifestFiles, pathOf } from "./manifest-files.ts";
import { applyOperation, editAt, hasSchema, mergePatch } from "./patches.ts";
import {
  addAffixes,
  addCommonLabels,
  addLabels,
  addPairs,
  addToTemplates,
  applyReplacement,
  expandVars,
  setImage,
  setNamespace,
  updateReferences,
} from "./transformers.ts";

interface Build {
  readonly files: ManifestFiles;
  readonly resources: BuildResource[];
  /** The paths of the kustomizations that are being built, outermost first. */
  readonly stack: readonly string[];
  readonly vars: Map<YamlNode, BuildResource>;
  readonly nameReferences: YamlNode[];
  readonly missing: YamlNode[];
  readonly skip: (subject: string, reason: string, entry: YamlNode) => void;
}

type Step = (entry: YamlNode, build: Build) => void;

const maxDepth = 32;
/** The share of the read budget that one kustomization takes, which allows about 2,000 of them. */
const includeCost = 500;
const needsKubectl = 'it needs "kubectl kustomize"';
const noTarget = "nothing matches it";
const isMissing = "it isn't among the imported files";
/** Text after "=" can be a misplaced secret. */
const fileNameOf = ({ text = "" }: YamlNode): string => baseName(text.replace(/=.*/s, "")).slice(0, 100);

/** Returns the manifests that `kubectl kustomize` prints, except that generated names have no hash. */
export function buildOverlay(file: SourceFile, files: ManifestFiles, warnings: ImportWarning[]): readonly YamlNode[] {
  const skip: Build["skip"] = (subject, reason, { at }) =>
    addWarning(warnings, {
      message: `${subject} on line ${at.line} of ${at.file} wasn't applied, because ${reason}.`,
      at,
    });
  const build: Build = { files, resources: [], stack: [], vars: new Map(), nameReferences: [], missing: [], skip };
  applyKustomization(file, build);
  if (build.resources.length === 0 && build.missing[0]) files.require(build.missing[0]);
  updateReferences(build.resources, build.nameReferences);
  expandVars(build.resources, build.vars, files.budget);
  return build.resources
    .map(({ node }) => node)
    .filter((node) => textAt(node, "metadata", "annotations", "config.kubernetes.io/local-config") !== "true");
}

function applyKustomization(file: SourceFile, outer: Build): void {
  const build = { ...outer, stack: [...outer.stack, file.path] };
  build.files.listing.folders.push(folderOf(file.path));
  const [root] = build.files.parse(file);
  const fields = new Map(fieldsAt(root).map(([key, value]) => [key.toLowerCase(), { key, value }]));
  for (const [key, step] of steps) {
    for (const entry of itemsAt(fields.get(key.toLowerCase())?.value)) step(entry, build);
    fields.delete(key.toLowerCase());
  }
  for (const { key, value } of fields.values()) {
    if (/^(?:apiVersion|kind|metadata|buildMetadata|helmGlobals|(?:sort|generator)Options)$/.test(key)) continue;
    const reason = key.startsWith("helm") ? 'it needs "kubectl kustomize --enable-helm"' : needsKubectl;
    for (const entry of itemsAt(value)) build.skip(`The ${key.slice(0, 40)} entry`, reason, entry);
  }
}

/** A component changes the resources so far. A base starts with none. */
function include(entry: YamlNode, build: Build, isComponent = false): void {
  const { files, stack } = build;
  if (/^(?:[a-z+]{2,}:[/:]|\w+@|[\w-]+(?:\.[\w-]+)+[/:])/i.test(entry.text ?? "") && !files.find(entry)) {
    build.skip("The remote resource", needsKubectl, entry);
    return;
  }
  // A missing manifest is usually a secret that Git ignores. A missing base would leave too little to analyze.
  const path = pathOf(entry) ?? "";
  const isOwn = !isAbove(joinPath("", entry.text ?? "")) || !isAbove(path);
  if (/\.(?:ya?ml|json)$/i.test(path) && isOwn && !files.find(entry)) {
    build.missing.push(entry);
    files.listing.missing.push(path);
    build.skip(`The resource ${fileNameOf(entry)}`, isMissing, entry);
    return;
  }
  const file = files.require(entry);
  if (stack.includes(file.path) || stack.length > maxDepth)
    throw new ReadError(`The kustomization includes itself, or is nested over ${maxDepth} levels deep.`, entry.at);
  const added: BuildResource[] = [];
  if (isKustomization(file)) {
    files.budget.spend(includeCost, file.text.length, entry.at);
    applyKustomization(file, isComponent ? build : { ...build, resources: added });
  } else for (const node of files.parse(file)) added.push(new BuildResource(node, files.budget));
  files.budget.spend(10 * added.length, 0, entry.at);
  build.resources.push(...added);
}

function generate(kind: "ConfigMap" | "Secret", entry: YamlNode, { files, resources, skip }: Build): void {
  const fields = new Map<string, YamlNode>();
  const read = (reference: YamlNode, item = reference): string => {
    // The file is a value, not a manifest, so the import doesn't list it.
    const text = files.find(reference, true)?.text;
    if (text === undefined) skip(`The ${kind} source ${fileNameOf(item)}`, isMissing, reference);
    files.budget.spend(1, text?.length ?? 0, reference.at);
    return text ?? "";
  };
  for (const item of collect(entry, "envs env"))
    for (const [, key = "", text = ""] of read(item).matchAll(/^[ \t]*([\w.-]+)(?:=(.*)|$)/gm))
      fields.set(key, { at: item.at, text });
  for (const { text: literal = "", at } of itemsAt(entry, "literals")) {
    const [, key = "", , text = ""] = /^([^=]*)=(["']?)(.*)\2$/s.exec(literal) ?? [];
    fields.set(key, { at, text });
  }
  for (const { text: source = "", at } of itemsAt(entry, "files")) {
    const [text = "", key = baseName(text)] = source.split("=").reverse();
    fields.set(key, { at, text: read({ at, text }, { at, text: source }) });
  }
  const [name, namespace, behavior] = ["name", "namespace", "behavior"].map((key) => textAt(entry, key));
  const [data, dataKey] = [{ at: entry.at, fields }, kind === "Secret" ? "stringData" : "data"];
  const target = toMapping(entry, { kind, name, namespace });
  const existing = /^(?:merge|replace)$/.test(behavior ?? "")
    ? resources.find((other) => other.matches(target))
    : undefined;
  if (behavior === "replace") for (const key of ["data", "stringData"]) existing?.edit(key, () => undefined);
  const metadata = toMapping(entry, { name, namespace, labels: nodeAt(entry, "options", "labels") });
  const generated = toMapping(entry, { apiVersion: "v1", kind, metadata, [dataKey]: data });
  if (existing) existing.edit(dataKey, addPairs(data), true);
  else resources.push(new BuildResource(generated, files.budget));
}

const applyPatch: Step = (entry, { files, resources, skip }) => {
  const select = (target: YamlNode): readonly BuildResource[] => {
    const selected = resources.filter((resource) => resource.matches(target));
    if (selected.length === 0 && !irrelevantKinds.test(`kind: ${textAt(target, "kind")}`))
      skip("The patch", noTarget, entry);
    return selected;
  };
  const target = nodeAt(entry, "target");
  const targeted = target && select(target);
  for (const patch of files.documentsOf(entry)) {
    const [name = "-", namespace] = ["name", "namespace"].map((key) => textAt(patch, "metadata", key));
    const identity = [["apiVersion"], ["metadata", "namespace"]];
    if (textAt(entry, "options", "allowKindChange") !== "true") identity.push(["kind"]);
    if (textAt(entry, "options", "allowNameChange") !== "true") identity.push(["metadata", "name"]);
    for (const resource of targeted ?? select(toMapping(patch, { kind: textAt(patch, "kind"), name, namespace }))) {
      const { node } = resource;
      const changes = identity.reduce((other, path) => editAt(other, path, () => nodeAt(node, ...path)), patch);
      const patched = nodeAt(patch, "op") ? applyOperation(node, patch) : mergePatch(node, changes, hasSchema(node));
      if (patched) resource.replace(patched);
      else if (resources.includes(resource)) resources.splice(resources.indexOf(resource), 1);
    }
  }
};

const setReplicas: Step = (entry, { resources, skip }) => {
  const target = toMapping(entry, { name: textAt(entry, "name"), kind: "Deployment|StatefulSet|Replica.*|Rollout" });
  const selected = resources.filter((resource) => resource.matches(target));
  if (selected.length === 0) skip("The replica count", noTarget, entry);
  for (const resource of selected) resource.edit("spec/replicas", () => nodeAt(entry, "count"), true);
};

const replaceFields: Step = (entry, { files, resources, skip }) => {
  for (const replacement of files.documentsOf(entry))
    if (!applyReplacement(resources, replacement)) skip("The replacement", noTarget, replacement);
};

const addVar: Step = (entry, { resources, vars, skip }) => {
  const owner = resources.find((resource) => resource.matches(nodeAt(entry, "objref")));
  if (owner) vars.set(entry, owner);
  else skip("The variable", noTarget, entry);
};

const configure: Step = (entry, { files, nameReferences, skip }) => {
  for (const [key, value] of fieldsAt(files.documentsOf(entry)[0]))
    if (key === "nameReference") nameReferences.push(...itemsAt(value));
    else skip("The transformer configuration", needsKubectl, value);
};

/** The step that does the work of a built-in transformer, followed by the path to its entries. */
const builtIns: ReadonlyMap<string, readonly string[]> = new Map([
  ["LabelTransformer", ["labels"]],
  ["PatchTransformer", ["patches"]],
  ["ReplicaCountTransformer", ["replicas", "replica"]],
  ["ImageTagTransformer", ["images", "imageTag"]],
]);

const runTransformer: Step = (entry, build) => {
  for (const config of build.files.find(entry) ? build.files.documentsOf(entry) : [entry]) {
    const [key, ...path] = builtIns.get(textAt(config, "kind") ?? "") ?? [];
    if (key === undefined) build.skip("The transformer plugin", needsKubectl, entry);
    else for (const item of itemsAt(config, ...path)) steps.get(key)?.(item, build);
  }
};

function onEach(transform: (resource: BuildResource, entry: YamlNode) => void): Step {
  return (entry, { resources }) => {
    for (const resource of resources) transform(resource, entry);
  };
}

/** A kustomization's fields, in the order in which Kustomize applies them. */
const steps: ReadonlyMap<string, Step> = new Map<string, Step>([
  ["resources", include],
  ["bases", include],
  ["configurations", configure],
  ["configMapGenerator", (entry, build) => generate("ConfigMap", entry, build)],
  ["secretGenerator", (entry, build) => generate("Secret", entry, build)],
  ["components", (entry, build) => include(entry, build, true)],
  ["patchesStrategicMerge", applyPatch],
  ["patches", applyPatch],
  ["namespace", onEach(setNamespace)],
  ["namePrefix", onEach((resource, { text }) => addAffixes(resource, text))],
  ["nameSuffix", onEach((resource, { text }) => addAffixes(resource, "", text))],
  ["labels", onEach(addLabels)],
  ["commonLabels", onEach(addCommonLabels)],
  ["commonAnnotations", onEach((resource, pairs) => addToTemplates(resource, "annotations", pairs))],
  ["patchesJson6902", applyPatch],
  ["replicas", setReplicas],
  ["images", onEach(setImage)],
  ["replacements", replaceFields],
  ["transformers", runTransformer],
  ["vars", addVar],
]);
