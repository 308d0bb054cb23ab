import { findBackwardLines } from "#src/analysis/inference/orient-lines.ts";
import type { BuiltNode } from "./build-nodes.ts";
import type { ImportRows } from "./import-rows.ts";
import type { ImportedConnection } from "./imported-graph.ts";

/** A connection between two components of the design, from the caller or the broker that delivers. */
export interface Link {
  readonly connection: ImportedConnection;
  readonly source: BuiltNode;
  readonly target: BuiltNode;
}

/** Returns the connections that join two of the built components. */
export function toLinks(connections: readonly ImportedConnection[], built: ReadonlyMap<string, BuiltNode>): Link[] {
  return connections.flatMap((connection) => {
    const [source, target] = [built.get(connection.source), built.get(connection.target)];
    const isDrawnLoop = connection.source === connection.target && connection.isDisplayOnly === true;
    return source && target && (source !== target || isDrawnLoop) ? { connection, source, target } : [];
  });
}

/** Gives undirected lines a direction, and turns a consumer's connection so that messages flow to it. */
export function orientConnections(
  links: readonly Link[],
  built: ReadonlyMap<string, BuiltNode>,
  rows: ImportRows,
): readonly Link[] {
  const lines = links.flatMap((link) => {
    const { isDisplayOnly, isUndirected = false } = link.connection;
    return isDisplayOnly ? [] : { link, source: link.source.node.id, target: link.target.node.id, isUndirected };
  });
  const nodes = new Map([...built.values()].map(({ node }) => [node.id, node]));
  const backward = new Set([...findBackwardLines(lines, nodes)].map(({ link }) => link));
  return links.map((link) => {
    const { connection } = link;
    const reason = connection.consumerEvidence;
    if (reason === undefined) return backward.has(link) ? reversed(link) : link;
    const choice = rows.choose({
      id: `direction:${connection.key}`,
      title: `Direction between ${link.target.node.name} and ${link.source.node.name}`,
      reason,
      options: ["consumer", "producer"],
      at: connection.at,
    });
    if (choice !== 0) rows.declinedIds.add(link.source.node.id);
    return choice === 0 ? reversed(link) : link;
  });
}

function reversed({ connection, source, target }: Link): Link {
  return { connection, source: target, target: source };
}
