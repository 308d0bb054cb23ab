import { nodeIndexOf } from "#src/analysis/compile/resolve/resolved-design.ts";
import { costsAt } from "#src/analysis/compile/results/cost/monthly-costs.ts";
import { instancesPaidFor } from "#src/analysis/compile/results/cost/monthly-usage.ts";
import { edgeCallRate } from "#src/analysis/compile/results/edge-reports.ts";
import type { Variant } from "#src/analysis/what-if/variant.ts";
import { secondsPerMonth } from "#src/core/component-api/prices/resources.ts";
import { addTo, sumBy } from "#src/core/util/collections.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import type { ScalingFleet } from "./scaling-fleet.ts";

/**
 * Returns a function for the dollars per second beyond the normal bill. Usage lines follow the demand on their
 * component or connection, and added instances cost the same as the existing ones. Retry storms cost nothing.
 */
export function extraCostRate(normal: Variant, fleets: readonly ScalingFleet[]): (now: Variant) => number {
  const { compiled, demand } = normal;
  const { lines, peakFactor } = costsAt(compiled, demand(), []).report;
  const monthly = { use: new Map<string, number>(), capacity: new Map<string, number>() };
  for (const { id, paidFor, monthlyCost } of lines) addTo(monthly[paidFor], id, monthlyCost ?? 0);
  const usage = [...monthly.use].map(([id, cost]) => ({ id, cost: cost * peakFactor, rate: demandOn(normal, id) }));
  const instances = fleets.flatMap((fleet) => {
    const node = compiled.resolved.nodeById.get(fleet.node);
    const { busyServers = 0 } = demand().stations[compiled.stationOfNode[node?.index ?? -1] ?? -1] ?? {};
    const cost = monthly.capacity.get(fleet.node) ?? 0;
    return node ? { fleet, cost: cost / instancesPaidFor(node, busyServers / peakFactor) } : [];
  });
  const peakCounts = new Map<string, number>();
  return (now) => {
    const ofUsage = sumBy(usage, ({ id, cost, rate }) => (rate > 0 ? cost * (demandOn(now, id) / rate - 1) : 0));
    const ofInstances = sumBy(instances, ({ fleet, cost }) => {
      // Blocked threads can make an autoscaler add more instances than any demand so far needs.
      const needed = Math.max(peakCounts.get(fleet.node) ?? fleet.from, neededCount(now, fleet));
      peakCounts.set(fleet.node, needed);
      return cost * (Math.min(fleet.billed, needed) - fleet.from);
    });
    return (ofUsage + ofInstances) / secondsPerMonth;
  };
}

function neededCount({ compiled, demand }: Variant, { node, max }: ScalingFleet): number {
  const station = compiled.stationOfNode[nodeIndexOf(compiled.resolved, node)] ?? -1;
  const policy = compiled.model.stations[station]?.autoscaling;
  return policy === undefined ? max : (demand().stations[station]?.servers ?? 0) / policy.instanceServers;
}

function demandOn({ compiled, demand, loads }: Variant, id: string): number {
  return itemById(loads(), id)?.demandPerSecond ?? edgeCallRate(compiled, demand(), compiled.model.edgeIds.indexOf(id));
}
