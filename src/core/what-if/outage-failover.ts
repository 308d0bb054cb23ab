import type { ResolvedDesign } from "#src/core/compile/resolved-design.ts";
import { findReplicaFailover } from "#src/core/compile/results/replica-failovers.ts";
import type { ScenarioState } from "#src/core/compile/scenario.ts";
import type { Outage } from "./outage.ts";

export interface OutageFailover {
  /** Time until the last replica is promoted. */
  readonly afterMs: number;
  /** The nodes that stay down after failover. The model gives a promoted replica the same capacity as its primary. */
  readonly down: ReadonlySet<string>;
  /** True if failover fully restores normal operation. */
  readonly isComplete: boolean;
}

/**
 * Computes the failover from a failed instance to its standby, or from a failed primary to a replica node. Uses the
 * component type's failover times. Returns null if there's no failover.
 *
 * @param state the design state with the outage applied
 */
export function computeOutageFailover(
  resolved: ResolvedDesign,
  state: ScenarioState,
  { scope, target }: Outage,
): OutageFailover | null {
  if (scope === "connection") return null;
  if (scope === "instance") {
    const node = resolved.nodeById.get(target);
    if (node === undefined) return null;
    // A standby takes over even if an SLA, and not the failover, determines the component's availability.
    const { units, unitsActive = units, mttrMinutes } = node.kind.reliability(node.rawSettings);
    const standby = unitsActive < units && mttrMinutes > 0 ? node.kind.failover(node.rawSettings) : null;
    // Promote a replica only if no other instance has the same data.
    const needsReplica = state.down.has(target) || node.kind.partitioning(node.rawSettings)?.replicationFactor === 1;
    const byReplica = needsReplica ? findReplicaFailover(resolved, node, state.down)?.afterMs : undefined;
    const afterMs = standby === null ? byReplica : standby.detectionMs + standby.promotionMs;
    return afterMs === undefined ? null : { afterMs, down: new Set(), isComplete: true };
  }
  const down = new Set(state.down);
  let afterMs = 0;
  for (const node of resolved.nodes) {
    if (!state.down.has(node.node.id)) continue;
    const promotion = findReplicaFailover(resolved, node, state.down);
    if (promotion === null) continue;
    down.delete(node.node.id);
    afterMs = Math.max(afterMs, promotion.afterMs);
  }
  return down.size === state.down.size ? null : { afterMs, down, isComplete: false };
}
