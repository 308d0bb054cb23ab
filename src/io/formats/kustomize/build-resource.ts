import { sumBy } from "#src/core/util/collections.ts";
import { memoize } from "#src/core/util/memoize.ts";
import { ReadError } from "../../import/read-error.ts";
import type { ReadBudget } from "../workloads/read-budget.ts";
import { nodeAt, type OptionalNode, textAt, type YamlNode } from "../workloads/yaml-node.ts";
import { type Edit, editAt } from "./patches.ts";

/** Counts the values in a node, and one more for every 100 characters. */
export const sizeOf: (node: YamlNode) => number = memoize(
  (node: YamlNode) =>
    1 + (node.text?.length ?? 0) / 100 + sumBy([...(node.items ?? node.fields?.values() ?? [])], sizeOf),
);

/** A manifest during a build. Patches and references can use any name that it has had. */
export class BuildResource {
  readonly kinds = new Set<string>();
  readonly names = new Set<string>();
  readonly namespaces = new Set<string>();
  /** The prefixes and suffixes so far, which tell apart the copies of a base that's included twice. */
  affixes = "";
  node: YamlNode;
  readonly #budget: ReadBudget;

  constructor(node: YamlNode, budget: ReadBudget) {
    this.node = node;
    this.#budget = budget;
    this.replace(node);
  }

  get kind(): string {
    return textAt(this.node, "kind") ?? "";
  }

  get name(): string {
    return textAt(this.node, "metadata", "name") ?? "";
  }

  get namespace(): string {
    return textAt(this.node, "metadata", "namespace") ?? "default";
  }

  /** Charges for the whole manifest, because each copy of a value into itself doubles its size. */
  replace(node: YamlNode): void {
    this.#budget.spend(sizeOf(node), 0, node.at);
    this.#set(node);
  }

  /** @param path has "/" between its steps, and "\/" inside one */
  edit(path: string, edit: Edit, creates = false): void {
    const steps = path.split(/(?<!\\)\//).map((step) => step.replace(/\\|\[\]$/g, ""));
    this.#budget.spend(1, 0, this.node.at);
    this.#set(editAt(this.node, steps, edit, creates));
  }

  #set(node: YamlNode): void {
    this.node = node;
    this.kinds.add(this.kind);
    this.names.add(this.name);
    this.namespaces.add(this.namespace);
  }

  /** Returns true if a target, such as that of a patch, selects the resource. */
  matches(target: OptionalNode): boolean {
    this.#budget.spend(0.5, 0, this.node.at);
    const [version = "", group = ""] = (textAt(this.node, "apiVersion") ?? "").split("/").reverse();
    const values = {
      kind: this.kinds,
      name: this.names,
      namespace: this.namespaces,
      group: [group],
      version: [version],
    };
    return (
      Object.entries(values).every(([key, texts]) => matchesPattern([...texts], nodeAt(target, key))) &&
      ["label", "annotation"].every((type) =>
        matchesSelector(nodeAt(this.node, "metadata", `${type}s`), textAt(target, `${type}Selector`) ?? ""),
      )
    );
  }
}

/** Go matches in linear time and JavaScript doesn't, so a pattern can have only a few repetitions, and no nested one. */
export function matchesPattern(texts: readonly string[], pattern: OptionalNode): boolean {
  if (!pattern?.text || texts.includes(pattern.text)) return true;
  const { text, at } = pattern;
  if (/^[\w-]+$/.test(text)) return false;
  try {
    if (text.length < 500 && !/\)[*+{]/.test(text) && text.split(/[*+{?(]/).length <= 5)
      return texts.some((name) => name.length < 100 && new RegExp(`^(?:${text})$`).test(name));
  } catch {
    // An invalid pattern gets the same error.
  }
  throw new ReadError("The name pattern is invalid or too complex.", at);
}

function matchesSelector(labels: OptionalNode, selector: string): boolean {
  return (selector.slice(0, 1000).match(/(?:\([^()]*\)|[^,(])+/g) ?? []).every((term) => {
    const [, not, key = "", operator, list = ""] = /^(!?)([\w./-]*) *(!=|==?|in|notin)?(.*)/.exec(term.trim()) ?? [];
    const value = textAt(labels, key);
    const values = list.replace(/[()\s]/g, "").split(",");
    const isFound = value !== undefined && (!operator || values.includes(value));
    return isFound !== (not === "!" || operator === "!=" || operator === "notin");
  });
}
