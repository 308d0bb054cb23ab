import type { CompiledDesign } from "#src/core/compile/compile-design.ts";
import { distanceOf } from "#src/core/compile/resolve/network-distance.ts";
import type { ResolvedEdge } from "#src/core/compile/resolve/resolved-design.ts";
import { type ComponentCost, idleMonth } from "#src/core/component-api/cost.ts";
import { secondsPerMonth } from "#src/core/component-api/prices/resources.ts";
import type { Design } from "#src/core/design/document.ts";
import type { PricedResource } from "#src/core/design/prices.ts";
import type { Solution } from "#src/core/engine/model/solution.ts";
import type { CostLine } from "#src/core/results/cost-report.ts";
import { edgePayloadRate } from "../edge-reports.ts";
import { pricedCostItem } from "./cost-items.ts";

type NetworkLocation = NonNullable<ComponentCost["location"]> | "inside";

function networkLocationOf({ kind, rawSettings }: ResolvedEdge["source"]): NetworkLocation {
  return kind.cost(rawSettings, idleMonth).location ?? "inside";
}

/**
 * Returns the edge's payload size, or else the response size in the requirements for calls from outside. Null if
 * neither is set.
 */
export function bytesOfCall({ requirements }: Design, edge: ResolvedEdge): number | null {
  if (edge.payloadBytes > 0 || edge.edge.settings?.["payloadBytes"] !== undefined) return edge.payloadBytes;
  return networkLocationOf(edge.source) === "outside" ? (requirements.responseBytes ?? null) : null;
}

/** Returns the priced resource for an edge's data transfer, or null if the transfer is free. */
function transferResourceOf({ resolved }: CompiledDesign, { source, target }: ResolvedEdge): PricedResource | null {
  const from = networkLocationOf(source);
  const to = networkLocationOf(target);
  if (from === "outside" && to === "outside") return null;
  if (from === "outside" && to === "delivery-network") return "delivery-traffic";
  if (from === "outside" || to === "outside") return "internet-traffic";
  // Origin fetches by a CDN are free within the same provider.
  if (from === "delivery-network" || to === "delivery-network") return null;
  const distance = distanceOf(resolved.design, source.node, target.node);
  if (distance === "sameZone") return null;
  return distance === "betweenRegions" ? "region-traffic" : "zone-traffic";
}

/** Returns monthly data transfer cost items by edge index. The list is empty for a free edge. */
export function edgeCostItems(
  compiled: CompiledDesign,
  solution: Solution,
  peakFactor: number,
): readonly (readonly CostLine[])[] {
  const { design, edges } = compiled.resolved;
  return edges.map((edge) => {
    const resource = transferResourceOf(compiled, edge);
    const calls = (edgePayloadRate(compiled, solution, edge.index) * secondsPerMonth) / peakFactor;
    if (resource === null || calls === 0) return [];
    const bytes = bytesOfCall(design, edge);
    const quantity = bytes === null ? null : (calls * bytes) / 1e9;
    return [pricedCostItem(design.prices, { id: edge.edge.id, of: "edge" }, { resource, quantity, paidFor: "use" })];
  });
}
