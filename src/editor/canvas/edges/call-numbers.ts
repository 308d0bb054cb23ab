import { catalog } from "#library/catalog.ts";
import { callOrderOf } from "#src/core/design/commands/parallel-calls.ts";
import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { callsFrom, kindOfNode } from "#src/core/design/queries.ts";
import { sharedCallNumbers } from "#src/core/editing/journeys/call-order.ts";
import { isCallerListed } from "#src/core/metrics/edge-uses.ts";
import { unique } from "#src/core/util/collections.ts";

export const parallelCallsLabel = "Run calls in parallel";
export const sequentialCallLabel = "Run call sequentially";

export interface NumberedCall {
  readonly id: string;
  readonly number: number;
  readonly target: string;
}

/**
 * Numbers a node's outgoing calls in execution order. Returns an empty list for routers and brokers, which send each
 * request to one target in no fixed order.
 */
export function numberCalls(design: Design, source: string): readonly NumberedCall[] {
  const role = kindOfNode(design, catalog, source)?.role;
  const calls = callsFrom(design, source);
  if (calls.length < 2 || role === "router" || role === "broker") return [];
  if (isCallerListed(design, source)) {
    const numbers = sharedCallNumbers(design, source);
    return calls
      .filter(({ id }) => numbers.size > 1 && numbers.has(id))
      .map(({ id, target }) => ({ id, number: numbers.get(id) ?? 0, target: nodeName(design, target) }));
  }
  const orders = unique(calls.map((edge) => callOrderOf(design, edge))).sort((first, second) => first - second);
  return calls.map((edge) => ({
    id: edge.id,
    number: orders.indexOf(callOrderOf(design, edge)) + 1,
    target: nodeName(design, edge.target),
  }));
}
