import type { DesignNode } from "#src/core/design/document.ts";
import { toIdSlug } from "#src/core/design/ids.ts";
import { limits } from "#src/core/design/limits.ts";
import { createUniqueNamer, toSingleLine } from "../formats/export-outline.ts";
import { applySizes } from "./apply-sizes.ts";
import type { ImportRows } from "./import-rows.ts";
import type { ImportedComponent, ImportedGraph } from "./imported-graph.ts";
import { resolveKind } from "./resolve-kind.ts";

export interface BuiltNode {
  readonly component: ImportedComponent;
  readonly node: DesignNode;
}

/** Returns the components that the user's answers leave in the design, by key. Groups precede their members. */
export function buildNodes({ components }: ImportedGraph, rows: ImportRows): ReadonlyMap<string, BuiltNode> {
  const all = new Map(components.map((component) => [component.key, component]));
  const uniqueId = createUniqueNamer("-");
  // Skipped components get IDs too, so that including one doesn't change the IDs that other answers refer to.
  const ids = new Map([...all.values()].map(({ key, name }) => [key, uniqueId(toIdSlug(name))]));
  const ancestors = new Map([...all.values()].map((component) => [component, groupsAround(component, all)]));
  const kept = new Set([...all.values()].filter((component) => isKept(component, ids.get(component.key) ?? "", rows)));
  const groupsOf = (list: Iterable<ImportedComponent>) =>
    new Set([...list].flatMap((component) => (component.isGroup === true ? [] : (ancestors.get(component) ?? []))));
  const filled = groupsOf(kept);
  for (const group of groupsOf(all.values())) if (!filled.has(group)) kept.delete(group);

  const built = new Map<string, BuiltNode>();
  const add = (component: ImportedComponent, parent: ImportedComponent | undefined): void => {
    const { key } = component;
    if (!built.has(key))
      built.set(key, { component, node: toNode(component, ids.get(key) ?? "", parent && ids.get(parent.key)) });
  };
  for (const component of kept) {
    const groups = (ancestors.get(component) ?? []).filter((group) => kept.has(group)).reverse();
    for (const [index, member] of [...groups, component].entries()) add(member, groups[index - 1]);
  }
  return built;
}

function isKept({ key, name, at, guess, skipped }: ImportedComponent, nodeId: string, rows: ImportRows): boolean {
  const row = { id: `component:${key}`, title: name, nodeId, ...(at && { at }) };
  if (skipped !== undefined) return rows.toggle("skipped", { ...row, reason: skipped }, false);
  return guess === undefined || rows.toggle("guessed", { ...row, reason: guess }, true);
}

/** Returns the enclosing groups, innermost first. The list ends at a cycle or at the depth limit. */
function groupsAround(
  component: ImportedComponent,
  all: ReadonlyMap<string, ImportedComponent>,
): readonly ImportedComponent[] {
  const groups = new Set<ImportedComponent>();
  let next = component.parent === undefined ? undefined : all.get(component.parent);
  while (next?.isGroup === true && next !== component && !groups.has(next) && groups.size < limits.depth / 2) {
    groups.add(next);
    next = next.parent === undefined ? undefined : all.get(next.parent);
  }
  return [...groups];
}

export const toLabel = (text: string): string => toSingleLine(text.slice(0, limits.labelLength));

function toNode(component: ImportedComponent, id: string, parent: string | undefined): DesignNode {
  const { kind, product, isGuessed } = resolveKind(component);
  const { description, isGroup } = component;
  const node: DesignNode = {
    id,
    kind,
    name: toLabel(component.name),
    ...(product !== undefined && { product }),
    ...(parent !== undefined && { parent }),
    ...(description && { reason: description.slice(0, limits.textFieldLength) }),
    guessed: isGuessed ? { kind: "name" } : {},
  };
  if (isGroup === true) return node;
  // A generic box has no settings, so a component with a size is at least a service.
  const isSized = kind === "undecided" && component.sizes !== undefined;
  return applySizes(isSized ? { ...node, kind: "service" } : node, component);
}
