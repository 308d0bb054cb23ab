const kinds = { client: "client", api: "service", cache: "cache", db: "relational-database", store: "key-value-store" };
const SYSTEMS_IN_A_ROW = 4;

/**
 * Returns a design file of five-component subsystems, each with a journey and an SLO. Most occasionally call the next
 * subsystem, so requests take several paths. Rates differ so that no two subsystems are identical. With `overloaded`,
 * rates rise above the services' capacity.
 */
export function linkedSystemsFile(nodeCount: number, traffic: "calm" | "overloaded" = "calm"): string {
  const systems = Array.from({ length: nodeCount / 5 }, (_, system) => system);
  const edge = (source: string, target: string, settings: object = {}) => ({
    id: `${source}-${target}`,
    source,
    target,
    settings,
  });
  return JSON.stringify({
    format: "plimsoll",
    version: 1,
    journeys: systems.map((system) => ({
      id: `read-${system}`,
      source: `client-${system}`,
      ratePerSecond: traffic === "calm" ? 100 + 0.7 * system : 1000 + (2000 * system) / systems.length,
      latencyTargets: [{ percentile: 99, ms: 500 }],
    })),
    nodes: systems.flatMap((system) =>
      Object.entries(kinds).map(([id, kind], column) => ({
        id: `${id}-${system}`,
        kind,
        position: {
          x: 280 * (5 * (system % SYSTEMS_IN_A_ROW) + column),
          y: 150 * Math.floor(system / SYSTEMS_IN_A_ROW),
        },
      })),
    ),
    edges: systems.flatMap((system) => [
      edge(`client-${system}`, `api-${system}`),
      ...["cache", "db", "store"].map((callee) => edge(`api-${system}`, `${callee}-${system}`)),
      ...((system + 1) % SYSTEMS_IN_A_ROW === 0 || system + 1 === systems.length
        ? []
        : [edge(`api-${system}`, `api-${system + 1}`, { calls: 0.3 })]),
    ]),
  });
}
