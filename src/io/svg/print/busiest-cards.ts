import type { EdgeEnds } from "#src/core/design/geometry/edge-ports.ts";

/** Each busy card brings along at most this many of its neighbors. */
const maxNeighbors = 3;

/** Chooses the cards with the highest scores and their closest neighbors, callers first. */
export function busiestCards(
  ids: readonly string[],
  edges: readonly EdgeEnds[],
  scoreOf: (id: string) => number,
  count: number,
): ReadonlySet<string> {
  const scores = new Map(ids.map((id) => [id, scoreOf(id)]));
  const byScore = (first: string, second: string): number => (scores.get(second) ?? 0) - (scores.get(first) ?? 0) || 0;
  const chosen = new Set<string>();
  for (const id of ids.toSorted(byScore)) {
    if (chosen.size === count) break;
    const callers = edges.flatMap(({ source, target }) => (target === id ? [source] : []));
    const callees = edges.flatMap(({ source, target }) => (source === id ? [target] : []));
    const neighbors = [...callers.sort(byScore), ...callees.sort(byScore)].filter((other) => scores.has(other));
    for (const next of [id, ...neighbors.slice(0, maxNeighbors)]) if (chosen.size < count) chosen.add(next);
  }
  return chosen;
}
