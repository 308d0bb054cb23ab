import { kindDirectory } from "#library/catalog.ts";
import { cardHeightFor } from "#src/analysis/appearance/card-content.ts";
import { formatNameList } from "#src/core/component-api/rules/rule-helpers.ts";
import type { Design, DesignNode } from "#src/core/design/document.ts";
import { nextId, toIdSlug } from "#src/core/design/ids.ts";
import { limits } from "#src/core/design/limits.ts";
import { nodeSize } from "#src/core/design/node-sizes.ts";
import { checkWebLink } from "#src/core/design/text/parse-link.ts";
import { addTo, definedFields, keyBy, maxOf } from "#src/core/util/collections.ts";
import { formatCount, toSingleLine } from "#src/core/util/format.ts";
import { applySizes } from "./apply-sizes.ts";
import type { ImportRows } from "./import-rows.ts";
import type { ImportedComponent, ImportedGraph } from "./imported-graph.ts";
import { formatOrigin } from "./provenance.ts";
import { resolveKind } from "./resolve-kind.ts";

export interface BuiltNode {
  readonly component: ImportedComponent;
  readonly node: DesignNode;
}

/** One graph on its way into a design, which is empty for a new import. */
export interface Layer {
  readonly graph: ImportedGraph;
  readonly current: Design;
  /** The node that each component already has in `current`, by key. */
  readonly matches: ReadonlyMap<string, DesignNode>;
  readonly mainFile: string;
  readonly isFolder?: boolean;
  /** True for traces, which add and measure but never remove. */
  readonly isMeasured: boolean;
  readonly rows: ImportRows;
}

/** Returns the components that the user's answers leave in the design, by key. Groups precede their members. */
export function buildNodes(layer: Layer): ReadonlyMap<string, BuiltNode> {
  const all = keyBy(layer.graph.components, (component) => component.key);
  const ids = assignIds([...all.values()], layer);
  const ancestors = new Map(
    [...all.values()].map((component) => [component, groupsAround(component, all, layer.rows)]),
  );
  const kept = new Set([...all.values()].filter((component) => isKept(component, layer)));
  const groupsOf = (list: Iterable<ImportedComponent>) =>
    new Set([...list].flatMap((component) => (component.isGroup === true ? [] : (ancestors.get(component) ?? []))));
  const filled = groupsOf(kept);
  for (const group of groupsOf(all.values())) if (!filled.has(group)) kept.delete(group);

  const built = new Map<string, BuiltNode>();
  for (const component of kept) {
    const groups = (ancestors.get(component) ?? []).filter((group) => kept.has(group)).reverse();
    for (const [index, member] of [...groups, component].entries()) {
      if (built.has(member.key)) continue;
      const [id = "", parent] = [member, groups[index - 1]].map((item) => item && ids.get(item.key));
      built.set(member.key, { component: member, node: toNode(member, id, parent, layer) });
    }
  }
  for (const [key, { component, node }] of built)
    if (component.isHost === true) built.set(key, { component, node: withSharedCores(node, built) });
  return built;
}

/** Gives a host the cores that each of its members would have alone. The analysis then shares and bills them once. */
function withSharedCores(host: DesignNode, built: ReadonlyMap<string, BuiltNode>): DesignNode {
  const members = [...built.values()].filter(({ node }) => node.parent === host.id);
  const cores = maxOf(members, ({ node }) => totalCpus(node), 0);
  const settings = { purpose: "shared host", cores: Math.ceil(cores) };
  return kindDirectory.checkSettings(host.kind, settings).length === 0 ? { ...host, settings } : host;
}

function totalCpus({ kind, settings = {} }: DesignNode): number {
  const numberOf = (key: string): number | null | undefined => kindDirectory.numberOf(kind, settings, key);
  return (numberOf("cpusPerInstance") ?? 0) * (numberOf("maxInstances") ?? numberOf("instances") ?? 1);
}

/** Skipped components get IDs too, so that including one doesn't change the IDs that other answers refer to. */
function assignIds(components: readonly ImportedComponent[], { current, matches }: Layer): ReadonlyMap<string, string> {
  const used = new Set<string>();
  const counts = new Map<string, number>();
  return new Map(
    components.map(({ key, name }) => {
      const slug = toIdSlug(name);
      const count = addTo(counts, slug, 1);
      const id = matches.get(key)?.id ?? nextId(current, count === 1 ? slug : `${slug.slice(0, 42)}-${count}`, used);
      used.add(id);
      return [key, id];
    }),
  );
}

function isKept({ key, name, at, guess, skipped }: ImportedComponent, layer: Layer): boolean {
  const row = { id: `component:${key}`, title: toLabel(name), at };
  if (skipped !== undefined)
    return layer.rows.toggle("skipped", { ...row, reason: skipped }, layer.matches.get(key)?.from !== undefined);
  if (guess === undefined) return true;
  const { components, connections } = layer.graph;
  const calls = connections.filter((call) => call.target === key && !call.skipped);
  const callerKeys = new Set(calls.map(({ source }) => source));
  const callers = components.flatMap((each) => (callerKeys.has(each.key) && !each.skipped ? toLabel(each.name) : []));
  const title = callers.length === 0 ? row.title : `Calls from ${formatNameList(callers)} to ${row.title}`;
  return layer.rows.toggle("guessed", { ...row, title, reason: guess }, true);
}

/** Returns the enclosing groups, innermost first. The list ends at a cycle or at the depth limit. */
function groupsAround(
  component: ImportedComponent,
  all: ReadonlyMap<string, ImportedComponent>,
  rows: ImportRows,
): readonly ImportedComponent[] {
  const groups = new Set<ImportedComponent>();
  const parentOf = ({ parent }: ImportedComponent) => (parent === undefined ? parent : all.get(parent));
  let next = parentOf(component);
  while (next?.isGroup === true && next !== component && !groups.has(next)) {
    if (groups.size === limits.depth / 2) {
      rows.warnTruncated(`Groups that are nested more than ${groups.size} levels deep were flattened.`);
      break;
    }
    groups.add(next);
    next = parentOf(next);
  }
  return [...groups];
}

export const toLabel = (text: string): string => toSingleLine(text.slice(0, limits.labelLength));

export function warnIfShortened(
  text: string | undefined,
  limit: "labelLength" | "textFieldLength",
  rows: ImportRows,
): void {
  const noun = limit === "labelLength" ? "Names and labels" : "Notes and descriptions";
  if (text !== undefined && text.length > limits[limit])
    rows.warnTruncated(`${noun} were shortened to ${formatCount(limits[limit])} characters.`);
}

/** Makes a card tall enough for its description. */
export function fitDescription(node: DesignNode): DesignNode {
  if (node.description === undefined) return node;
  const { width, height } = node.size ?? nodeSize;
  const needed = cardHeightFor(node.description, width);
  return needed > height ? { ...node, size: { width, height: needed } } : node;
}

function toNode(component: ImportedComponent, id: string, parent: string | undefined, layer: Layer): DesignNode {
  const { kind, product, isGuessed } = resolveKind(component);
  const { key, at, subtitle, description, isGroup, shape, appearance } = component;
  const hasIcon = shape === undefined || (appearance?.iconId ?? appearance?.image) !== undefined;
  const cardStyle = appearance?.isIcon && hasIcon && !isGroup ? ("icon" as const) : undefined;
  warnIfShortened(component.name, "labelLength", layer.rows);
  warnIfShortened(description, "textFieldLength", layer.rows);
  const checkedLink = checkWebLink(component.link ?? "");
  const link = checkedLink.ok ? checkedLink.value : undefined;
  if (component.link && !checkedLink.ok)
    layer.rows.warnTruncated(`Invalid links were left out. Expected ${checkedLink.problem}.`);
  const node = fitDescription({
    id,
    kind,
    name: toLabel(component.name),
    ...definedFields({ product: shape ? undefined : product, parent, shape, icon: appearance?.iconId, cardStyle }),
    ...(link && { link }),
    ...(subtitle && { description: subtitle.slice(0, limits.textFieldLength) }),
    ...(description && { reason: description.slice(0, limits.textFieldLength) }),
    guessed: isGuessed ? { kind: "name" } : {},
    from: formatOrigin(key, at, layer.mainFile),
  });
  if (isGroup === true || shape !== undefined) return node;
  // A generic box has no settings, so a component with a size is at least a service.
  const isSized = kind === "undecided" && component.sizes !== undefined;
  const sized = applySizes(isSized ? { ...node, kind: "service" } : node, component);
  layer.rows.skipLimits(node, [...(component.unread ?? []), ...sized.unread], at);
  return sized.node;
}
