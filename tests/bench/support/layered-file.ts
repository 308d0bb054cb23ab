const JOURNEYS = 20;
const SERVICE_LAYERS = 4;

/**
 * Returns a design file with 20 clients, layers of services, and a layer of data stores. Each service calls two
 * components of the next layer, so all components form one graph that no analysis can split.
 */
export function layeredFile(nodeCount: number, ratePerSecond = 100): string {
  const width = Math.floor((nodeCount - 2 * JOURNEYS) / (SERVICE_LAYERS + 1));
  const range = (length: number): number[] => Array.from({ length }, (_, index) => index);
  const idAt = (layer: number, index: number): string => `n${layer}-${index % width}`;
  const stores = ["relational-database", "key-value-store"];
  const routes = width / JOURNEYS;
  return JSON.stringify({
    format: "plimsoll",
    version: 1,
    journeys: range(JOURNEYS).map((index) => ({
      id: `journey-${index}`,
      source: `client-${index}`,
      ratePerSecond: ratePerSecond + index,
      latencyTargets: [{ percentile: 99, ms: 2000 }],
    })),
    nodes: [
      ...range(JOURNEYS).flatMap((index) => [
        { id: `client-${index}`, kind: "client" },
        { id: `front-${index}`, kind: "service" },
      ]),
      ...range(SERVICE_LAYERS + 1).flatMap((layer) =>
        range(width).map((index) => ({
          id: idAt(layer, index),
          kind: layer < SERVICE_LAYERS ? "service" : stores[index % stores.length],
        })),
      ),
    ],
    edges: [
      ...range(JOURNEYS).map((index) => ({ source: `client-${index}`, target: `front-${index}` })),
      ...range(width).map((index) => ({
        source: `front-${Math.floor(index / routes)}`,
        target: idAt(0, index),
        settings: { calls: 1 / routes },
      })),
      ...range(SERVICE_LAYERS).flatMap((layer) =>
        range(width).flatMap((index) =>
          [0, 1 + layer].map((offset) => ({ source: idAt(layer, index), target: idAt(layer + 1, index + offset) })),
        ),
      ),
    ],
  });
}
