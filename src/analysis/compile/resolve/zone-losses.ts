import { modeledDesign } from "#src/analysis/sets/modeled-design.ts";
import { toReplica } from "#src/core/component-api/replication.ts";
import type { Design, ScenarioEffect } from "#src/core/design/document.ts";
import { parseZoneId } from "#src/core/design/ids.ts";
import { unique } from "#src/core/util/collections.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { zoneAndRegion } from "./network-distance.ts";
import { withReplicaSets } from "./replica-sets.ts";
import { resolveDesign } from "./resolve-design.ts";
import {
  type Catalog,
  outgoingEdges,
  type ResolvedDesign,
  type ResolvedNode,
  resolveNodes,
} from "./resolved-design.ts";
import { activeShareIn, unitsIn } from "./zone-placement.ts";

/** The effect of a zone outage on a node that a zone count spreads. */
export interface ZoneLoss {
  readonly node: string;
  /** Serving instances that fail. It equals `instances` if the node loses its quorum. */
  readonly failed: number;
  readonly instances: number;
  /** Mean replicas that each key loses, if the failed instances are in different replica groups. Otherwise 0. */
  readonly replicasLost: number;
  /** Null if no standby or replica in another zone can take over. */
  readonly failoverMs: number | null;
  /** True if some or all keys are unavailable until the zone recovers. */
  readonly isStopped: boolean;
}

/** Lists the zones that the zone counts use. */
export function spreadZones({ placements }: ResolvedDesign): readonly string[] {
  return unique([...(placements?.values() ?? [])].flatMap(({ zones }) => zones));
}

/** Returns the IDs of the zones, drawn or not, that the effects take down. */
export function zonesDownIn({ nodes }: Design, effects: readonly ScenarioEffect[]): readonly string[] {
  return effects.flatMap(({ type, target = "", amount }) => {
    const node = nodes.get(target);
    const isZone =
      node === undefined ? parseZoneId(target) !== null : node.kind === "availability-zone" && amount === undefined;
    return type === "down" && isZone ? [target] : [];
  });
}

/** Resolves a design without linking its calls. Null if its settings are invalid. */
export function resolveZones(design: Design, catalog: Catalog, downZones?: ReadonlySet<string>): ResolvedDesign | null {
  const modeled = modeledDesign(design, catalog);
  const nodes = resolveNodes(modeled, catalog);
  if (!nodes.ok) return null;
  const all = withReplicaSets(design, catalog, nodes.value);
  return resolveDesign(modeled, catalog, all, ({ outgoing }) => outgoing, downZones);
}

/** Returns the losses while the zones are down together. Both solvers apply them. */
export function zoneLosses(resolved: ResolvedDesign, zones: readonly string[]): readonly ZoneLoss[] {
  return resolved.nodes.flatMap((node): readonly ZoneLoss[] => {
    const placement = resolved.placements?.get(node.index);
    if (placement === undefined) return [];
    const { kind, rawSettings, serving } = node;
    const { units, active, shifts } = placement;
    const instances = Math.max(active, serving?.instances ?? 1);
    const share = activeShareIn(placement, zones);
    const survives = (each: ResolvedNode, shift: number): boolean => {
      const own = resolved.placements?.get(each.index);
      if (own === undefined) return !zones.includes(zoneAndRegion(resolved.design, each.node).zone ?? "");
      return own.units - unitsIn(own, zones, own.units, shift) >= own.needed;
    };
    const stopped = shifts.flatMap((weight, shift) => (weight > 0 && !survives(node, shift) ? [shift] : []));
    const isReplica = kind.role === "replica";
    // A partitioned node checks its read and write quorums for each request.
    const lacksQuorum = stopped.length > 0 && !isReplica && kind.partitioning(rawSettings) === null;
    const inZones = isReplica ? Math.round(share * instances) : unitsIn(placement, zones, instances);
    const failed = lacksQuorum ? instances : inZones;
    if (failed === 0) return [];
    const replicas = outgoingEdges(resolved, node).filter(({ mode }) => mode === "replication");
    const canFailOver =
      stopped.length === 0
        ? units - active > unitsIn(placement, zones, units - active, active) || (units > active && shifts.length > 1)
        : stopped.every((shift) => replicas.some(({ target }) => survives(target, shift)));
    const failover = canFailOver ? kind.failover(rawSettings, replicas.length) : null;
    const times = stopped.length > 0 ? toReplica(failover) : failover;
    return [
      {
        node: node.node.id,
        failed,
        instances,
        replicasLost: shifts.length > 1 && (isReplica || active > 1) ? roundToDigits(share * active, 9) : 0,
        failoverMs: times === null ? null : times.detectionMs + times.promotionMs,
        isStopped: stopped.length > 0 && times === null,
      },
    ];
  });
}
