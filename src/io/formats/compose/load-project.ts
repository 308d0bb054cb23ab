import { mapValues } from "#src/core/util/collections.ts";
import type { ReadInput, SourceFile } from "#src/io/import/graph-reader.ts";
import type { ImportWarning, SourceLocation } from "#src/io/import/imported-graph.ts";
import { baseName, folderOf, isRelativePath, joinPath } from "../../import/paths.ts";
import { ReadError } from "../../import/read-error.ts";
import { parseYaml } from "../workloads/parse-yaml.ts";
import { ReadBudget } from "../workloads/read-budget.ts";
import {
  fieldsAt,
  itemsAt,
  nodeAt,
  type OptionalNode,
  textAt,
  toMapping,
  type YamlNode,
} from "../workloads/yaml-node.ts";
import { type Environment, interpolate, parseEnvFile } from "./interpolate.ts";
import { mergeYaml } from "./merge-yaml.ts";

/** The tag of a scalar that refers to a variable with no value. */
export const unsetTag = "!unset";

const maxLoads = 500;
const maxExtendsDepth = 20;

const noVariables: Environment = new Map();

/** Reads Compose files as `docker compose config` does: it interpolates, extends, includes, and merges them. */
export class ProjectLoader {
  readonly warnings: ImportWarning[] = [];
  /** The paths of the files that other files include or extend. */
  readonly referenced = new Set<string>();
  /** The names of the files that the project refers to and that weren't provided. */
  readonly missing = new Set<string>();
  readonly findFile: ReadInput["findFile"];
  readonly budget = new ReadBudget();
  readonly #documents = new Map<string, readonly YamlNode[]>();
  /** The folder that a Compose file's paths are relative to, if it isn't the file's own. */
  readonly #folders = new Map<string, string>();
  readonly #envFiles = new Map<string, Environment>();
  readonly #interpolated = new Map<Environment, Map<string, OptionalNode>>();
  #loads = 0;

  constructor(findFile: ReadInput["findFile"]) {
    this.findFile = findFile;
  }

  /** Returns the variables of the `.env` file in a folder. */
  environmentOf(folder: string): Environment {
    return this.readEnvFile(".env", { file: `${folder}/`, line: 1 }, [], false) ?? noVariables;
  }

  find(path: string, from: SourceLocation): SourceFile | undefined {
    return isRelativePath(path) ? this.findFile(this.#resolve(path, from)) : undefined;
  }

  #resolve(path: string, { file }: SourceLocation): string {
    return joinPath(this.#folders.get(file) ?? folderOf(file), path);
  }

  /** Reads a file of variables. Such a file is rarely committed, so its example stands in for it. */
  readEnvFile(
    path: string,
    at: SourceLocation,
    outer: readonly Environment[] | "raw",
    isRequired: boolean,
  ): Environment | undefined {
    const exact = this.find(path, at);
    if (exact === undefined && path !== ".env") this.addMissing(path);
    const file = exact ?? ["example", "sample", "template"].flatMap((end) => this.find(`${path}.${end}`, at) ?? [])[0];
    if (file === undefined) {
      if (isRequired) this.warnMissing(path, at, "connections");
      return undefined;
    }
    const known = this.#envFiles.get(file.path);
    if (exact === undefined && known === undefined)
      this.warnings.push({
        message: `${baseName(path)} is missing, so the variables come from ${baseName(file.path)}.`,
      });
    const variables = parseEnvFile(file, outer, this.budget, known);
    this.#envFiles.set(file.path, variables);
    return variables;
  }

  /** Merges files in order, so that later ones override earlier ones. Their paths are relative to `folder`. */
  load(
    files: readonly SourceFile[],
    outer: Environment,
    folder?: string,
    ancestors: readonly string[] = [],
  ): OptionalNode {
    let project: OptionalNode;
    const environment = this.#withProjectName(files, outer);
    for (const file of files) {
      if (folder !== undefined) this.#folders.set(file.path, folder);
      const root = this.#read(file, environment);
      if (root === undefined) continue;
      let imported: OptionalNode;
      for (const include of itemsAt(root, "include")) {
        const included = this.#include(include, environment, [...ancestors, file.path]);
        // The including file names the project.
        if (included) imported = this.#merge(imported, toMapping(included, { name: undefined }, included));
      }
      if (imported !== undefined) project = this.#merge(project, imported);
      const scope = this.#merge(imported, root);
      const services = nodeAt(root, "services");
      const extended = mapValues(services?.fields ?? new Map(), (service) =>
        this.#extend(service, scope, environment, 0),
      );
      project = this.#merge(
        project,
        toMapping(root, { services: services && { at: services.at, fields: extended } }, root),
      );
    }
    return project;
  }

  #withProjectName(files: readonly SourceFile[], environment: Environment): Environment {
    const name = "COMPOSE_PROJECT_NAME";
    const { text, at } = files.flatMap((file) => nodeAt(this.#read(file, environment), "name") ?? []).at(-1) ?? {};
    return text && at && !environment.has(name) ? new Map(environment).set(name, { name, text, at }) : environment;
  }

  #include(include: YamlNode, outer: Environment, ancestors: readonly string[]): OptionalNode {
    const paths = include.fields === undefined ? [include] : itemsAt(include, "path");
    const files = paths.flatMap((path) => this.follow(path) ?? []);
    const [first] = files;
    if (first === undefined) return undefined;
    if (files.some(({ path }) => ancestors.includes(path)))
      throw new ReadError("The Compose files include each other in a cycle.", include.at);
    this.#loads += files.length;
    if (this.#loads > maxLoads)
      throw new ReadError(`The Compose files have more than ${maxLoads} includes.`, include.at);
    const envFiles = itemsAt(include, "env_file").map(({ text = "", at }) => this.readEnvFile(text, at, [outer], true));
    const directory = textAt(include, "project_directory");
    const folder = directory === undefined ? folderOf(first.path) : this.#resolve(directory, include.at);
    const own = (envFiles.length > 0 ? envFiles : [this.environmentOf(folder)]).flatMap((variables) => [
      ...(variables ?? []),
    ]);
    this.budget.spend(own.length + outer.size, 0, include.at);
    const isNew = own.some(([name]) => !outer.has(name));
    return this.load(files, isNew ? new Map([...own, ...outer]) : outer, folder, ancestors);
  }

  #extend(service: YamlNode, root: YamlNode, environment: Environment, depth: number): YamlNode {
    const reference = nodeAt(service, "extends");
    if (reference === undefined) return service;
    if (depth > maxExtendsDepth) throw new ReadError("The services extend each other in a cycle.", reference.at);
    const path = nodeAt(reference, "file");
    const file = path && this.follow(path);
    const baseRoot = path === undefined ? root : file && this.#read(file, environment);
    if (baseRoot === undefined) return service;
    const base = nodeAt(baseRoot, "services", reference.text ?? textAt(reference, "service") ?? "");
    if (base === undefined) throw new ReadError("A service extends a service that isn't defined.", reference.at);
    const merged = this.#merge(this.#extend(base, baseRoot, environment, depth + 1), service);
    return toMapping(service, { extends: undefined }, merged);
  }

  #merge(base: OptionalNode, override: YamlNode): YamlNode {
    return mergeYaml(base, override, this.budget);
  }

  follow({ text = "", at }: YamlNode): SourceFile | undefined {
    const file = this.find(text, at);
    if (file === undefined) this.warnMissing(text, at, "services");
    else this.referenced.add(file.path);
    return file;
  }

  addMissing(path: string): void {
    if (isRelativePath(path)) this.missing.add(baseName(path).slice(0, 100) || "a folder");
  }

  warnMissing(path: string, at: SourceLocation, content: string): void {
    this.addMissing(path);
    // The URL of a remote file can contain a token.
    const name = path.includes(":") ? "A remote file" : path.slice(0, 200);
    this.warnings.push({ message: `${name} wasn't provided, so some ${content} might be missing. Import it too.`, at });
  }

  /** Returns a file's content with its variables substituted, and with one syntax for the keys that have two. */
  #read(file: SourceFile, environment: Environment): OptionalNode {
    const cache = this.#interpolated.getOrInsertComputed(environment, () => new Map());
    return cache.getOrInsertComputed(file.path, () => {
      let root: OptionalNode;
      for (const document of this.#documents.getOrInsertComputed(file.path, () => parseYaml(file, this.budget)))
        if (document.fields) root = this.#merge(root, normalize(this.#substitute(document, environment), environment));
      return root;
    });
  }

  #substitute(node: YamlNode, environment: Environment): YamlNode {
    const { text, items, fields, at } = node;
    this.budget.spend(1, 0, at);
    if (node.tag === "!reset") return { at, tag: node.tag };
    if (items !== undefined) return { ...node, items: items.map((item) => this.#substitute(item, environment)) };
    if (fields !== undefined)
      return {
        ...node,
        fields: mapValues(fields, (value) => this.#substitute(value, environment)),
      };
    if (text === undefined || !text.includes("$")) return node;
    const result = interpolate(text, (name) => environment.get(name)?.text);
    if (![...this.#envFiles.keys()].some((path) => baseName(path) === ".env")) this.addMissing(".env");
    this.budget.spend(0, result.text.length, at);
    return { ...(result.isUnset && { tag: unsetTag }), ...node, text: result.text };
  }
}

/** Keys that take either a mapping or a list of `name=value` items. */
const mappingKeys = /^(?:environment|labels|depends_on|networks|args)$/;

function normalize(root: YamlNode, environment: Environment): YamlNode {
  const isVersion1 = !["services", "include", "version"].some((key) => root.fields?.has(key));
  const declared = isVersion1 ? root : nodeAt(root, "services");
  if (declared?.items !== undefined || declared?.text !== undefined)
    throw new ReadError("The “services” key must map each service's name to its settings.", declared.at);
  if (declared === undefined) return root;
  const services = fieldsAt(declared)
    .filter(
      ([name, service]) =>
        !isVersion1 ||
        (!name.startsWith("x-") && ["image", "build", "extends"].some((key) => service.fields?.has(key))),
    )
    .map(([name, service]) => [name, normalizeKeys(service, environment)] as const);
  return toMapping(root, { services: { at: declared.at, fields: new Map(services) } }, isVersion1 ? undefined : root);
}

function normalizeKeys(parent: YamlNode, environment: Environment): YamlNode {
  const fields = fieldsAt(parent).flatMap(([key, node]): [string, YamlNode][] => {
    const { items, ...rest } = node;
    if (/^(?:command|entrypoint|test)$/.test(key)) return [[key, { ...node, tag: "!override" }]];
    // Any other empty key overrides nothing.
    if ((node.text ?? items ?? node.fields ?? node.tag) === undefined) return [];
    if (key === "build" && node.text !== undefined) return [[key, toMapping(node, { context: node })]];
    if (key.endsWith("_file") && node.text !== undefined) return [[key, { ...node, items: [node] }]];
    if (/^(?:deploy|build|healthcheck)$/.test(key)) return [[key, normalizeKeys(node, environment)]];
    if (!mappingKeys.test(key)) return [[key, node]];
    const listed = items?.map(({ text = "", ...item }): [string, YamlNode] => {
      if (key === "depends_on") return [text, toMapping(item, { condition: item })];
      const index = text.indexOf("=");
      return index < 0 ? [text, item] : [text.slice(0, index), { ...item, text: text.slice(index + 1) }];
    });
    // A name without a value passes on the variable of that name.
    const entries = (listed ?? fieldsAt(node)).map(([name, value]): [string, YamlNode] => {
      const passed = /^(?:environment|args)$/.test(key) && !value.tag ? environment.get(name) : undefined;
      return [name, passed === undefined ? value : { text: passed.text, ...value }];
    });
    return [[key, { ...rest, fields: new Map(entries) }]];
  });
  return { ...parent, fields: new Map(fields) };
}
