import { costsAt } from "#src/core/compile/results/cost/monthly-costs.ts";
import { instancesPaidFor } from "#src/core/compile/results/cost/monthly-usage.ts";
import { secondsPerMonth } from "#src/core/component-api/prices/resources.ts";
import { addTo, sumBy } from "#src/core/util/collections.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import type { Variant } from "#src/core/what-if/variant.ts";
import type { ScalingFleet } from "./scaling-fleet.ts";

/**
 * Returns a function for the dollars per second beyond the normal bill. Usage lines follow the demand on their
 * component or connection, so retry storms and redeliveries cost nothing, and
 * added instances cost the same as the existing ones.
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
  return (now) =>
    (sumBy(usage, ({ id, cost, rate }) => (rate > 0 ? cost * (demandOn(now, id) / rate - 1) : 0)) +
      sumBy(instances, ({ fleet, cost }) => cost * (fleet.billed - fleet.from))) /
    secondsPerMonth;
}

function demandOn({ compiled, prepared, loads }: Variant, id: string): number {
  const calls = compiled.callsOfEdge[compiled.model.edgeIds.indexOf(id)] ?? [];
  return itemById(loads(), id)?.demandPerSecond ?? sumBy(calls, (call) => prepared.unthrottled.attempts[call] ?? 0);
}
