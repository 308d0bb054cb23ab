import { readersAt } from "./read-write-operations.ts";
import type { ResolvedDesign, ResolvedEdge } from "./resolved-design.ts";

/**
 * Returns, by node index, the caches that every read has missed before it reaches the node. Null if no read reaches it.
 * Uses the iterative dominator algorithm (F. Allen and J. Cocke, CACM 19, 1976), starting at the clients of read
 * journeys.
 */
export function findUpstreamCacheMisses(resolved: ResolvedDesign): readonly (ReadonlySet<string> | null)[] {
  const missed: (ReadonlySet<string> | null)[] = resolved.nodes.map(() => null);
  const readers = [...resolved.design.journeys.values()].filter(({ operation }) => operation !== "write");
  const pending: number[] = [];
  for (const { source } of readers) {
    const node = resolved.nodeById.get(source);
    if (node === undefined) continue;
    missed[node.index] = new Set();
    pending.push(node.index);
  }
  // Also start from any node that makes a read call, because a write journey can read too.
  for (const { source, operation } of resolved.edges) {
    if (operation !== "read" || readers.length === resolved.design.journeys.size) continue;
    missed[source.index] = new Set();
    pending.push(source.index);
  }
  for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
    const atSource = missed[next];
    if (atSource === undefined || atSource === null) continue;
    for (const edge of resolved.outgoing[next] ?? []) {
      if (!carriesReads(resolved, edge)) continue;
      const isMissForAllJourneys = edge.condition === "miss" && edge.exceptions.size === 0;
      const viaEdge = isMissForAllJourneys && edge.of !== null ? new Set([...atSource, edge.of]) : atSource;
      const previous = missed[edge.target.index] ?? null;
      const intersection = previous === null ? viaEdge : new Set([...previous].filter((id) => viaEdge.has(id)));
      if (previous !== null && intersection.size === previous.size) continue;
      missed[edge.target.index] = intersection;
      pending.push(edge.target.index);
    }
  }
  return missed;
}

function carriesReads({ design }: ResolvedDesign, edge: ResolvedEdge): boolean {
  if ((edge.operation ?? edge.condition) === "write" || edge.mode === "replication") return false;
  const { calls } = edge;
  if (typeof calls === "number") return calls > 0;
  return readersAt(design, edge.source.node.id).some((id) => Object.hasOwn(calls, id) && (calls[id] ?? 0) > 0);
}
