import { isSubset } from "#src/core/util/collections.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import type { CompiledDesign } from "../compiled-design.ts";
import { entitiesAt } from "../resolve/holder-nodes.ts";
import { outgoingEdges, type ResolvedNode } from "../resolve/resolved-design.ts";
import { mayHold } from "./entity-problems.ts";
import { writePathsOf } from "./write-paths.ts";

/**
 * Whether a store has another one's data: it shares its replication, is the origin of its misses, or gets all of its
 * writes. Being listed as a holder isn't enough. The design must have no failures.
 */
export function hasDataOf(compiled: CompiledDesign, store: ResolvedNode, original: ResolvedNode): boolean {
  const { resolved } = compiled;
  const replicated = reachableFrom([original], (node) =>
    [...outgoingEdges(resolved, node), ...(resolved.incoming[node.index] ?? [])].flatMap(({ mode, source, target }) =>
      mode === "replication" ? [source, target] : [],
    ),
  );
  if (replicated.has(store) || writePathsOf(compiled, null).originsOf(original).includes(store)) return true;
  const entities = entitiesAt(resolved, original);
  if (!entities.every((entity) => mayHold(compiled, entity, store))) return false;
  return (entities.length === 0 ? [null] : entities).every((entity) => {
    const { writersOf } = writePathsOf(compiled, entity);
    return writersOf(original).length > 0 && isSubset(writersOf(original), writersOf(store));
  });
}
