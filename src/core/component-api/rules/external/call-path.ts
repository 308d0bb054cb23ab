import { minOf } from "#src/core/util/collections.ts";
import { isActiveSyncCall } from "../node-queries.ts";
import type { CallFacts, NodeFacts } from "../rule-facts.ts";

/**
 * A synchronous path to a third-party service: the originating node's call, then the calls of any routers and proxies
 * in between.
 */
export interface CallPath {
  readonly from: NodeFacts;
  readonly call: CallFacts;
  readonly calls: readonly CallFacts[];
}

export function callPathsTo(node: NodeFacts, visited: ReadonlySet<NodeFacts> = new Set([node])): readonly CallPath[] {
  return node.callers.filter(isActiveSyncCall).flatMap((call): readonly CallPath[] => {
    const { from } = call;
    if (call.condition === "fallback" || from.role === "source" || visited.has(from)) return [];
    if (from.role !== "router" && from.role !== "cache") return [{ from, call, calls: [call] }];
    return callPathsTo(from, new Set([...visited, from])).map((path) => ({ ...path, calls: [...path.calls, call] }));
  });
}

export const hasBreaker = ({ calls }: CallPath): boolean => calls.some(({ hasCircuitBreaker }) => hasCircuitBreaker);

/** Returns the caller's maximum wait across all attempts, or infinity if there's no timeout. */
export function maxPathWaitMs({ calls }: CallPath): number {
  return minOf(calls, ({ timeoutMs, retries }) =>
    timeoutMs === null ? Number.POSITIVE_INFINITY : timeoutMs * (retries + 1),
  );
}
