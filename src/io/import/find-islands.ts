import { reachableFrom } from "#src/core/util/graph.ts";

/** A line without a direction. It's ignored if an end is missing. */
export type Tie<Vertex> = readonly (Vertex | undefined)[];

export function indexNeighbors<Vertex>(ties: readonly Tie<Vertex>[]): Map<Vertex, Set<Vertex>> {
  const neighbors = new Map<Vertex, Set<Vertex>>();
  for (const [one, other] of ties) {
    if (one === undefined || other === undefined || one === other) continue;
    neighbors.getOrInsertComputed(one, () => new Set()).add(other);
    neighbors.getOrInsertComputed(other, () => new Set()).add(one);
  }
  return neighbors;
}

/** Divides the vertices into connected sets. A tie to anything else joins nothing. */
export function findIslands<Vertex>(vertices: Iterable<Vertex>, ties: readonly Tie<Vertex>[]): Vertex[][] {
  const neighbors = indexNeighbors(ties);
  const unvisited = new Set(vertices);
  const visit = (vertex: Vertex): boolean => unvisited.delete(vertex);
  const next = (vertex: Vertex): Vertex[] => [...(neighbors.get(vertex) ?? [])].filter(visit);
  return [...unvisited].flatMap((first) => (visit(first) ? [[...reachableFrom([first], next)]] : []));
}
