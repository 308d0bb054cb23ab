import { sharesStorage } from "#src/analysis/compile/resolve/replica-topology.ts";
import { nodeIndexOf } from "#src/analysis/compile/resolve/resolved-design.ts";
import type { ScenarioState } from "#src/analysis/compile/scenario.ts";
import { minBy } from "#src/core/util/collections.ts";
import type { Baseline } from "./baseline.ts";
import { type Outage, outageOfEffects } from "./outage.ts";
import type { DataLoss } from "./outage-impact-types.ts";

/**
 * Computes the acknowledged writes that an outage destroys: an async replica's lag (at p99) and a write-behind cache's
 * unflushed writes. Failing over to a standby or a synchronous replica loses no writes.
 */
export function computeDataLoss(
  { analysis, nodes, report }: Baseline,
  { down, zoneLosses }: ScenarioState,
  outage: Outage,
): readonly DataLoss[] {
  // A saved scenario about one instance loses the same writes as that instance's outage.
  const { scope, target } = outage.scope === "scenario" ? outageOfEffects(analysis, outage.effects) : outage;
  const { resolved, state } = analysis.compiled;
  const lostFraction = (node: string): number => {
    const loss = state.zoneLosses?.has(node) ? undefined : zoneLosses?.get(node);
    return down.has(node) && !state.down.has(node) ? 1 : loss ? loss.failed / loss.instances : 0;
  };
  /** The fraction of a primary's writes whose shards fail over to a replica. */
  const promotedFraction = (primary: string): number => {
    const { units = 1, partitions = 1 } = nodes.get(primary) ?? {};
    if (scope === "instance") return primary === target && units === 1 ? 1 / partitions : 0;
    const placement = resolved.placements?.get(nodeIndexOf(resolved, primary));
    const hasSpare = zoneLosses?.has(primary) && placement && Math.min(placement.units, placement.zones.length) > 1;
    return hasSpare ? 0 : lostFraction(primary);
  };
  const survivors = report.data.replicas.filter(
    ({ primary, node }) => promotedFraction(primary) > 0 && !down.has(node),
  );
  const losses: Omit<DataLoss, "meetsRecoveryPoint">[] = [];
  for (const [node, replicas] of Map.groupBy(survivors, ({ primary }) => primary)) {
    const newest = minBy(replicas, ({ lagMs }) => lagMs.p99 ?? Number.POSITIVE_INFINITY);
    if (newest?.mode !== "asynchronous" || newest.appliesPerSecond === 0) continue;
    if (replicas.some((replica) => sharesStorage(resolved.design, node, replica.node))) continue;
    const windowMs = newest.lagMs.p99;
    const writes = windowMs && (promotedFraction(node) * newest.appliesPerSecond * windowMs) / 1000;
    losses.push({ node, through: "asynchronous-copy", windowMs, writes });
  }
  for (const { id: node, cache, instances } of report.nodes) {
    const fraction = scope === "instance" && target === node ? 1 / (instances || 1) : lostFraction(node);
    const writes = (cache?.unstoredWrites ?? 0) * fraction;
    if (writes > 0) losses.push({ node, through: "write-behind", windowMs: cache?.storeLagMs ?? null, writes });
  }
  const rpoMs = resolved.design.requirements.recoveryPointObjectiveMs;
  return losses.map((loss) => ({
    ...loss,
    meetsRecoveryPoint: rpoMs === undefined ? null : loss.windowMs !== null && loss.windowMs <= rpoMs,
  }));
}
