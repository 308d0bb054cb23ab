import { ReadError } from "../../import/read-error.ts";
import { fieldsAt, nodeAt, type OptionalNode, textAt, toMapping, type YamlNode } from "../workloads/yaml-node.ts";

/** Returns a field's new value, or undefined to remove it. */
export type Edit = (value: OptionalNode) => OptionalNode;

/**
 * Returns a copy with the values at a path edited. In a sequence, a step is an index, "*", or a filter such as
 * "[name=api]", and any other step applies to every item.
 */
export function editAt(node: YamlNode, path: readonly string[], edit: Edit, creates = false): YamlNode {
  const [step = "", ...rest] = path;
  const { at } = node;
  const descend: Edit = (child) => {
    if (child === undefined && !creates) return undefined;
    return rest.length === 0 ? edit(child) : editAt(child ?? { at }, rest, edit, creates);
  };
  const [, key, text = ""] = /^\[([^=]*)=(.*)\]$/.exec(step) ?? [];
  if (node.items === undefined && key === undefined) {
    const value = descend(nodeAt(node, step));
    return value || nodeAt(node, step) ? toMapping(node, { [step]: value }, node) : node;
  }
  const items = [...(node.items ?? [])];
  if (key === undefined && !/^(?:\d+|\*)$/.test(step))
    return { at, items: items.map((item) => editAt(item, path, edit, creates)) };
  const matches = (item: YamlNode, index: number): boolean =>
    key === undefined ? step === "*" || step === `${index}` : (item.text ?? textAt(item, key)) === text;
  if (creates && key && !items.some(matches)) items.push(toMapping(node, { [key]: text }));
  return { at, items: items.flatMap((item, index) => (matches(item, index) ? (descend(item) ?? []) : item)) };
}

export function valueAt(node: YamlNode, path: readonly string[]): OptionalNode {
  let found: OptionalNode;
  editAt(node, path, (value) => (found ??= value));
  return found;
}

/** Maps every value, children first. */
export function mapValues(node: YamlNode, map: (value: YamlNode, key: string) => YamlNode, key = ""): YamlNode {
  const items = node.items?.map((item) => mapValues(item, map));
  const fields = node.fields && new Map(fieldsAt(node).map(([name, value]) => [name, mapValues(value, map, name)]));
  return map({ ...node, ...(items && { items }), ...(fields && { fields }) }, key);
}

/** The `patchMergeKey` of the lists in workloads and Services. A patch replaces any other list. */
const mergeKeys: ReadonlyMap<string, readonly string[]> = new Map([
  ...["containers", "initContainers", "env", "volumes", "imagePullSecrets"].map((list) => [list, ["name"]] as const),
  ["ports", ["containerPort", "port"]],
  ["volumeMounts", ["mountPath"]],
  ["hostAliases", ["ip"]],
  ["topologySpreadConstraints", ["topologyKey"]],
] as [string, readonly string[]][]);

/** Returns false for a custom resource, whose fields and merge keys Kustomize doesn't know. */
export const hasSchema = (resource: YamlNode): boolean =>
  /^(?:(?:apps|batch|autoscaling|policy|networking\.k8s\.io)\/)?v\d\w*$/.test(textAt(resource, "apiVersion") ?? "");

/** Applies a strategic merge patch. Returns undefined if it deletes the value. */
export function mergePatch(base: OptionalNode, patch: YamlNode, mergesLists: boolean, key = ""): OptionalNode {
  const marker = patch.items?.find(({ fields }) => fields?.size === 1 && fields.has("$patch"));
  const directive = textAt(marker ?? patch, "$patch");
  if (directive === "delete" || (patch.text ?? patch.items ?? patch.fields) === undefined) return undefined;
  const kept = directive === "replace" ? undefined : base;
  if (patch.fields !== undefined) {
    const fields = new Map(kept?.fields);
    for (const [name, value] of patch.fields) {
      const merged = name === "$patch" ? undefined : mergePatch(fields.get(name), value, mergesLists, name);
      if (merged === undefined) fields.delete(name);
      else fields.set(name, merged);
    }
    return { at: kept?.at ?? patch.at, fields };
  }
  const keys = mergesLists ? mergeKeys.get(key) : undefined;
  if (patch.items === undefined || keys === undefined) return patch;
  const idOf = (item: YamlNode): string =>
    [...keys.map((name) => textAt(item, name)), textAt(item, "protocol") ?? "TCP"].join();
  const remaining = new Map(kept?.items?.map((item) => [idOf(item), item]));
  const patched = patch.items.flatMap((item) => {
    const earlier = remaining.get(idOf(item));
    remaining.delete(idOf(item));
    return item === marker ? [] : (mergePatch(earlier, item, mergesLists) ?? []);
  });
  return { at: patch.at, items: [...patched, ...remaining.values()] };
}

/** Applies one JSON Patch operation (RFC 6902). As in Kustomize, "replace" also adds a missing key. */
export function applyOperation(root: YamlNode, operation: YamlNode): YamlNode {
  const [path = [], from = []] = ["path", "from"].map((key) =>
    textAt(operation, key)
      ?.split("/")
      .slice(1)
      .map((step) => step.replaceAll("~1", "/").replaceAll("~0", "~")),
  );
  const op = textAt(operation, "op") ?? "";
  const value = op === "copy" || op === "move" ? valueAt(root, from) : nodeAt(operation, "value");
  const node = op === "move" ? editAt(root, from, () => undefined) : root;
  const [parentPath, last] = [path.slice(0, -1), path.at(-1)];
  const [parent, current] = [path.length === 1 ? node : valueAt(node, parentPath), valueAt(node, path)];
  if (op === "test" && current?.text === value?.text) return node;
  if (op === "remove" && current) return editAt(node, path, () => undefined);
  if (value && parent && /^(?:add|replace|copy|move)$/.test(op)) {
    const { at, items } = parent;
    if (items === undefined || (op === "replace" && current)) return editAt(node, path, () => value, true);
    const index = last === "-" ? items.length : Number(last);
    if (op !== "replace" && index <= items.length)
      return editAt(node, parentPath, () => ({ at, items: items.toSpliced(index, 0, value) }));
  }
  throw new ReadError("The JSON patch operation doesn't match its target.", operation.at);
}
