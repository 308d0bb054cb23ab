import type { ResolvedDesign, ResolvedNode } from "#src/analysis/compile/resolve/resolved-design.ts";
import { unitsIn } from "#src/analysis/compile/resolve/zone-placement.ts";
import { zoneOutages } from "#src/core/component-api/outage-settings.ts";
import { type FailureMetrics, kOfNFailureMetrics } from "#src/core/engine/reliability/repairable-units.ts";

/** A zone that has some of a node's machines. */
export interface ZoneShare extends FailureMetrics {
  readonly units: number;
  readonly active: number;
}

export function zoneFailures({ nodeById }: ResolvedDesign, id: string): FailureMetrics {
  const drawn = nodeById.get(id);
  const { mtbfHours, mttrMinutes } = drawn?.kind.reliability(drawn.rawSettings) ?? zoneOutages;
  return kOfNFailureMetrics({ mtbfHours, mttrHours: mttrMinutes / 60, units: 1, needed: 1 });
}

/** Returns the zones of a node's first replica group. Empty if no zone count spreads the node. */
export function zoneSharesOf(resolved: ResolvedDesign, { index }: ResolvedNode): readonly ZoneShare[] {
  const placement = resolved.placements?.get(index);
  if (placement === undefined) return [];
  return placement.zones.flatMap((id) => {
    const units = unitsIn(placement, [id], placement.units);
    return units === 0
      ? []
      : { ...zoneFailures(resolved, id), units, active: unitsIn(placement, [id], placement.active) };
  });
}

/**
 * Averages the failures of a node's instances over the states of its zones, because fewer failures suffice while a zone
 * is down. States in which the zones alone stop the node are skipped: the journey's dependency on the zones counts them.
 */
export function averageOverZones(
  [zone, ...others]: readonly ZoneShare[],
  spares: number,
  failuresWith: (spares: number) => FailureMetrics,
): FailureMetrics {
  if (zone === undefined) return failuresWith(spares);
  const up = averageOverZones(others, spares, failuresWith);
  if (zone.units > spares) return up;
  const down = averageOverZones(others, spares - zone.units, failuresWith);
  const added = down.unavailability - up.unavailability;
  return {
    unavailability: up.unavailability + zone.unavailability * added,
    failuresPerHour:
      up.failuresPerHour +
      zone.unavailability * (down.failuresPerHour - up.failuresPerHour) +
      zone.failuresPerHour * added,
  };
}
