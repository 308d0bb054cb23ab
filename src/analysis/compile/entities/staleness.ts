import type { Entity } from "#src/core/design/entities/entity.ts";
import { quorumsOverlap } from "#src/core/engine/replication/quorum-overlap.ts";
import type { Staleness, StalenessDelay } from "#src/core/results/entity-report.ts";
import { maxBy } from "#src/core/util/collections.ts";
import { memoize } from "#src/core/util/memoize.ts";
import type { ResolvedNode } from "../resolve/resolved-design.ts";
import { internalNetworkMs } from "../resolve/zone-placement.ts";
import { filledByOf, hasFailures } from "./entity-copies.ts";
import { visitsByNode } from "./journey-visits.ts";
import { type DelayContext, stalenessFrom, writeDelay } from "./write-delay.ts";
import { isDeferred, type WritePaths, writePathsOf } from "./write-paths.ts";

const notChecked: Staleness = { type: "not-checked" };

/** Orders stalenesses from the freshest. One that isn't checked could exceed any finite one. */
export function stalenessRank(staleness: Staleness): number {
  switch (staleness.type) {
    case "current":
      return -1;
    case "rare":
      return 0;
    case "not-checked":
      return Number.MAX_VALUE / 4;
    case "unbounded":
      return staleness.cause === "no-expiry" ? Number.MAX_VALUE / 2 : Number.MAX_VALUE;
    default:
      return staleness.ms;
  }
}

const stalest = (all: readonly Staleness[]): Staleness => maxBy(all, stalenessRank) ?? notChecked;

function withDelay(before: Staleness, delay: StalenessDelay): Staleness {
  if (delay.ms === 0 || before.type === "unbounded" || before.type === "not-checked") return before;
  const delays = "delays" in before ? before.delays : [];
  return stalenessFrom([...delays, delay], before.type === "up-to" || delay.cause === "ttl");
}

const knownStaleness = memoize((_: DelayContext) => new Map<Entity | null, Map<ResolvedNode, Staleness>>());

/** Returns how far a node can be behind an entity's last confirmed write, or behind any write if `entity` is null. */
export function stalenessAt(context: DelayContext, entity: Entity | null, node: ResolvedNode): Staleness {
  const known = knownStaleness(context).getOrInsertComputed(entity, () => new Map<ResolvedNode, Staleness>());
  return known.getOrInsertComputed(node, () => {
    // This value ends a cycle of caches that fill each other.
    known.set(node, notChecked);
    const paths = writePathsOf(context.compiled, entity);
    const origins = paths.originsOf(node).map((origin) => stalenessAt(context, entity, origin));
    if (origins.length === 0) return storeStaleness(context, paths, node);
    return cacheStaleness(context, paths, node, stalest(origins));
  });
}

function storeStaleness(context: DelayContext, paths: WritePaths, node: ResolvedNode): Staleness {
  const { id } = node.node;
  if (filledByOf(context.compiled, paths, node).type === "nothing")
    return { type: "unbounded", cause: "never-filled", node: id };
  const writes = paths.writesAt(node);
  if (writes.length === 0)
    return { type: "not-checked", ...(!hasFailures(context.compiled) && { cause: "no-writer" }) };
  const written = stalest(writes.map((write) => writeDelay(context, write)));
  if (written.type === "unbounded") return written;
  // Without an entity, a reader may want the data of either the direct writers or the deferred ones.
  if (paths.entity === null && writes.some(isDeferred) && !writes.every(isDeferred))
    return { type: "not-checked", cause: "mixed-writers" };
  if (missesWrites(context, paths, node)) return { type: "not-checked", cause: "some-writers" };
  const replicated = withDelay(written, { node: id, cause: "replication", ms: quorumLagMs(context, node) });
  const refreshMs = Number(node.settings["refreshMs"] ?? 0);
  const refreshed = withDelay(replicated, { node: id, cause: "refresh", ms: refreshMs });
  // A store that still has work to do after it confirms a write can't do it on time while it's overloaded.
  const isLate = refreshed !== written && context.nodes[node.index]?.state === "overloaded";
  return isLate && written.type !== "up-to" ? { type: "unbounded", cause: "backlog", node: id } : refreshed;
}

/** Whether one of an entity's writers never calls a node. A job of its own may then copy the data, on any schedule. */
function missesWrites({ compiled }: DelayContext, { entity, writers }: WritePaths, node: ResolvedNode): boolean {
  if (entity === null || node.kind.role === "replica") return false;
  const visits = visitsByNode(compiled).get(node) ?? [];
  return writers.some((writer) => visits.every(({ journey }) => journey !== writer));
}

/** Without overlapping quorums, a read can miss a write until the remaining replicas have applied it. */
function quorumLagMs({ compiled, solution }: DelayContext, node: ResolvedNode): number {
  const quorum = node.kind.quorum(node.rawSettings);
  if (quorum === null || quorumsOverlap(quorum)) return 0;
  const queueMs = solution.stations[compiled.stationOfNode[node.index] ?? -1]?.meanWaitMs ?? Number.NaN;
  return internalNetworkMs(compiled.resolved, node) / 2 + queueMs + (node.serving?.latencyMs ?? 0);
}

function cacheStaleness(context: DelayContext, paths: WritePaths, node: ResolvedNode, origin: Staleness): Staleness {
  if (paths.writersOf(node).length === 0) return origin;
  const { id } = node.node;
  const { ttlMs = null, ttlRenewedByHits } = node.cache?.content ?? {};
  const maxAgeMs = ttlRenewedByHits ? null : ttlMs;
  if (!paths.isUpdated(node)) {
    if (maxAgeMs !== null) return withDelay(origin, { node: id, cause: "ttl", ms: maxAgeMs });
    return stalest([origin, { type: "unbounded", cause: "no-expiry", node: id }]);
  }
  const updates = paths.writesAt(node).map((write) => writeDelay(context, write));
  if (node.expectations.writes === "behind" && updates.length > 0) return stalest(updates);
  // A read that missed just before an invalidation can still cache the old value (Nishtala et al. 2013).
  const race: Staleness = { type: "rare", node: id, ms: maxAgeMs };
  return stalest([origin, ...updates, ...(node.expectations.writes === "invalidate" ? [race] : [])]);
}
