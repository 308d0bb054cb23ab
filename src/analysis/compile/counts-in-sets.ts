import type { NodeSet } from "#src/analysis/sets/node-set.ts";
import { countAtTarget, saturates } from "#src/core/engine/sizing/sizing-policy.ts";
import { maxOf, sumBy } from "#src/core/util/collections.ts";
import { distanceOf, zoneAndRegion } from "./resolve/network-distance.ts";
import type { ResolvedDesign, ResolvedNode } from "./resolve/resolved-design.ts";

/** An auto-sized node, before its set is considered. */
export interface SizedAlone {
  readonly node: ResolvedNode;
  /** The count that includes a spare of its own, or its part of a pool's spare. */
  readonly count: number;
  /** Busy instances at peak load. Null if something else decides the count, such as zones, a backlog, or a limit. */
  readonly load: number | null;
}

/** Returns each node's instance count. Copies in one region share their spare, and a standby matches its peers. */
export function countsInSets(
  resolved: ResolvedDesign,
  sized: readonly SizedAlone[],
): ReadonlyMap<ResolvedNode, number> {
  const bySet = Map.groupBy(sized, ({ node }) => resolved.sets.get(node.node.id));
  const counts = new Map<ResolvedNode, number>();
  for (const [set, members] of bySet)
    for (const member of members)
      counts.set(member.node, set?.sort === "copies" ? countOfCopy(resolved, set, members, member) : member.count);
  return counts;
}

function countOfCopy(
  { design }: ResolvedDesign,
  { standbys }: NodeSet,
  members: readonly SizedAlone[],
  own: SizedAlone,
): number {
  const isStandby = ({ node }: SizedAlone): boolean => standbys.includes(node.node.id);
  if (isStandby(own)) return maxOf(members, ({ count }) => count, 1);
  const isNear = ({ node }: SizedAlone): boolean => distanceOf(design, own.node.node, node.node) !== "betweenRegions";
  const peers = members.filter((member) => isNear(member) && !isStandby(member));
  const { load } = own;
  const loadOf = (member: SizedAlone): number => member.load ?? Number.NaN;
  const total = sumBy(peers, loadOf);
  if (load === null || peers.length < 2 || !(total > 0 && Number.isFinite(total))) return own.count;

  const zones = [...Map.groupBy(peers, (peer) => zoneAndRegion(design, peer.node.node).zone ?? peer).values()];
  const losses = zones.length > 1 ? zones.map((inZone) => sumBy(inZone, loadOf)) : peers.map(loadOf);
  // Outside a pool, a caller divides its requests by box. So a box of one instance must bear the loss of another box or
  // of a zone, and a larger box that of one of its own instances.
  const utilizationAfterLoss = (count: number): number =>
    count === 1 ? (load * total) / (total - Math.max(...losses)) : load / (count - 1);
  let count = Math.max(1, Number(own.node.settings["minInstances"] ?? 1), countAtTarget(load));
  while (count < own.count && saturates(utilizationAfterLoss(count))) count += 1;
  return Math.min(count, own.count);
}
