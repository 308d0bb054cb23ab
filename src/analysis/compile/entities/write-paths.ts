import type { Entity } from "#src/core/design/entities/entity.ts";
import { operationOfUse } from "#src/core/design/entities/uses.ts";
import { appendTo, unique } from "#src/core/util/collections.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import { memoize } from "#src/core/util/memoize.ts";
import type { CompiledDesign } from "../compiled-design.ts";
import { edgesForJourney } from "../resolve/call-conditions.ts";
import { entitiesAt, holderNodes, siblingShards } from "../resolve/holder-nodes.ts";
import type { ResolvedNode } from "../resolve/resolved-design.ts";
import { dataNodesRead, journeyVisits, type Visit, visitsByNode } from "./journey-visits.ts";

/** How the writes of one entity reach each node. Without an entity, it follows every write. */
export interface WritePaths {
  readonly entity: Entity | null;
  /** Journey indices. */
  readonly writers: readonly number[];
  /** Returns each writer's first write to a node, and the writes that replication brings. */
  writesAt(node: ResolvedNode): readonly Visit[];
  /** Returns the nodes that a cache's misses read. It's empty for a store, or for a cache of sessions or counters. */
  originsOf(node: ResolvedNode): readonly ResolvedNode[];
  /** Returns the journeys that write a node or, for a cache, anything behind it. */
  writersOf(node: ResolvedNode): readonly number[];
  /** Whether writes update or invalidate a cache's entries. */
  isUpdated(cache: ResolvedNode): boolean;
}

/** Returns the indices of the journeys that state a read or a write of an entity. */
export function usersOf(compiled: CompiledDesign, entity: Entity, operation: "read" | "write"): readonly number[] {
  const uses = usesByEntity(compiled).get(entity.id) ?? [];
  return unique(uses.flatMap((use) => (use.operation === operation ? use.journey : [])));
}

const usesByEntity = memoize(({ resolved }: CompiledDesign) => {
  const uses = [...resolved.design.journeys.values()].flatMap((journey, index) =>
    (journey.uses ?? []).map((use) => ({
      entity: use.entity,
      journey: index,
      operation: operationOfUse(journey, use),
    })),
  );
  return Map.groupBy(uses, ({ entity }) => entity);
});

const cachedPaths = memoize((_: CompiledDesign) => new Map<Entity | null, WritePaths>());

export function writePathsOf(compiled: CompiledDesign, entity: Entity | null): WritePaths {
  return cachedPaths(compiled).getOrInsertComputed(entity, () => traceWrites(compiled, entity));
}

function traceWrites(compiled: CompiledDesign, entity: Entity | null): WritePaths {
  const { model, resolved } = compiled;
  const writers = entity === null ? [...model.journeys.keys()] : usersOf(compiled, entity, "write");
  const isWriter = new Set(writers);
  const writesAt = memoize((node: ResolvedNode): readonly Visit[] => {
    const writes = visitsByNode(compiled).get(node) ?? [];
    const byJourney = Map.groupBy(
      writes.filter(({ isWrite, journey }) => isWrite && isWriter.has(journey)),
      ({ journey }) => journey,
    );
    // An indexer is what fills an index. Without entities, a plain connection for searches also carries the writes.
    const prefersConsumer = entity === null && node.kind.tags.includes("derived");
    return [...byJourney.values()].flatMap((all) => {
      const first = (prefersConsumer && all.find(isDeferred)) || all[0];
      return all.filter((visit) => visit === first || isReplicated(visit));
    });
  });
  const originsOf = memoize((node: ResolvedNode): readonly ResolvedNode[] => {
    const origins = cacheOrigins(compiled).get(node) ?? [];
    if (entity === null) return origins;
    const holders = origins.filter((origin) => holderNodes(resolved, entity.id).has(origin));
    return holders.length > 0 ? holders : origins.filter((origin) => entitiesAt(resolved, origin).length === 0);
  });
  const writersOf = memoize((node: ResolvedNode): readonly number[] => {
    const ends = [...reachableFrom([node], originsOf)].filter((each) => originsOf(each).length === 0);
    return unique(ends.flatMap(writesAt).map(({ journey }) => journey));
  });
  const isUpdated = (cache: ResolvedNode): boolean => {
    if (cache.cache?.content.writesUpdateEntries !== true) return false;
    // A database keeps its own views and query cache up to date.
    if (cache.kind.id !== "cache") return true;
    const updaters = writesAt(cache).map(({ journey }) => journey);
    const changers = writersOf(cache);
    if (entity !== null) return changers.every((journey) => updaters.includes(journey));
    // The other writers may write data that isn't cached. A read journey's own write only fills the cache.
    const isUpdater = (journey: number): boolean =>
      changers.includes(journey) ||
      resolved.design.journeys.get(model.journeyIds[journey] ?? "")?.operation === "write";
    return changers.length === 0 || updaters.some(isUpdater);
  };
  return { entity, writers, writesAt, originsOf, writersOf, isUpdated };
}

export const isReplicated = ({ edge }: Visit): boolean => edge.mode === "replication";

/** Whether a write gets to its node through a queue, a change stream, or another async call besides replication. */
export function isDeferred(write: Visit): boolean {
  let step: Visit | null = write;
  while (step !== null && isReplicated(step)) step = step.previous;
  return step !== null && !step.isAwaited;
}

const cacheOrigins = memoize((compiled: CompiledDesign): ReadonlyMap<ResolvedNode, readonly ResolvedNode[]> => {
  const { model, resolved } = compiled;
  const missCalls = new Map<ResolvedNode, number[]>();
  for (const { journey, call, edge, isWrite, isSync } of journeyVisits(compiled).flat()) {
    if (isWrite || !isSync) continue;
    const conditions = edgesForJourney([edge], model.journeyIds[journey] ?? "");
    const missed = conditions.flatMap(({ condition, of }) =>
      condition === "miss" ? (resolved.nodeById.get(of ?? "") ?? []) : [],
    );
    for (const cache of missed.flatMap((each) => siblingShards(resolved, each))) appendTo(missCalls, cache, call);
  }
  return new Map(
    [...missCalls].map(([cache, calls]) => [cache, dataNodesRead(compiled, calls).filter((node) => node !== cache)]),
  );
});
