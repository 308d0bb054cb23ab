import { idleMonth } from "#src/core/component-api/cost.ts";
import { partitionCount } from "#src/core/component-api/partitioning.ts";
import type { Design, DesignNode } from "#src/core/design/document.ts";
import { autoSizeRule } from "#src/core/design/guesses.ts";
import { zoneId } from "#src/core/design/ids.ts";
import { hasServicePercentiles } from "#src/core/design/service-percentiles.ts";
import { filterKeys, sumBy } from "#src/core/util/collections.ts";
import { inferNetworkMs, zoneAndRegion } from "./network-distance.ts";
import type { ResolvedDesign, ResolvedEdge, ResolvedNode, ZonePlacement } from "./resolved-design.ts";

/** Returns the zone count of a node, or else of its region or the design. Null if none is set, or in a drawn zone. */
export function zoneCountOf(design: Design, node: DesignNode, own: unknown = node.settings?.["zones"]): number | null {
  const { zone, region } = zoneAndRegion(design, node);
  const count = own ?? design.nodes.get(region ?? "")?.settings?.["zones"] ?? design.requirements.zones;
  return zone === null && typeof count === "number" ? count : null;
}

type ConfiguredNode = Pick<ResolvedNode, "node" | "kind" | "rawSettings" | "settings" | "serving">;

/** False for clients, third parties, and managed services that their provider spreads over the region's zones. */
export function runsInZones(node: ConfiguredNode): boolean {
  const { kind, rawSettings, settings, serving } = node;
  if (serving === null || kind.isContainer || kind.cost(rawSettings, idleMonth).location !== undefined) return false;
  if (settings["zones"] === 1) return true;
  if (settings["billing"] === "requests" || kind.id === "internet-gateway") return false;
  return kind.reliability(rawSettings).basis !== "service-level" || hasSlaOnMachines(node);
}

/** True for a managed service whose instances are only units of capacity, so they add no redundancy. */
export function failsAsWhole(node: ConfiguredNode): boolean {
  const { basis, partitions = 1 } = node.kind.reliability(node.rawSettings);
  return basis === "service-level" && partitions === 1 && !runsInZones(node);
}

/** An SLA usually marks a service that hides its machines. One that the user adds doesn't move any machine. */
function hasSlaOnMachines({ node, kind, rawSettings }: ConfiguredNode): boolean {
  // A machine that's guessed from the traffic only sets the price.
  const isGuess = (key: string): boolean => node.guessed?.[key] === autoSizeRule;
  const chosen = isGuess("hosting") ? filterKeys(node.settings ?? {}, (key) => !isGuess(key)) : rawSettings;
  const settings = kind.resolve(chosen);
  const { promisedAvailability: sla, productId, standbys = 0 } = node.settings ?? {};
  if (kind.deployment(chosen)?.hosting != null || Number(standbys) > 0) return true;
  if (typeof sla !== "number" || kind.reliability(undefined).basis === "service-level") return false;
  if (settings["billing"] !== kind.resolve(undefined)["billing"]) return settings["billing"] === "machines";
  return !kind.presets.some(
    (preset) =>
      kind.resolve(preset.settings)["promisedAvailability"] === sla &&
      (productId === undefined || preset.settings["productId"] === productId),
  );
}

/** Drawn zones are the first zones of their region. */
function zoneIdsOf(design: Design, region: string | null, count: number): readonly string[] {
  const drawn = [...design.nodes.values()].filter(
    (node) => node.kind === "availability-zone" && zoneAndRegion(design, node).region === region,
  );
  return Array.from({ length: count }, (_, index) => drawn[index]?.id ?? zoneId(region, index + 1));
}

/**
 * Deals each node's machines to its zones in turn, by node index. Replicas and drawn copies continue where the node
 * before them ended. Undefined if the design sets no zone count.
 * @param downZones Zones in an outage. The machines that remain are in the others.
 */
export function placeInZones(
  { design, nodes, outgoing }: Pick<ResolvedDesign, "design" | "nodes" | "outgoing">,
  downZones?: ReadonlySet<string>,
): ResolvedDesign["placements"] {
  if (design.requirements.zones === undefined && nodes.every(({ settings }) => settings["zones"] == null)) return;
  const [predecessors, primaries] = [new Map<ResolvedNode, ResolvedNode>(), new Map<ResolvedNode, ResolvedNode>()];
  for (const edges of outgoing)
    edges.forEach((edge, position) => {
      if (edge.mode === "replication") primaries.set(edge.target, edge.source);
      const peer = edges.findLast((other, index) => index < position && arePeers(other, edge))?.target;
      if (peer !== undefined && (edge.mode === "replication" || !primaries.has(edge.target)))
        predecessors.set(edge.target, peer);
    });
  const placements = new Map<number, ZonePlacement>();
  const [visited, idsByRegion] = [new Set<ResolvedNode>(), new Map<string, readonly string[]>()];
  function placementOf(node: ResolvedNode | undefined): ZonePlacement | undefined {
    if (node === undefined || visited.has(node)) return placements.get(node?.index ?? -1);
    visited.add(node);
    const primary = primaries.get(node);
    const count = zoneCountOf(design, node.node, node.settings["zones"] ?? primary?.settings["zones"]);
    if (count === null || !runsInZones(node)) return;
    const { region } = zoneAndRegion(design, node.node);
    const all = idsByRegion.getOrInsertComputed(`${count} ${region}`, () => zoneIdsOf(design, region, count));
    const up = all.filter((id) => downZones?.has(id) !== true);
    const zones = up.length > 0 ? up : all;
    const before = placementOf(predecessors.get(node) ?? primary);
    const first = before !== undefined && before.zones[0] === zones[0] ? before.first + before.units : 0;
    const group = replicaGroupsOf(node, zones.length);
    const shifts = (node.kind.role === "replica" ? placementOf(primary)?.shifts : undefined) ?? group.shifts;
    placements.set(node.index, { ...group, zones, first, shifts });
    return placements.get(node.index);
  }
  for (const node of nodes) placementOf(node);
  return placements;
}

function arePeers(earlier: ResolvedEdge, edge: ResolvedEdge): boolean {
  if (edge.mode === "replication") return earlier.mode === "replication";
  const { source, target, copyGroup, condition } = edge;
  if (earlier.target.kind.id !== target.kind.id) return false;
  return (
    earlier.copyGroup === copyGroup || condition === "fallback" || source.kind.keyPlacement(source.rawSettings) !== null
  );
}

function replicaGroupsOf(
  { kind, rawSettings, serving }: ResolvedNode,
  zoneCount: number,
): Omit<ZonePlacement, "zones" | "first"> {
  const { units, unitsNeeded, unitsActive = units } = kind.reliability(rawSettings);
  const partitioning = kind.partitioning(rawSettings);
  if (partitioning === null || partitionCount(partitioning) === 1) {
    const running = serving?.autoscaling?.minInstances ?? 1;
    return {
      units: Math.max(units, running),
      active: Math.max(unitsActive, running),
      needed: unitsNeeded,
      shifts: [1],
    };
  }
  const { shards, instancesPerShard, replicationFactor: active } = partitioning;
  // On a ring, a group starts at every instance.
  const [count, stride] = active === instancesPerShard ? [shards, active] : [shards * instancesPerShard, 1];
  const shifts = Array.from(
    { length: zoneCount },
    (_, shift) => countInTurn(count, zoneCount, (group) => (group * stride) % zoneCount === shift) / count,
  );
  if (active > 1) return { units, active, needed: unitsNeeded, shifts };
  // A shard's standbys must replace all of its instances in one zone.
  const standbys = Math.floor((units - unitsActive) / Math.ceil(instancesPerShard / zoneCount));
  return { units: 1 + standbys, active, needed: instancesPerShard === 1 ? unitsNeeded : 1, shifts };
}

/** Counts the integers below `count` that meet a condition that repeats with the period. */
function countInTurn(count: number, period: number, isCounted: (index: number) => boolean): number {
  let total = 0;
  for (let index = 0; index < period; index++) if (isCounted(index)) total += Math.ceil((count - index) / period);
  return total;
}

export function zoneOfUnit({ zones, first }: ZonePlacement, unit: number): string {
  return zones[(first + unit) % zones.length] ?? "";
}

/** Counts how many of a replica group's first `count` machines are in the zones. */
export function unitsIn(placement: ZonePlacement, zones: readonly string[], count: number, shift = 0): number {
  return countInTurn(count, placement.zones.length, (unit) => zones.includes(zoneOfUnit(placement, shift + unit)));
}

/** Returns the fraction of the serving machines that are in the zones. */
export function activeShareIn(placement: ZonePlacement, zones: readonly string[]): number {
  const { shifts, active } = placement;
  return sumBy(shifts, (weight, shift) => weight * unitsIn(placement, zones, active, shift)) / active;
}

/**
 * Returns the fraction of calls that cross zones, if callers pick instances regardless of their zone. Undefined unless
 * a zone count spreads one end and the other end's zones are known.
 */
export function crossZoneFraction(
  { design, placements }: Pick<ResolvedDesign, "design" | "placements">,
  { source, target, mode }: Pick<ResolvedEdge, "source" | "target" | "mode">,
): number | undefined {
  const [from, to] = [placements?.get(source.index), placements?.get(target.index)];
  if (from === undefined || to === undefined) {
    const spread = from ?? to;
    if (spread === undefined) return;
    const { zone } = zoneAndRegion(design, (from === undefined ? source : target).node);
    return zone === null ? undefined : 1 - activeShareIn(spread, [zone]);
  }
  if (zoneAndRegion(design, source.node).region !== zoneAndRegion(design, target.node).region) return;
  // Each shard replicates only to its own replicas.
  if (mode === "replication") return 1 - unitsIn(to, [zoneOfUnit(from, 0)], to.active) / to.active;
  return Math.max(0, 1 - sumBy(from.zones, (zone) => activeShareIn(from, [zone]) * activeShareIn(to, [zone])));
}

/** Returns the edge with the default round trip to `target`, unless it sets its own. */
export function withInferredNetwork(
  resolved: Pick<ResolvedDesign, "design" | "placements">,
  edge: ResolvedEdge,
  target = edge.target,
): ResolvedEdge {
  if (!edge.networkInferred) return edge;
  const { source, mode } = edge;
  const fraction = crossZoneFraction(resolved, { source, target, mode });
  return { ...edge, networkMs: inferNetworkMs(resolved.design, source.node, target.node, fraction) };
}

/** Returns how long a write waits for a synchronous standby in another zone, unless that's set or measured. */
export function standbyWaitMs(resolved: ResolvedDesign, node: ResolvedNode): number {
  if ((resolved.placements?.get(node.index)?.zones.length ?? 1) === 1) return 0;
  const { standbys, replication, commitWaitMs } = node.settings;
  if (!standbys || !["synchronous", "synchronous-standby", "majority"].includes(String(replication))) return 0;
  const { settings = {}, calibrated } = node.node;
  const isIncluded = commitWaitMs || "commitWaitMs" in settings || calibrated || hasServicePercentiles(settings);
  return isIncluded ? 0 : internalNetworkMs(resolved, node);
}

/** Returns the round trip between a node's own replicas or standbys. */
export function internalNetworkMs({ design, placements }: ResolvedDesign, { node, index }: ResolvedNode): number {
  return inferNetworkMs(design, node, node, (placements?.get(index)?.zones.length ?? 1) > 1 ? 1 : 0);
}
