import type { Design, DesignNode } from "#src/core/design/document.ts";
import { containersOf } from "./resolved-design.ts";

/**
 * Default round-trip times in milliseconds. Measured pairs of availability zones range from 0.25 to 3.4 ms (xkyle.com,
 * best of 50 pings across all AWS regions). The 60 ms between regions is an estimate for the coasts of neighboring
 * continents, and should be set per city pair.
 */
const networkRoundTripMs = { sameZone: 0.5, betweenZones: 1, betweenRegions: 60 } as const;

/** Returns the default round-trip time between two nodes, for an edge that doesn't set one. */
export function inferNetworkMs(design: Design, source: DesignNode, target: DesignNode, crossZoneFraction = 0): number {
  const distance = distanceOf(design, source, target);
  const { sameZone, betweenZones } = networkRoundTripMs;
  return distance === "sameZone"
    ? sameZone + crossZoneFraction * (betweenZones - sameZone)
    : networkRoundTripMs[distance];
}

/** Returns the widest boundary that a call crosses. A node outside any zone counts as being in the same zone. */
export function distanceOf(design: Design, source: DesignNode, target: DesignNode): keyof typeof networkRoundTripMs {
  const sourceLocation = zoneAndRegion(design, source);
  const targetLocation = zoneAndRegion(design, target);
  if (differ(sourceLocation.region, targetLocation.region)) return "betweenRegions";
  if (differ(sourceLocation.zone, targetLocation.zone)) return "betweenZones";
  return "sameZone";
}

function differ(first: string | null, second: string | null): boolean {
  return first !== null && second !== null && first !== second;
}

export function zoneAndRegion(
  design: Design,
  node: DesignNode,
): { readonly zone: string | null; readonly region: string | null } {
  let zone: string | null = null;
  let region: string | null = null;
  for (const container of [node, ...containersOf(design.nodes, node)]) {
    if (zone === null && container.kind === "availability-zone") zone = container.id;
    if (region === null && container.kind === "region") region = container.id;
  }
  return { zone, region };
}
