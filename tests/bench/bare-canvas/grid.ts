// The benchmark design for both Plimsoll's canvas and plain React Flow. Each subsystem has a client and four services,
// with 1.5 connections per component.

export const nodesPerRow = 25;

const callsOfSystem = [
  [0, 1],
  [1, 2],
  [2, 3],
  [2, 4],
  [1, 3],
  [1, 4],
  [0, 2],
  [3, 4],
] as const;

export function gridOf(size: number) {
  const nodes = Array.from({ length: size }, (_, index) => ({
    id: `n${index}`,
    kind: index % 5 === 0 ? "client" : "service",
    name: `Node ${index}`,
    position: { x: (index % nodesPerRow) * 280, y: Math.floor(index / nodesPerRow) * 150 },
  }));
  const clients = nodes.filter(({ kind }) => kind === "client");
  const edges = clients.flatMap((_, system) =>
    callsOfSystem.slice(0, 7 + (system % 2)).map(([from, to]) => ({
      id: `e${system}-${from}-${to}`,
      source: `n${5 * system + from}`,
      target: `n${5 * system + to}`,
    })),
  );
  const journeys = clients.map(({ id }, index) => ({ id: `j${index}`, source: id, ratePerSecond: 100 + 4 * index }));
  return { nodes, edges, journeys };
}
