import { catalog } from "#library/catalog.ts";
import { roleOf } from "#src/analysis/inference/sketch.ts";
import type { Design } from "#src/core/design/document.ts";
import { groupEdgesBySource } from "#src/core/design/queries.ts";
import type { Route, RouteEntry } from "#src/core/design/route.ts";
import type { ImportedJourney } from "./imported-graph.ts";
import type { Link } from "./orient-connections.ts";

/**
 * Replaces the keys in the journeys' routes with IDs. A caller keeps following its measured connections if a list would
 * change their rates.
 * @param links The source of each connection, by edge ID.
 */
export function withRouteIds(
  journeys: readonly ImportedJourney[],
  design: Design,
  links: ReadonlyMap<string, Link>,
): readonly ImportedJourney[] {
  const edges = new Map([...links].map(([id, { connection }]) => [connection.key, design.edges.get(id)]));
  const outgoing = groupEdgesBySource(design);
  const kindAt = (id: string): string => design.nodes.get(id)?.kind ?? "";

  function toEntry(entry: RouteEntry): Route {
    const made = entry.calls.flatMap((call) => {
      const edge = edges.get(call.edge);
      return edge === undefined ? [] : { call, edge, role: roleOf(kindAt(edge.target)) };
    });
    const caller = made[0]?.edge.source;
    if (caller === undefined || made.some(({ edge, role }) => edge.source !== caller || role === "replica")) return [];
    // Traces are only a sample, so a connection that they lack may still be used.
    if (outgoing.get(caller)?.some(({ id, drawnOnly }) => !links.has(id) && drawnOnly !== true)) return [];
    const { role, balancesTargets } = catalog.get(kindAt(caller)) ?? {};
    if ((role === "router" || balancesTargets) && (made.length > 1 || made[0]?.call.calls !== undefined)) return [];
    // The counts already reflect cache hits.
    const hasCache = role === "cache" || made.some((each) => each.role === "cache");
    return [
      {
        caller,
        calls: made.map(({ call, edge }) => ({ ...call, edge: edge.id, ...(hasCache && { condition: "always" }) })),
      },
    ];
  }

  return journeys.map(({ route = [], ...journey }) => {
    const entries = [...Map.groupBy(route.flatMap(toEntry), ({ caller }) => caller).values()]
      .filter(({ length }) => length === 1)
      .flat();
    return entries.length === 0 ? journey : { ...journey, route: entries };
  });
}
