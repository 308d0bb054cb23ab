import { catalog, kindDirectory as kinds } from "#library/catalog.ts";
import { findSets } from "#src/analysis/sets/find-sets.ts";
import { primariesOfReplicas } from "#src/analysis/sets/primaries-of-replicas.ts";
import { findShardLabels } from "#src/analysis/sets/shard-labels.ts";
import { applyEach } from "#src/core/design/commands/command-result.ts";
import { removeItems } from "#src/core/design/commands/remove-items.ts";
import { reconnectEdge } from "#src/core/design/commands/rewire-commands.ts";
import type { Command, Design, DesignNode } from "#src/core/design/document.ts";
import { distanceBetween, zeroPoint } from "#src/core/design/geometry/box.ts";
import { userSettings } from "#src/core/design/guesses.ts";
import { recordName } from "#src/core/design/names.ts";
import { absolutePosition, callsFrom, connectedNodeIds, edgesTo, isLocked } from "#src/core/design/queries.ts";
import { hasKeys, lookUpAll, minBy } from "#src/core/util/collections.ts";
import type { SessionState } from "#src/editor/session/session.ts";
import { additions, applyAddition, databaseAddition } from "./add-to-database.ts";

/** An offer to turn a Shard or Read replica component into a setting of a database. */
export interface DatabaseOffer {
  readonly label: string;
  readonly node: DesignNode;
  readonly database: DesignNode;
}

/** Returns null if no database fits, if the diagram works as it is, or if a setting can't express the component. */
export function findDatabaseOffer(design: Design, node: DesignNode): DatabaseOffer | null {
  const addition = additions.get(node.kind);
  if (addition === undefined || isPartOfDrawnSet(design, node)) return null;
  const isConfigured = hasKeys(userSettings(node)) || node.settings?.["failoverOnly"] === true;
  const database = chooseDatabase(design, node);
  if (database === undefined || isConfigured || isLocked(design, node.id)) return null;
  const callsOthers = callsFrom(design, node.id).some(({ target }) => target !== database.id);
  const hasOtherOwner = lookUpAll(design.nodes, [...connectedNodeIds(design, node.id)]).some(
    ({ id, kind }) => id !== database.id && (kind === "shard-router" || catalog.get(kind)?.role === "store"),
  );
  const isPlacedApart = node.parent !== undefined && node.parent !== database.parent;
  if (callsOthers || hasOtherOwner || isPlacedApart) return null;
  return { label: `Make this a ${addition.noun} of ${recordName(database)}`, node, database };
}

/** Several boxes of the type mean that the user is drawing a set, even before they're connected. */
function isPartOfDrawnSet(design: Design, { id, kind }: DesignNode): boolean {
  const hasSibling = [...design.nodes.values()].some((other) => other.kind === kind && other.id !== id);
  if (hasSibling || findSets(design, catalog).has(id) || primariesOfReplicas(design, catalog).has(id)) return true;
  return [...findShardLabels(design, catalog).values()].some((shardIds) => shardIds.includes(id));
}

/** Prefers a connected database, and then the nearest that a caller uses. Without connections, any database fits. */
function chooseDatabase(design: Design, node: DesignNode): DesignNode | undefined {
  const databases = [...design.nodes.values()].filter(({ id }) => databaseAddition(design, id, node.kind) !== null);
  const neighbors = connectedNodeIds(design, node.id);
  const siblings = databases.filter(({ id }) => edgesTo(design, id).some(({ source }) => neighbors.has(source)));
  const distanceTo = ({ id }: DesignNode): number =>
    distanceBetween(absolutePosition(design, id) ?? zeroPoint, absolutePosition(design, node.id) ?? zeroPoint);
  return databases.find(({ id }) => neighbors.has(id)) ?? minBy(neighbors.size > 0 ? siblings : databases, distanceTo);
}

/** A caller that reached only the component calls the database afterward. */
export const mergeIntoDatabase: Command<DatabaseOffer> = (design, { node, database }) => {
  const connected = new Set([database.id, ...connectedNodeIds(design, database.id)]);
  const moved = edgesTo(design, node.id).filter(({ source }) => !connected.has(source));
  const rewired = applyEach(design, moved, (next, { id }) => reconnectEdge(next, { id, target: database.id, kinds }));
  const removed = rewired.ok ? removeItems(rewired.value, { ids: [node.id] }) : rewired;
  return removed.ok ? applyAddition(removed.value, { id: database.id, kind: node.kind }) : removed;
};

/** Returns the offer for the selected component, or for an end of the selected connection. */
export function selectedOffer({ design, selectedNodes, selectedEdges, saveState }: SessionState): DatabaseOffer | null {
  if (selectedNodes.size + selectedEdges.size !== 1 || saveState.state === "read-only") return null;
  const ends = lookUpAll(design.edges, [...selectedEdges]).flatMap(({ source, target }) => [target, source]);
  const nodes = lookUpAll(design.nodes, [...selectedNodes, ...ends]);
  return nodes.flatMap((node) => findDatabaseOffer(design, node) ?? [])[0] ?? null;
}
