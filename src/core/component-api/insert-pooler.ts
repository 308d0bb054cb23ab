import type { DesignEdit } from "#src/core/design/design-edit.ts";
import type { DesignNode } from "#src/core/design/document.ts";
import { definedFields } from "#src/core/util/collections.ts";
import { clamp } from "#src/core/util/numbers.ts";

/** Two instances, so that the pooler isn't a single point of failure. */
const instances = 2;

interface PoolerOptions {
  /** IDs of the edges to the database that go through the pooler instead. They keep their settings. */
  readonly edges: readonly string[];
  /** The most connections that the pooler may open to the database, over all instances. */
  readonly connections: number;
  readonly isIdTaken: (id: string) => boolean;
}

/** Returns the edit that puts a connection pooler in transaction mode in front of a database. */
export function insertPooler(database: DesignNode, { edges, connections, isIdTaken }: PoolerOptions): DesignEdit {
  let id = `${database.id}-pooler`;
  for (let suffix = 2; isIdTaken(id) || isIdTaken(`${id}-pool`); suffix++) id = `${database.id}-pooler-${suffix}`;
  const count = clamp(connections, 1, instances);
  const settings = { instances: count, poolSize: Math.max(1, Math.floor(connections / count)) };
  const { parent } = database;
  return {
    newNodes: [{ id, kind: "connection-pooler", name: "Pooler", settings, ...definedFields({ parent }) }],
    newEdges: [{ id: `${id}-pool`, source: id, target: database.id }],
    edgeTargets: Object.fromEntries(edges.map((edge) => [edge, id])),
  };
}
