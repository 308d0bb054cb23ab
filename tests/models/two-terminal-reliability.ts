import type { StructureFunction } from "#src/core/engine/model/reliability.ts";

export type Links = readonly (readonly [number, number])[];

const always: StructureFunction = { op: "all", of: [] };
const never: StructureFunction = { op: "any", of: [] };
const linkUp = (component: number): StructureFunction => ({ op: "component", component });

/**
 * Builds a Boolean formula for "vertex 0 reaches `to` over working links." Each round extends reachability by one link.
 */
export function reachesByRounds(links: Links, to: number): StructureFunction {
  const count = Math.max(...links.flat()) + 1;
  let reached: readonly StructureFunction[] = Array.from({ length: count }, (_, vertex) =>
    vertex === 0 ? always : never,
  );
  for (let round = 1; round < count; round++) {
    const before = reached;
    reached = before.map((known, vertex) =>
      vertex === 0
        ? known
        : {
            op: "any",
            of: links.flatMap(([first, second], link) => {
              const next = first === vertex ? second : second === vertex ? first : null;
              const path = next === null ? never : (before[next] ?? never);
              return path === never ? [] : [{ op: "all", of: [linkUp(link), path] }];
            }),
          },
    );
  }
  return reached[to] ?? never;
}

/**
 * Builds a Boolean formula for "vertex 0 reaches `to`" one link at a time, memoized on which of the remaining vertices
 * are connected. An extra working link never breaks a path, so each step is "(link up and reachable with it) or
 * reachable without it."
 */
export function reachesByFrontier(links: Links, to: number): StructureFunction {
  const lastUse = new Map<number, number>();
  links.forEach((ends, link) => {
    for (const end of ends) lastUse.set(end, link);
  });
  const known = new Map<string, StructureFunction>();
  const from = (link: number, groups: ReadonlyMap<number, number>): StructureFunction => {
    const start = groups.get(0) ?? 0;
    if (start === (groups.get(to) ?? to)) return always;
    const ends = links[link];
    if (ends === undefined) return never;
    const key = `${link}|${[...groups].sort(([first], [second]) => first - second).join(";")}`;
    const earlier = known.get(key);
    if (earlier !== undefined) return earlier;
    const [first, second] = ends.map((end) => groups.get(end) ?? end);
    const merged = new Map(groups);
    for (const end of [...ends, 0, to]) if (!merged.has(end)) merged.set(end, end);
    const unmerged = new Map(merged);
    for (const [vertex, group] of merged) if (group === second) merged.set(vertex, first ?? group);
    const structure: StructureFunction = {
      op: "any",
      of: [
        { op: "all", of: [linkUp(link), from(link + 1, canonicalize(merged, link))] },
        from(link + 1, canonicalize(unmerged, link)),
      ],
    };
    known.set(key, structure);
    return structure;
  };
  /** Drops vertices that no later link touches, and names each group after its lowest vertex. */
  const canonicalize = (groups: ReadonlyMap<number, number>, link: number): ReadonlyMap<number, number> => {
    const frontier = [...groups].filter(
      ([vertex]) => vertex === 0 || vertex === to || (lastUse.get(vertex) ?? -1) > link,
    );
    const lowestVertex = new Map<number, number>();
    for (const [vertex, group] of frontier)
      lowestVertex.set(group, Math.min(vertex, lowestVertex.get(group) ?? vertex));
    return new Map(frontier.map(([vertex, group]) => [vertex, lowestVertex.get(group) ?? vertex]));
  };
  return from(0, new Map());
}

const complete = (size: number): Links =>
  Array.from({ length: size }, (_, first) => first).flatMap((first) =>
    Array.from({ length: size - first - 1 }, (_, step) => [first, first + step + 1] as const),
  );

const grid = (size: number): Links =>
  Array.from({ length: size * size }, (_, vertex) => vertex).flatMap((vertex) => [
    ...((vertex + 1) % size === 0 ? [] : [[vertex, vertex + 1] as const]),
    ...(vertex + size < size * size ? [[vertex, vertex + size] as const] : []),
  ]);

const bridge: Links = [
  [0, 1],
  [0, 2],
  [1, 2],
  [1, 3],
  [2, 3],
];

/** Builds the generalized Petersen graph (n, 2): an outer ring, spokes, and an inner ring with a step of two. */
const petersen = (size: number): Links =>
  Array.from({ length: size }, (_, vertex) => vertex).flatMap((vertex) => [
    [vertex, (vertex + 1) % size] as const,
    [vertex, vertex + size] as const,
    [vertex + size, ((vertex + 2) % size) + size] as const,
  ]);

/** Test graphs. `to` is the target from vertex 0: the opposite corner, the farthest vertex, or a nonadjacent one. */
export const networks: Readonly<Record<string, { readonly links: Links; readonly to: number }>> = {
  bridge: { links: bridge, to: 3 },
  "3 × 3 grid": { links: grid(3), to: 8 },
  "4 × 4 grid": { links: grid(4), to: 15 },
  "5 × 5 grid": { links: grid(5), to: 24 },
  "6 × 6 grid": { links: grid(6), to: 35 },
  K4: { links: complete(4), to: 3 },
  K5: { links: complete(5), to: 4 },
  K6: { links: complete(6), to: 5 },
  K8: { links: complete(8), to: 7 },
  "Petersen graph": { links: petersen(5), to: 2 },
  dodecahedron: { links: petersen(10), to: 5 },
};
