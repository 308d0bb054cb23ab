import type { ReadBudget } from "./read-budget.ts";
import type { OptionalNode, YamlNode } from "./yaml-node.ts";

export interface MergeRules {
  readonly budget: ReadBudget;
  /** Combines the items of two sequences under the mapping key `key`. */
  readonly mergeItems: (base: readonly YamlNode[], override: readonly YamlNode[], key: string) => readonly YamlNode[];
}

/** Merges mappings key by key. The tags `!reset` and `!override` remove and replace a value, as in Compose. */
export function mergeYaml(base: OptionalNode, override: YamlNode, rules: MergeRules, key = ""): YamlNode {
  if (override.tag === "!override") return override;
  rules.budget.spend(sizeOf(base) + sizeOf(override), 0, override.at);
  if (override.fields !== undefined) {
    const fields = new Map(base?.fields);
    for (const [name, value] of override.fields) {
      if (value.tag === "!reset") fields.delete(name);
      else fields.set(name, fields.has(name) ? mergeYaml(fields.get(name), value, rules, name) : value);
    }
    return { at: base?.at ?? override.at, fields };
  }
  if (override.items !== undefined && base?.items !== undefined)
    return { at: override.at, items: rules.mergeItems(base.items, override.items, key) };
  // An empty key, such as "environment:", changes nothing.
  const isEmpty = override.text === undefined && override.items === undefined;
  return isEmpty && base !== undefined && base.text === undefined ? base : override;
}

const sizeOf = (node: OptionalNode): number => node?.fields?.size ?? node?.items?.length ?? 0;
