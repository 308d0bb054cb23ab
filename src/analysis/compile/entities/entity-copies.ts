import type { Entity } from "#src/core/design/entities/entity.ts";
import type { FilledBy, HolderReport } from "#src/core/results/entity-report.ts";
import { unique } from "#src/core/util/collections.ts";
import type { CompiledDesign } from "../compiled-design.ts";
import { holderNodes } from "../resolve/holder-nodes.ts";
import type { ResolvedNode } from "../resolve/resolved-design.ts";
import { keepsData, pathTo, type Visit, visitsByNode } from "./journey-visits.ts";
import { isDeferred, isReplicated, type WritePaths, writePathsOf } from "./write-paths.ts";

/** The facts about a holder that don't depend on the load. */
export interface EntityCopy extends Pick<HolderReport, "role" | "filledBy" | "edges"> {
  readonly node: ResolvedNode;
}

/** Returns how each holder gets an entity. Sources come first. */
export function entityCopies(compiled: CompiledDesign, entity: Entity): readonly EntityCopy[] {
  const paths = writePathsOf(compiled, entity);
  const holders = [...holderNodes(compiled.resolved, entity.id).keys()];
  const sources = sourcesAmong(paths, holders);
  return unique([...sources, ...holders]).map((node) => ({
    ...copyAt(compiled, entity, node),
    role: sources.includes(node) ? "source" : "copy",
  }));
}

/** Returns how an entity gets to a node that isn't its source. */
export function copyAt(compiled: CompiledDesign, entity: Entity, node: ResolvedNode): EntityCopy {
  const paths = writePathsOf(compiled, entity);
  const filledBy = filledByOf(compiled, paths, node);
  const steps = filledBy.type === "misses" ? lookupsOf(compiled, node) : paths.writesAt(node).flatMap(pathTo);
  return { node, role: "copy", filledBy, edges: unique(steps.map(({ edge }) => edge.edge.id)) };
}

/** The sources get a write before any other holder does. If no journey writes, it's the first durable holder. */
function sourcesAmong(paths: WritePaths, holders: readonly ResolvedNode[]): readonly ResolvedNode[] {
  const durable = holders.filter(({ kind }) => kind.role !== "cache");
  if (paths.writers.length === 0) return durable.filter(({ kind }) => kind.role !== "replica").slice(0, 1);
  const candidates = durable.length > 0 ? durable : holders.filter((node) => paths.originsOf(node).length === 0);
  const isFirst = (write: Visit): boolean =>
    pathTo(write).every(({ node }) => node === null || node === write.node || !candidates.includes(node));
  const writes = candidates.flatMap(paths.writesAt).filter((write) => !isReplicated(write) && isFirst(write));
  const awaited = writes.filter(({ isAwaited }) => isAwaited);
  return unique((awaited.length > 0 ? awaited : writes).flatMap(({ node }) => node ?? []));
}

/** Returns the calls from a cache's readers to the cache, through any proxy. */
function lookupsOf(compiled: CompiledDesign, cache: ResolvedNode): readonly Visit[] {
  const reads = (visitsByNode(compiled).get(cache) ?? []).filter(({ isWrite }) => !isWrite);
  return reads.map(pathTo).flatMap((path) => path.slice(path.findLastIndex(isFromCaller)));
}

const isFromCaller = ({ edge }: Visit): boolean => edge.source.kind.role !== "router";

export function filledByOf(compiled: CompiledDesign, paths: WritePaths, node: ResolvedNode): FilledBy {
  const writes = paths.writesAt(node);
  const storesWrites = writes.length > 0 && node.expectations.writes !== "invalidate" && paths.isUpdated(node);
  if (paths.originsOf(node).length > 0 && !storesWrites) return { type: "misses" };
  const write = writes.find((each) => !isReplicated(each)) ?? writes[0];
  if (write === undefined) return { type: isNeverFilled(compiled, paths, node) ? "nothing" : "not-checked" };
  if (isReplicated(write)) return { type: "replication", node: write.edge.source.node.id };
  const writer = pathTo(write).findLast(isFromCaller) ?? write;
  return { type: isDeferred(write) ? "consumer" : "writes", node: writer.edge.source.node.id };
}

/** A failure in the scenario, or a journey that doesn't state its data, can hide the path to a holder. */
function isNeverFilled(compiled: CompiledDesign, { entity, writers }: WritePaths, node: ResolvedNode): boolean {
  if (entity === null || writers.length === 0 || hasFailures(compiled)) return false;
  if (!keepsData(node) && !holderNodes(compiled.resolved, entity.id).has(node)) return false;
  const journeys = [...compiled.resolved.design.journeys.values()];
  const writes = writePathsOf(compiled, null).writesAt(node);
  return writes.every(({ journey }) => journeys[journey]?.uses !== undefined);
}

export function hasFailures({ state }: CompiledDesign): boolean {
  return state.down.size > 0 || state.cutEdges.size > 0 || [...state.errorRatio.values()].includes(1);
}
