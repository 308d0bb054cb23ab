import type { Design } from "#src/core/design/document.ts";

/** Returns the IDs of the edges that lead from a node on the path to a later one. */
export function findPathEdges(design: Design, nodes: readonly string[]): readonly string[] {
  const indexById = new Map(nodes.map((id, index) => [id, index]));
  return [...design.edges.values()]
    .filter(({ source, target }) => (indexById.get(source) ?? Number.POSITIVE_INFINITY) < (indexById.get(target) ?? -1))
    .map((edge) => edge.id);
}
