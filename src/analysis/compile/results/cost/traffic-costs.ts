import type { CompiledDesign } from "#src/analysis/compile/compile-design.ts";
import { distanceOf } from "#src/analysis/compile/resolve/network-distance.ts";
import type { ResolvedDesign, ResolvedEdge, ResolvedNode } from "#src/analysis/compile/resolve/resolved-design.ts";
import { crossZoneFraction } from "#src/analysis/compile/resolve/zone-placement.ts";
import { type ComponentCost, idleMonth, type ResourceUse, trafficOf } from "#src/core/component-api/cost.ts";
import { secondsPerMonth } from "#src/core/component-api/prices/resources.ts";
import { callBytes } from "#src/core/design/call-bytes.ts";
import type { Design } from "#src/core/design/document.ts";
import type { PricedResource } from "#src/core/design/prices.ts";
import type { Demand } from "#src/core/engine/model/demand.ts";
import type { CostLine } from "#src/core/results/cost-report.ts";
import { edgeByteRate, edgePayloadRate } from "../edge-reports.ts";
import { pricedCostItem } from "./cost-items.ts";
import { type PriceBasis, priceBasisOf } from "./price-basis.ts";

type Location = NonNullable<ComponentCost["location"]> | "inside";

interface Endpoint extends PriceBasis {
  readonly location: Location;
}

const locations = new WeakMap<object, Location>();

export function locationOf({ kind, rawSettings }: ResolvedNode): Location {
  return locations.getOrInsertComputed(
    kind.resolve(rawSettings),
    () => kind.cost(rawSettings, idleMonth).location ?? "inside",
  );
}

function endpointOf(design: Design, node: ResolvedNode): Endpoint {
  return { ...priceBasisOf(design, node), location: locationOf(node) };
}

const hasPayload = (edge: ResolvedEdge): boolean =>
  edge.payloadBytes > 0 || edge.edge.settings?.["payloadBytes"] !== undefined;
const hasSize = (edge: ResolvedEdge): boolean =>
  hasPayload(edge) || edge.requestBytes !== null || edge.responseBytes !== null;
const isCdn = (node: ResolvedNode): boolean => locationOf(node) === "delivery-network";

/** A CDN or a router forwards calls unchanged, so an edge without sizes has those of the only edge on its other side. */
function sizedEdgeOf({ incoming, outgoing, design }: ResolvedDesign, edge: ResolvedEdge): ResolvedEdge {
  const { source, target } = edge;
  if (hasSize(edge)) return edge;
  const forwards = design.requirements.responseBytes === undefined && (target.kind.role === "router" || isCdn(target));
  const others = isCdn(source) ? incoming[source.index] : forwards ? outgoing[target.index] : undefined;
  return (others?.length === 1 ? others[0] : undefined) ?? edge;
}

/** Calls and bytes per second. A direction is null if the design doesn't give its size. */
interface EdgeTraffic {
  readonly calls: number;
  readonly request: number | null;
  readonly response: number | null;
  /** The part of `request` that belongs to writes and messages. */
  readonly written?: number;
}

/** Returns the mean size of the writes that a store gets, which it also sends to its replicas. Null if it's unknown. */
function meanWriteBytes(compiled: CompiledDesign, demand: Demand, store: ResolvedNode): number | null {
  let bytes = 0;
  let writes = 0;
  for (const edge of compiled.resolved.incoming[store.index] ?? []) {
    const edgeWrites = edgePayloadRate(compiled, demand, edge.index, "write");
    if (edgeWrites === 0) continue;
    bytes += edgeByteRate(compiled, demand, edge, "request");
    writes += edgeWrites;
  }
  return bytes === 0 ? null : bytes / writes;
}

/** Calls from outside default to the response size in the requirements. */
export function edgeTraffic(compiled: CompiledDesign, demand: Demand, edge: ResolvedEdge): EdgeTraffic {
  const { resolved } = compiled;
  const calls = edgePayloadRate(compiled, demand, edge.index);
  const sized = sizedEdgeOf(resolved, edge);
  const usual = locationOf(sized.source) === "outside" ? resolved.design.requirements.responseBytes : undefined;
  const usualResponse = usual === undefined ? null : calls * usual;
  if (!hasSize(sized) && edge.mode === "replication") {
    const writeBytes = meanWriteBytes(compiled, demand, edge.source);
    return { calls, request: writeBytes && calls * writeBytes, response: null };
  }
  if (!hasSize(sized)) {
    const forwarded = (direction: "request" | "response") => edgeByteRate(compiled, demand, edge, direction) || null;
    return { calls, request: forwarded("request"), response: forwarded("response") ?? usualResponse };
  }
  // A message or a push to a client carries its data in the request, whatever the journey does.
  const isPush = edge.mode !== "synchronous" || edge.target.kind.role === "source";
  const reads = isPush ? 0 : edgePayloadRate(compiled, demand, edge.index, "read");
  const writes = calls - reads;
  const [read, write] = [callBytes(sized, "read"), callBytes(sized, "write")];
  const hasRequest = hasPayload(sized) || sized.requestBytes !== null || writes === 0;
  const hasResponse = hasPayload(sized) || sized.responseBytes !== null || reads === 0;
  return {
    calls,
    request: hasRequest ? reads * read.request + writes * write.request : null,
    written: writes * write.request,
    response: hasResponse ? reads * read.response + writes * write.response : usualResponse,
  };
}

/** Returns the resource that the sender pays for if its data leaves its vendor's network. Inbound transfer is free. */
function egressOf(sender: Endpoint, receiver: Endpoint): PricedResource | null {
  if (sender.location === "outside") return null;
  if (sender.location === "delivery-network") return receiver.location === "outside" ? "delivery-traffic" : null;
  return receiver.location === "outside" || changesNetwork(sender, receiver) ? "internet-traffic" : null;
}

function changesNetwork(sender: Endpoint, receiver: Endpoint): boolean {
  const from = sender.operator ?? sender.vendor;
  const to = receiver.operator ?? receiver.vendor;
  // An origin without a vendor could be on its CDN's cloud, but not on an independent CDN.
  if (from === undefined) return receiver.location === "delivery-network" && receiver.operator !== undefined;
  return to !== undefined && to !== from;
}

interface Transfer {
  readonly resource: PricedResource;
  readonly payer: PriceBasis;
  /** Omitted if both directions are billed. */
  readonly direction?: "request" | "response";
  /** Billed transfers per call. Defaults to 1. */
  readonly perCall?: number;
}

function transfersOf(resolved: ResolvedDesign, edge: ResolvedEdge): readonly Transfer[] {
  const { source, target } = edge;
  const from = endpointOf(resolved.design, source);
  const to = endpointOf(resolved.design, target);
  // An internal client pays nothing to reach its own cache.
  if (source.kind.role === "source" && to.location === "outside") return [];
  const [sent, returned] = [egressOf(from, to), egressOf(to, from)];
  const egress: Transfer[] = [];
  if (sent !== null) egress.push({ resource: sent, payer: from, direction: "request" });
  if (returned !== null) egress.push({ resource: returned, payer: to, direction: "response" });
  if (egress.length > 0 || from.location !== "inside" || to.location !== "inside") return egress;
  const distance = distanceOf(resolved.design, source.node, target.node);
  const perCall = distance === "sameZone" ? (crossZoneFraction(resolved, edge) ?? 0) : 1;
  if (perCall === 0) return [];
  return [
    {
      resource: distance === "betweenRegions" ? "region-traffic" : "zone-traffic",
      payer: (from.operator ?? from.vendor) === undefined ? to : from,
      perCall,
    },
  ];
}

/** A self-hosted cluster sends each write to its members in other zones. Managed services include that in their price. */
function clusterReplicationItems(
  compiled: CompiledDesign,
  demand: Demand,
  edge: ResolvedEdge,
  seconds: number,
): readonly CostLine[] {
  const { placements, design } = compiled.resolved;
  const { index, kind, settings } = edge.target;
  const placement = placements?.get(index);
  if (placement === undefined || settings["billing"] !== "machines" || !["store", "broker"].includes(kind.role))
    return [];
  if (kind.deployment(edge.target.rawSettings)?.hosting?.vendor != null) return [];
  const copies = placement.units - Math.ceil(placement.units / placement.zones.length);
  const bytes = (edgeTraffic(compiled, demand, edge).written ?? 0) * seconds;
  if (copies * bytes === 0) return [];
  const factors = [
    { value: copies, unit: "replicas" },
    { value: bytes / 1e9, unit: "GB" },
  ];
  const use = { ...trafficOf("zone-traffic", copies * bytes), label: "Cross-zone replication", factors };
  return [pricedCostItem(design.prices, { id: edge.edge.id, of: "edge" }, use, priceBasisOf(design, edge.target))];
}

/** Returns monthly data transfer cost items by edge index. The list is empty for a free edge. */
export function edgeCostItems(
  compiled: CompiledDesign,
  demand: Demand,
  peakFactor: number,
): readonly (readonly CostLine[])[] {
  const { resolved } = compiled;
  const seconds = secondsPerMonth / peakFactor;
  return resolved.edges.map((edge) =>
    transfersOf(resolved, edge)
      .flatMap(({ resource, payer, direction, perCall = 1 }, _, transfers) => {
        const traffic = edgeTraffic(compiled, demand, edge);
        const { calls, request, response } = traffic;
        if (calls === 0) return [];
        const bytes =
          direction === undefined ? (request === null ? response : request + (response ?? 0)) : traffic[direction];
        const use: ResourceUse = {
          ...trafficOf(resource, bytes && bytes * perCall * seconds),
          ...(transfers.length > 1 && { label: `Cross-cloud ${direction}s` }),
          ...(bytes !== null && {
            factors: [
              { value: calls * perCall * seconds, unit: `${direction ?? "call"}s` },
              { value: bytes / calls / 1e9, unit: "GB" },
            ],
          }),
        };
        return pricedCostItem(resolved.design.prices, { id: edge.edge.id, of: "edge" }, use, payer);
      })
      .concat(clusterReplicationItems(compiled, demand, edge, seconds)),
  );
}
