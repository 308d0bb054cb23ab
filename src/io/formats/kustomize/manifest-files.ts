import type { ReadInput, SourceFile } from "#src/io/import/graph-reader.ts";
import { folderOf, isAbove, isRelativePath, joinPath } from "#src/io/import/paths.ts";
import { ReadError } from "#src/io/import/read-error.ts";
import { parseYaml } from "../workloads/parse-yaml.ts";
import { ReadBudget } from "../workloads/read-budget.ts";
import { collect, nodeAt, textAt, type YamlNode } from "../workloads/yaml-node.ts";
import { kustomizationNames } from "./kustomization-file.ts";
import { mapValues } from "./patches.ts";

/** These kinds say nothing about the architecture, and their definitions are most of a large file. */
export const irrelevantKinds: RegExp = /^kind: *(?:CustomResourceDefinition|(?:Cluster)?Role|PrometheusRule)$/m;

/** Replaces the irrelevant documents with empty lines, so that they need no parsing and the line numbers stay. */
export const relevantDocuments = (text: string): readonly string[] =>
  text
    .split(/^(?=---(?: |$))/m)
    .map((document) => (irrelevantKinds.test(document) ? document.replace(/.+/g, "") : document));

function unwrapLists(node: YamlNode): readonly YamlNode[] {
  const isList = /List$|^Template$/.test(textAt(node, "kind") ?? "");
  const items = node.items ?? (isList ? collect(node, "items objects") : undefined);
  return items?.flatMap(unwrapLists) ?? (node.fields ? [node] : []);
}

export function pathOf({ text = "", at }: YamlNode): string | undefined {
  return isRelativePath(text) ? joinPath(folderOf(at.file), text) : undefined;
}

/** Finds the files that kustomizations refer to, and parses each one once. */
export class ManifestFiles {
  readonly budget = new ReadBudget();
  readonly listing: { folders: string[]; missing: string[] } = { folders: [], missing: [] };
  readonly #parsed = new Map<SourceFile, readonly YamlNode[]>();
  readonly #findFile: ReadInput["findFile"];

  constructor(findFile: ReadInput["findFile"]) {
    this.#findFile = findFile;
  }

  parse(file: SourceFile): readonly YamlNode[] {
    return this.#parsed.getOrInsertComputed(file, () =>
      parseYaml({ path: file.path, text: relevantDocuments(file.text).join("") }, this.budget).flatMap(unwrapLists),
    );
  }

  /** Returns the file that a path in a kustomization refers to. For a folder, that's its kustomization. */
  find(reference: YamlNode, isHidden = false): SourceFile | undefined {
    const path = pathOf(reference);
    if (path === undefined) return undefined;
    const inFolder = () => kustomizationNames.flatMap((name) => this.#findFile(joinPath(path, name), isHidden) ?? []);
    return this.#findFile(path, isHidden) ?? inFolder()[0];
  }

  require(reference: YamlNode): SourceFile {
    const file = this.find(reference);
    if (file !== undefined) return file;
    const path = pathOf(reference);
    const { text = "", at } = reference;
    // A URL or a misplaced value can contain a secret.
    const name = /^[\p{L}\d_ ./\\~-]{1,200}$/u.test(text) ? `"${text}"` : "on this line";
    const cause =
      path === undefined || isAbove(path)
        ? "is missing or outside the imported folder. Check the path, import the parent folder"
        : "isn't among the imported files. Check the path, import the folder that has it";
    const message = `The Kustomize path ${name} ${cause}, or import the output of "kubectl kustomize FOLDER".`;
    throw new ReadError(message, at, path);
  }

  /** Returns the documents of an entry that has either a path or inline YAML. */
  documentsOf(entry: YamlNode): readonly YamlNode[] {
    const value = nodeAt(entry, "path") ?? nodeAt(entry, "patch") ?? entry;
    const { text, at } = value;
    if (text === undefined) return [entry];
    if (!/[\n{]/.test(text)) return this.parse(this.require(value));
    try {
      return this.parse({ path: at.file, text }).map((node) => mapValues(node, (child) => ({ ...child, at })));
    } catch (error) {
      throw error instanceof ReadError ? new ReadError(error.message, at) : error;
    }
  }
}
