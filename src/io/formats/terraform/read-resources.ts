import { isPlainRecord } from "#src/core/design/json-value.ts";
import { isObject } from "#src/core/util/collections.ts";
import type { SourceFile } from "#src/io/import/graph-reader.ts";
import type { SourceLocation } from "#src/io/import/imported-graph.ts";
import {
  asList,
  asNumber,
  asRecord,
  asRecords,
  asString,
  asText,
  indexLines,
  type JsonRecord,
} from "#src/io/import/json-source.ts";
import { createLineCounter } from "#src/io/import/line-counter.ts";
import { ReadError } from "#src/io/import/read-error.ts";
import { type Attribute, type Resource, withoutIndexes } from "./resource.ts";
import { findResourceType, machineType } from "./resource-types.ts";

/** A resource instance as any of the file formats stores it. */
export interface Instance {
  readonly module: string;
  /** Has the instance's `mode`, `type`, and `name`. */
  readonly resource: JsonRecord;
  readonly index: unknown;
  readonly values: unknown;
  /** Mirrors `values`, with true for each sensitive value. */
  readonly sensitive?: unknown;
  readonly dependsOn?: unknown;
  readonly at?: SourceLocation;
  readonly guess?: string;
}

const maxResources = 20_000;
const maxDepth = 16;
/** Keys of `for_each` that only tell copies apart, such as "1", "node-2", or a zone. */
const copyKey = /^(?:[a-f]|.*\d[a-f]?|.*\d-[a-f])$/;

/** Returns the resources that exist after a plan is applied, or that a state records. */
export function readResources(file: SourceFile, root: JsonRecord): readonly Resource[] {
  const errorAt = (message: string, key: string) =>
    new ReadError(message, { file: file.path, line: createLineCounter(file.text)(file.text.indexOf(`"${key}"`)) });
  const [formatVersion, version] = [asText(root["format_version"]), asNumber(root["version"])];
  if (formatVersion !== undefined && !/^[01]\./.test(formatVersion))
    throw errorAt(
      "This Terraform JSON format is newer than version 1, the latest that Plimsoll reads.",
      "format_version",
    );
  if (formatVersion === undefined && version !== undefined && (version < 1 || version > 4))
    throw errorAt(
      "Plimsoll reads Terraform state up to version 4, so import the output of “terraform show -json” instead.",
      "version",
    );
  const instances = [...fromShow(root), ...fromStateV4(root), ...fromStateV3(root)];
  if (instances.length > maxResources)
    throw errorAt("The file has more than 20,000 resources, so import one module at a time.", "resources");

  const pattern =
    /"type"\s*:\s*"(\w{1,100})",\s*"name"\s*:\s*"([^"]{1,200})"|"((?:data\.)?\w{1,100})\.([\w-]{1,200})(?:\.\d+)?"\s*:\s*\{/g;
  const lines = indexLines(file, pattern, (match) => `${match[1] ?? match[3]}.${match[2] ?? match[4]}`);
  const addressLines = indexLines(file, /"address"\s*:\s*"((?:[^"\\]|\\.){1,500})"/g, (match) =>
    (match[1] ?? "").replaceAll('\\"', '"'),
  );
  const resources = toResources(instances, (address, block) => addressLines.get(address) ?? lines.get(block));
  return resources.filter((resource) => resource !== undefined);
}

/** Returns each instance's resource. Interchangeable machines share one. */
export function toResources(
  instances: readonly Instance[],
  locate?: (address: string, block: string) => SourceLocation | undefined,
): (Resource | undefined)[] {
  const resources = new Map<string, Resource>();
  return instances.map(({ module, resource, index: key, values, sensitive, dependsOn, at, guess }) => {
    const [baseType, name] = [asText(resource["type"]), asText(resource["name"])];
    if (baseType === undefined || name === undefined || baseType.length + name.length + module.length > 1000)
      return undefined;
    const type = resource["mode"] === "data" ? `data.${baseType}` : baseType;
    const modulePrefix = module === "" ? "" : `${module}.`;
    const index = typeof key === "string" || typeof key === "number" ? String(key).slice(0, 200) : "";
    const isCopy = machineType.test(type) && copyKey.test(index);
    const block = `${modulePrefix}${type}.${name}`;
    const fullAddress = index === "" ? block : `${block}[${typeof key === "number" ? key : `"${index}"`}]`;
    const address = isCopy ? block : fullAddress;
    const attributes = flatten(values, sensitive);
    const known = resources.get(address);
    if (known === undefined) {
      resources.set(address, {
        ...findResourceType(type),
        address,
        label: address,
        modulePrefix,
        type,
        name,
        index: isCopy ? "" : index,
        copies: 1,
        attributes,
        dependsOn: asList(dependsOn).flatMap((dependency) => withoutIndexes(asString(dependency)) || []),
        at: at ?? locate?.(fullAddress, `${baseType}.${name}`),
        guess,
        references: [],
        neighbors: [],
        owners: [],
      });
    } else if (isCopy) {
      known.copies++;
      for (const attribute of attributes) known.attributes.push(attribute);
    }
    return resources.get(address);
  });
}

/** Reads the output of `terraform show -json`. A plan keeps the data sources that it has read in its prior state. */
function* fromShow(root: JsonRecord): Generator<Instance> {
  const values = root["planned_values"] ?? root["values"];
  yield* fromValues(values);
  for (const instance of fromValues(asRecord(root["prior_state"])["values"]))
    if (instance.resource["mode"] === "data") yield instance;
  if (values !== undefined) return;
  for (const resource of asRecords(root["resource_changes"])) {
    const { after, after_sensitive: sensitive } = asRecord(resource["change"]);
    const module = asString(resource["module_address"]);
    if (isPlainRecord(after)) yield { module, resource, index: resource["index"], values: after, sensitive };
  }
}

function* fromValues(values: unknown): Generator<Instance> {
  const modules = [asRecord(asRecord(values)["root_module"])];
  for (const { address, resources, child_modules: children } of modules) {
    for (const child of asRecords(children)) modules.push(child);
    for (const resource of asRecords(resources)) {
      const { index, values, sensitive_values: sensitive, depends_on: dependsOn, deposed_key: deposed } = resource;
      if (deposed === undefined) yield { module: asString(address), resource, index, values, sensitive, dependsOn };
    }
  }
}

function* fromStateV4(root: JsonRecord): Generator<Instance> {
  for (const resource of asRecords(root["resources"]))
    for (const instance of asRecords(resource["instances"])) {
      if (instance["deposed"] !== undefined) continue;
      // A sensitive path is a list of steps. Its first step names the attribute that contains the value.
      const marks = asList(instance["sensitive_attributes"]).map((steps) => [
        asString(asRecords(steps)[0]?.["value"]),
        true,
      ]);
      yield {
        module: asString(resource["module"]),
        resource,
        index: instance["index_key"],
        values: instance["attributes"] ?? instance["attributes_flat"],
        sensitive: Object.fromEntries(marks),
        dependsOn: instance["dependencies"] ?? instance["depends_on"],
      };
    }
}

/** Before version 4, a resource's key is "type.name.index", and its attributes are already flat. */
function* fromStateV3(root: JsonRecord): Generator<Instance> {
  for (const { path, resources } of asRecords(root["modules"])) {
    const module = asList(path)
      .slice(1)
      .map((name) => `module.${asString(name)}`);
    for (const [key, entry] of Object.entries(asRecord(resources))) {
      const [, mode, type, name, index] = /^(?:(data)\.)?([^.]+)\.([^.]+)(?:\.(\d+))?$/.exec(key) ?? [];
      const { primary, depends_on: dependsOn } = asRecord(entry);
      const { id, attributes } = asRecord(primary);
      yield {
        module: module.join("."),
        resource: { mode, type, name },
        index: asNumber(index),
        values: { id, ...asRecord(attributes) },
        dependsOn: asList(dependsOn).map((dependency) => asText(dependency)?.replace(/\.(?:\*|\d+)$/, "")),
      };
    }
  }
}

export function pathsOf(keys: readonly string[]): Pick<Attribute, "path" | "key" | "block"> {
  return {
    path: keys.filter((key) => !/^\d+$/.test(key)).join("."),
    key: keys.join("."),
    block: keys.slice(0, 2).join("."),
  };
}

export function flatten(values: unknown, sensitive?: unknown): Attribute[] {
  const attributes: Attribute[] = [];
  const add = (value: unknown, mask: unknown, keys: readonly string[]): void => {
    if (value === null || value === undefined || value === "" || keys.length > maxDepth) return;
    if (typeof value === "object") {
      for (const [key, item] of Object.entries(value))
        add(item, isObject(mask) ? mask[key] : mask, [...keys, ...key.slice(0, 200).split(".")]);
      return;
    }
    // Flat attributes store the length of each list under "#", and of each map under "%".
    if (keys.at(-1) === "#" || keys.at(-1) === "%") return;
    attributes.push({ ...pathsOf(keys), value: String(value), isSensitive: mask === true });
  };
  add(asRecord(values), sensitive, []);
  return attributes;
}
