import type { Entity } from "#src/core/design/entities/entity.ts";
import type { Staleness } from "#src/core/results/entity-report.ts";
import { excluding, maxBy, unique } from "#src/core/util/collections.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import type { CompiledDesign } from "../compiled-design.ts";
import { entitiesAt, holderNodes } from "../resolve/holder-nodes.ts";
import type { ResolvedNode } from "../resolve/resolved-design.ts";
import { mayHold } from "./entity-problems.ts";
import { journeyVisits, keepsData } from "./journey-visits.ts";
import { stalenessAt, stalenessRank } from "./staleness.ts";
import type { DelayContext } from "./write-delay.ts";
import { usersOf, writePathsOf } from "./write-paths.ts";

interface StoreRead {
  readonly node: ResolvedNode;
  readonly staleness: Staleness;
}

export function stalestRead(reads: readonly StoreRead[]): StoreRead | undefined {
  return maxBy(reads, ({ staleness }) => stalenessRank(staleness));
}

/** Returns the stores and caches whose data a journey's response can contain. */
export function nodesRead(compiled: CompiledDesign, journey: number): readonly ResolvedNode[] {
  const visits = (journeyVisits(compiled)[journey] ?? []).filter(({ isAwaited, isWrite }) => isAwaited && !isWrite);
  const nodes = unique(visits.flatMap(({ node }) => node ?? []));
  return nodes.filter((node) => keepsData(node) || entitiesAt(compiled.resolved, node).length > 0);
}

/** A write-behind cache has every record that its origin still lacks, so the origin's delay doesn't show. */
function withoutFlushTargets(compiled: CompiledDesign, entity: Entity | null, nodes: readonly ResolvedNode[]) {
  const paths = writePathsOf(compiled, entity);
  const buffers = nodes.filter((node) => node.expectations.writes === "behind" && paths.isUpdated(node));
  return excluding(nodes, buffers.flatMap(paths.originsOf));
}

/** Returns the holders of an entity that a journey reads, and the caches whose misses lead to one. */
export function copiesRead(compiled: CompiledDesign, entity: Entity, journey: number): readonly ResolvedNode[] {
  const { originsOf } = writePathsOf(compiled, entity);
  const holders = holderNodes(compiled.resolved, entity.id);
  const leadsToHolder = (node: ResolvedNode): boolean =>
    [...reachableFrom([node], originsOf)].some((each) => holders.has(each));
  return nodesRead(compiled, journey).filter(
    (node) => holders.has(node) || (entitiesAt(compiled.resolved, node).length === 0 && leadsToHolder(node)),
  );
}

/** Returns the age of an entity in each holder that a journey reads, and in each cache in front of one. */
export function entityReads(context: DelayContext, entity: Entity, journey: number): readonly StoreRead[] {
  const { compiled } = context;
  const nodes = nodesRead(compiled, journey).filter((node) => mayHold(compiled, entity, node));
  const known = copiesRead(compiled, entity, journey).filter((node) => nodes.includes(node));
  const read = withoutFlushTargets(compiled, entity, known.length > 0 ? known : nodes);
  return read.map((node) => ({ node, staleness: stalenessAt(context, entity, node) }));
}

/** Returns the age of what a journey reads: the entities that it lists if each has a writer, or else whole stores. */
export function journeyReads(context: DelayContext, journey: number): readonly StoreRead[] {
  const { compiled } = context;
  const { entities, journeys } = compiled.resolved.design;
  const read = [...entities.values()].filter((entity) => usersOf(compiled, entity, "read").includes(journey));
  const isTraced = (entity: Entity): boolean =>
    usersOf(compiled, entity, "write").length > 0 && holderNodes(compiled.resolved, entity.id).size > 0;
  if (journeys.get(compiled.model.journeyIds[journey] ?? "")?.uses !== undefined && read.every(isTraced))
    return read.flatMap((entity) => entityReads(context, entity, journey));
  const nodes = withoutFlushTargets(compiled, null, nodesRead(compiled, journey));
  return nodes.map((node) => ({ node, staleness: stalenessAt(context, null, node) }));
}
