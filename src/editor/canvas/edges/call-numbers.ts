import { catalog } from "#library/catalog.ts";
import { resolveWithoutRoutes } from "#src/analysis/compile/journey-calls.ts";
import { groupByOrder } from "#src/analysis/compile/resolve/call-group.ts";
import { sharedCallNumbers } from "#src/analysis/editing/journeys/call-order.ts";
import { isCallerListed } from "#src/analysis/metrics/edge-uses.ts";
import { routingDesignOf } from "#src/analysis/paths/routing-design.ts";
import { findShardLabels } from "#src/analysis/sets/shard-labels.ts";
import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { callsFrom, kindOfNode } from "#src/core/design/queries.ts";

export const parallelCallsLabel = "Run calls in parallel";
export const sequentialCallLabel = "Run call sequentially";

export interface NumberedCall {
  readonly id: string;
  readonly number: number;
  readonly target: string;
}

/**
 * Numbers a node's outgoing calls in execution order. Returns an empty list for routers, brokers, and shard labels,
 * which send each request to one target in no fixed order.
 */
export function numberCalls(design: Design, source: string): readonly NumberedCall[] {
  const role = kindOfNode(design, catalog, source)?.role;
  const calls = callsFrom(design, source);
  if (calls.length < 2 || role === "router" || role === "broker") return [];
  if (findShardLabels(design, catalog).has(source)) return [];
  const isListed = isCallerListed(design, source);
  const numbers = isListed ? sharedCallNumbers(design, source) : unlistedCallNumbers(design, source);
  return calls.flatMap(({ id, target }) => {
    const number = numbers.get(id);
    return number === undefined || numbers.size < 2 ? [] : { id, number, target: nodeName(design, target) };
  });
}

/** Uses the compiler's order, in which a cache lookup comes before the call that depends on it. */
function unlistedCallNumbers(design: Design, source: string): ReadonlyMap<string, number> {
  const resolution = resolveWithoutRoutes(routingDesignOf(design), catalog) ?? resolveWithoutRoutes(design, catalog);
  const outgoing = resolution?.resolved.edges.filter(({ edge }) => edge.source === source) ?? [];
  return new Map(
    groupByOrder(outgoing, outgoing).flatMap(({ edges }, index) => edges.map(({ edge }) => [edge.id, index + 1])),
  );
}
