import { insertPooler } from "#src/core/component-api/insert-pooler.ts";
import { put } from "#src/core/design/commands/command-result.ts";
import { isOnCanvas } from "#src/core/design/ids.ts";
import { recommendedPoolSize } from "#src/core/engine/sizing/server-count.ts";
import { utilizationTarget } from "#src/core/engine/sizing/sizing-policy.ts";
import { containerFor } from "#src/core/sizing/data-access.ts";
import type { Propose } from "#src/core/sizing/move-context.ts";
import { definedFields } from "#src/core/util/collections.ts";
import { formatCount } from "#src/core/util/format.ts";
import {
  assumedConnectionLimit,
  assumedPoolSize,
  clientEdges,
  hasConnectionLimit,
  isPooler,
} from "./connection-limits.ts";
import { companionName, redirectEdge } from "./graph-edits.ts";

export const proposePooler: Propose = (context, database) => {
  const edges = hasConnectionLimit(database) ? clientEdges(context.compiled.resolved, database) : [];
  if (edges.length === 0 || edges.some(({ source }) => isPooler(source))) return null;
  const { maxConnections, concurrency } = database.settings;
  const limit = typeof maxConnections === "number" ? maxConnections : assumedConnectionLimit;
  const name = context.nameOf(database);
  const unpooled = edges.filter(({ connectionPool }) => connectionPool === null).map(({ source }) => source);
  const hasFunctions = unpooled.some(({ kind }) => kind.id === "serverless-function");
  const hasServers = unpooled.some(({ kind }) => kind.id !== "serverless-function");
  return {
    describe: () => ({
      title: `Add a connection pooler in front of ${name}`,
      tradeOff:
        "Each query makes an extra network hop. Transaction pooling breaks session state, such as advisory locks, temporary tables, and LISTEN.",
      assumptions: [
        ...(hasServers ? [`Each instance that calls ${name} opens up to ${assumedPoolSize} connections.`] : []),
        ...(hasFunctions ? [`Each running function instance opens one connection to ${name}.`] : []),
        ...(limit === maxConnections ? [] : [`${name} accepts ${formatCount(limit)} connections per server.`]),
      ],
    }),
    apply(original) {
      const { parent: _parent, ...unplaced } = database.node;
      const parent = containerFor(context, database);
      const edit = insertPooler(
        { ...unplaced, ...definedFields({ parent }) },
        {
          edges: edges.map(({ edge }) => edge.id),
          // Either of the two instances can keep the database's cores busy.
          connections: Math.min(Math.floor(limit * utilizationTarget), 2 * recommendedPoolSize(Number(concurrency), 1)),
          isIdTaken: (id) => isOnCanvas(original, id),
        },
      );
      let design = original;
      for (const node of edit.newNodes ?? [])
        design = {
          ...design,
          nodes: put(design.nodes, { ...node, name: companionName(design, database.node, "pooler") }),
        };
      for (const edge of edit.newEdges ?? []) design = { ...design, edges: put(design.edges, edge) };
      for (const [id, target] of Object.entries(edit.edgeTargets ?? {})) design = redirectEdge(design, id, target);
      return design;
    },
  };
};
