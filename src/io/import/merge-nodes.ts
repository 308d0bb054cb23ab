import { catalog, kindDirectory } from "#library/catalog.ts";
import { omit } from "#src/core/design/commands/command-result.ts";
import { removeItems } from "#src/core/design/commands/remove-items.ts";
import type { Design, DesignNode } from "#src/core/design/document.ts";
import { ancestorsOf, journeySources } from "#src/core/design/queries.ts";
import { excluding, idsOf } from "#src/core/util/collections.ts";
import { valueOrNull } from "#src/core/util/result.ts";
import { withoutGuessedSettings } from "../text-syntax/plan-settings.ts";
import { type BuiltNode, fitDescription, type Layer } from "./build-nodes.ts";
import { indexNeighbors } from "./find-islands.ts";
import { maskOf } from "./mask-import-history.ts";
import { mergeFacts } from "./merge-facts.ts";
import { userRoutedEdgeIds } from "./merge-routes.ts";
import { factsOf, hasUserValues, importedFactsOf, linkedKeysOf, parseOrigin } from "./provenance.ts";
import { findAbsent, type IsOwn } from "./source-files.ts";
import { listedKeysOf, storeListing } from "./source-listing.ts";
import { withStyle } from "./with-style.ts";

/** Adds, changes, and removes the design's components as the source requires. */
export function mergeNodes(layer: Layer, built: ReadonlyMap<string, BuiltNode>, isOwn: IsOwn): Design {
  const { current, matches, rows, isMeasured } = layer;
  const nodes = new Map(current.nodes);
  const design = { ...current, nodes };
  const removedKeys = findRemovedKeys(layer, built, isOwn);
  const links = linkedKeys(layer);
  const { pages, missingInputs = [] } = layer.graph;
  const page = pages?.names[pages.selected]?.slice(0, 200);
  // Nothing in the design came from an input that every import lacked. The first component lists those.
  const earlier = [...matches.values()].filter(isOwn).flatMap(({ imported }) => imported?.["missing"]);
  rows.lostInputs = missingInputs.filter((name) => earlier.length > 0 && !earlier.includes(name));
  const missing = excluding(missingInputs, rows.lostInputs).slice(0, 20);
  const [listingKey] = missing.length > 0 ? built.keys() : [];
  const importedIds: string[] = [];
  for (const [key, { component, node: declared }] of built) {
    const mine = matches.get(key);
    // A member's import history keeps a deleted group, so that later updates leave the group out too.
    const keepsParent = nodes.has(declared.parent ?? "") || wasImportedIn(mine, declared.parent, isOwn);
    const node = keepsParent ? declared : omit(declared, "parent");
    const linked = [...(links.get(key) ?? [])];
    const context = {
      ...(linked.length > 0 && { linked }),
      ...(page && { page }),
      ...(node.reason && { rationale: maskOf(node.reason) }),
      ...(key === listingKey && { missing }),
    };
    const provenance = (facts = factsOf(node)) => ({ from: node.from ?? "", imported: { ...facts, ...context } });
    const row = {
      id: key,
      title: mine?.name ?? node.name ?? "",
      at: component.at,
    };
    if (mine === undefined) {
      const wasRemoved = removedKeys.has(key) && component.skipped === undefined;
      const reason = wasRemoved ? "You left it out earlier" : (component.guess ?? catalog.get(node.kind)?.title ?? "");
      if (rows.change({ ...row, id: `add:${key}`, change: "added", reason }, !wasRemoved)) {
        nodes.set(node.id, { ...withStyle(node, component.style), ...provenance() });
        importedIds.push(node.id);
      }
      continue;
    }
    const base = isOwn(mine) && (!isMeasured || parseOrigin(mine)?.key === key) ? importedFactsOf(mine) : null;
    const repair = (changed: DesignNode) =>
      repairNode(changed.description === mine.description ? changed : fitDescription(changed), mine, design);
    const { merged, facts } = mergeFacts(mine, node, { base, row, rows, repair });
    // Traces only measure a component, and another file's component keeps following that file.
    const follows = base !== null || (mine.from === undefined && !isMeasured);
    nodes.set(mine.id, follows ? { ...merged, ...provenance(facts) } : merged);
    if (follows) importedIds.push(mine.id);
  }
  const sourceKeys = [...built].flatMap(([key, { component }]) => (component.skipped === undefined ? key : []));
  storeListing(nodes, importedIds, sourceKeys);
  return isMeasured ? design : removeMissing(design, built, layer, isOwn);
}

/**
 * Returns the keys of the components that an earlier import had and the design lacks. If the user deleted every
 * holder of the listing, a former neighbor or member still records one.
 */
function findRemovedKeys(layer: Layer, built: ReadonlyMap<string, BuiltNode>, isOwn: IsOwn): ReadonlySet<string> {
  const { current, matches } = layer;
  const linked = [...current.nodes.values()].filter(isOwn).flatMap(linkedKeysOf);
  // A component that left the source has an outdated listing.
  const listed = [...matches.values()].filter(isOwn).flatMap(listedKeysOf);
  const knownKeys = new Set([...linked, ...listed]);
  const membersByGroup = Map.groupBy([...built.keys()], (key) => built.get(key)?.node.parent);
  const removed = new Set<string>();
  // In reverse, members precede their groups.
  for (const [key, { node }] of [...built].reverse()) {
    if (matches.has(key)) continue;
    const members = membersByGroup.get(node.id) ?? [];
    const wasKnown = knownKeys.has(key) || knownKeys.has(maskOf(key));
    const hadMember = members.some((member) => wasImportedIn(matches.get(member), node.id, isOwn));
    const hasOnlyRemoved = members.length > 0 && members.every((member) => removed.has(member));
    if (wasKnown || hadMember || hasOnlyRemoved) removed.add(key);
  }
  return removed;
}

function wasImportedIn(node: DesignNode | undefined, groupId: string | undefined, isOwn: IsOwn): boolean {
  const parent = node && isOwn(node) ? node.imported?.["parent"] : undefined;
  return parent !== undefined && groupId !== undefined && maskOf(parent) === maskOf(groupId);
}

function linkedKeys({ graph: { components, connections } }: Layer): ReadonlyMap<string, ReadonlySet<string>> {
  const keys = new Set(components.flatMap(({ key, skipped }) => (skipped ? [] : key)));
  return indexNeighbors(
    connections.map(({ source, target, skipped }) =>
      !skipped && keys.has(source) && keys.has(target) ? [source, target] : [],
    ),
  );
}

/** Drops what no longer fits a changed node: its guessed settings, its position, or the settings of its old type. */
function repairNode(changed: DesignNode, before: DesignNode, design: Design): DesignNode | null {
  const { id, kind, parent } = changed;
  if (parent !== undefined && (parent === id || ancestorsOf(design, parent).includes(id))) return null;
  const node = withoutGuessedSettings(parent === before.parent ? changed : omit(changed, "position"));
  if (kindDirectory.checkSettings(kind, node.settings ?? {}).length === 0)
    return kind === before.kind ? node : omit(node, "ranges");
  if (kind === before.kind) return null;
  let settings = {};
  for (const [key, value] of Object.entries(node.settings ?? {}))
    if (kindDirectory.checkSettings(kind, { ...settings, [key]: value }).length === 0)
      settings = { ...settings, [key]: value };
  return { ...omit(node, "ranges"), settings };
}

/** Removes the components that left the source. One that the user changed stays, unless the user turns that on. */
function removeMissing(design: Design, built: ReadonlyMap<string, BuiltNode>, layer: Layer, isOwn: IsOwn): Design {
  const { rows, matches } = layer;
  const builtIds = new Set([...built.values()].map(({ node }) => node.id));
  const leftOutIds = new Set(idsOf([...matches.values()]));
  const routedIds = userRoutedEdgeIds(design);
  const userEdges = [...design.edges.values()].filter(
    (edge) => edge.from === undefined || routedIds.has(edge.id) || hasUserValues(edge),
  );
  const usedIds = new Set([...userEdges.flatMap(({ source, target }) => [source, target]), ...journeySources(design)]);
  const nodes = new Map(design.nodes);
  const ids: string[] = [];
  for (const node of design.nodes.values()) {
    // A copy of an imported component has the same key as the original.
    if (!isOwn(node) || builtIds.has(node.id) || built.has(parseOrigin(node)?.key ?? "")) continue;
    const { id, name = id, locked, monthlyCost, failureAnswers, measurements, traits } = node;
    const hasAdditions =
      usedIds.has(id) || (locked ?? monthlyCost ?? failureAnswers ?? measurements ?? traits) !== undefined;
    const isEdited = !leftOutIds.has(id) && (hasAdditions || hasUserValues(node) || hasUserRationale(node));
    const gone = leftOutIds.has(id) ? "Left out of this import" : "No longer in the source";
    const reason = isEdited ? `${gone}, but you changed it` : gone;
    if (rows.change({ id: `remove:${id}`, change: "removed", title: name, reason }, !isEdited)) ids.push(id);
    else nodes.set(id, omit(node, "imported"));
  }
  for (const { id, name = id } of findAbsent(layer, isOwn)) {
    const reason = "Its file isn't in this import";
    if (rows.change({ id: `remove:${id}`, change: "removed", title: name, reason }, false)) ids.push(id);
  }
  return valueOrNull(removeItems({ ...design, nodes }, { ids, children: "lift" })) ?? design;
}

/** A source's description also becomes the rationale, and `imported` has its checksum. */
function hasUserRationale({ reason, imported }: DesignNode): boolean {
  return reason !== undefined && maskOf(reason) !== imported?.["rationale"];
}
