import { unique } from "#src/core/util/collections.ts";
import type { CompiledDesign } from "../compiled-design.ts";
import { callerWaits } from "../resolve/caller-waits.ts";
import { primaryOf, readReplicasOver } from "../resolve/replica-reads.ts";
import type { ResolvedEdge, ResolvedNode } from "../resolve/resolved-design.ts";

/** A request is assumed to fail after this long in one queue. It's the default timeout of NGINX and of an AWS ALB. */
export const maxRequestWaitMs = 60_000;

/**
 * Returns how long a request can stay in a station's queue during a spike or failure. It's infinite if no caller waits.
 * A message in a broker has no such limit.
 */
export function requestDeadlineMs({ model, resolved, callsOfEdge }: CompiledDesign, station: number): number {
  const { node = -1, nominalServiceMs = 0, servers = 1 } = model.stations[station] ?? {};
  const owner = resolved.nodes[node];
  if (owner === undefined) return Number.POSITIVE_INFINITY;
  // A replica's readers can be connected to its primary instead.
  const primary = primaryOf(resolved, owner);
  const viaPrimary = resolved.incoming[primary.index]?.filter((edge) =>
    readReplicasOver(resolved, edge).includes(owner),
  );
  const calls = [...(resolved.incoming[node] ?? []), ...(viaPrimary ?? [])].filter((edge) => callerWaits(edge));
  if (calls.length === 0) return Number.POSITIVE_INFINITY;
  const upstream = unique(calls.map(({ target }) => target)).flatMap((callee) => upstreamEdges(resolved.edges, callee));
  // A timeout decides which requests fail. Their work stays queued for a while, and delays the recovery.
  const timeouts = upstream.flatMap(({ index }) => model.calls[callsOfEdge[index]?.[0] ?? -1]?.timeoutMs ?? []);
  // A queue of 50 requests is normal for a busy server, however slow they are.
  return Math.max(
    maxRequestWaitMs,
    (50 * nominalServiceMs) / servers,
    ...timeouts.map((ms) => 2 * Math.max(maxRequestWaitMs, ms)),
  );
}

/** Returns the synchronous calls that lead to a node, directly or indirectly. */
export function upstreamEdges(edges: readonly ResolvedEdge[], node: ResolvedNode): readonly ResolvedEdge[] {
  const reached = new Set([node.index]);
  const found: ResolvedEdge[] = [];
  for (const index of reached) {
    for (const edge of edges) {
      if (edge.target.index !== index || edge.mode !== "synchronous") continue;
      found.push(edge);
      reached.add(edge.source.index);
    }
  }
  return found;
}
