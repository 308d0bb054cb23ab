import { costsAt } from "#src/core/compile/results/cost/monthly-costs.ts";
import { instancesPaidFor } from "#src/core/compile/results/cost/monthly-usage.ts";
import { secondsPerMonth } from "#src/core/component-api/prices/resources.ts";
import { addTo, sumBy } from "#src/core/util/collections.ts";
import type { FluidNetwork } from "./fluid-network.ts";
import type { ScalingFleet } from "./scaling-fleet.ts";

/**
 * Returns a function for the dollars per second beyond the normal bill. Usage lines follow the requests that their
 * component or connection handles, and added instances cost the same as the existing ones.
 */
export function extraCostRate(normal: FluidNetwork, fleets: readonly ScalingFleet[]): (now: FluidNetwork) => number {
  const { compiled, solution } = normal.variant;
  const { lines, peakFactor } = costsAt(compiled, solution(), []).report;
  const monthly = { use: new Map<string, number>(), capacity: new Map<string, number>() };
  for (const { id, paidFor, monthlyCost } of lines) addTo(monthly[paidFor], id, monthlyCost ?? 0);
  const usage = [...monthly.use].map(([id, cost]) => ({ id, cost: cost * peakFactor, rate: handledRate(normal, id) }));
  const instances = fleets.flatMap((fleet) => {
    const node = compiled.resolved.nodeById.get(fleet.node);
    const { utilization = 0, servers = 0 } = solution().stations[compiled.stationOfNode[node?.index ?? -1] ?? -1] ?? {};
    const cost = monthly.capacity.get(fleet.node) ?? 0;
    return node ? { fleet, cost: cost / instancesPaidFor(node, (utilization * servers) / peakFactor) } : [];
  });
  return (now) =>
    (sumBy(usage, ({ id, cost, rate }) => (rate > 0 ? cost * (handledRate(now, id) / rate - 1) : 0)) +
      sumBy(instances, ({ fleet, cost }) => cost * (fleet.billed - fleet.from))) /
    secondsPerMonth;
}

function handledRate({ variant: { compiled }, pools, traffic }: FluidNetwork, id: string): number {
  const node = compiled.resolved.nodeById.get(id);
  const pool = pools[compiled.stationOfNode[node?.index ?? -1] ?? -1];
  if (pool !== undefined) return Math.max(0, (traffic.arrivals[pool.index] ?? 0) - pool.queue.rejected);
  return sumBy(compiled.callsOfEdge[compiled.model.edgeIds.indexOf(id)] ?? [], (call) => traffic.attempts[call] ?? 0);
}
