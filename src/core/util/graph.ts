/** Returns `starts` and every vertex that they lead to, in breadth-first order. */
export function reachableFrom<Vertex>(
  starts: Iterable<Vertex>,
  successorsOf: (vertex: Vertex) => Iterable<Vertex> | undefined,
): Set<Vertex> {
  const reached = new Set(starts);
  // A set's iterator also visits the members that are added during the loop.
  for (const vertex of reached) for (const successor of successorsOf(vertex) ?? []) reached.add(successor);
  return reached;
}
