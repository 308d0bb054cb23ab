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

/**
 * Lists each reachable vertex once, after its successors unless they lead back to it. It uses an explicit stack,
 * because recursion would overflow on a long chain.
 */
export function postOrder<Vertex>(
  roots: readonly Vertex[],
  successorsOf: (vertex: Vertex) => readonly Vertex[],
): Vertex[] {
  const ordered: Vertex[] = [];
  const seen = new Set<Vertex>();
  const path: { vertex?: Vertex; successors: readonly Vertex[]; next: number }[] = [{ successors: roots, next: 0 }];
  for (let frame = path.at(-1); frame !== undefined; frame = path.at(-1)) {
    const vertex = frame.successors[frame.next++];
    if (vertex === undefined) {
      if (frame.vertex !== undefined) ordered.push(frame.vertex);
      path.pop();
    } else if (!seen.has(vertex)) {
      seen.add(vertex);
      path.push({ vertex, successors: successorsOf(vertex), next: 0 });
    }
  }
  return ordered;
}
