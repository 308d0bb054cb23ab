import type { ScenarioEffect } from "#src/core/design/document.ts";
import type { SimulationLogEntry } from "#src/core/results/simulation-report.ts";
import { ascending } from "#src/core/util/collections.ts";
import { formatFailureType } from "../format-failures.ts";

export interface FailurePeriod {
  readonly startMs: number;
  /** Infinite if the failure lasts until the end of the run. */
  readonly endMs: number;
  readonly label: string;
}

/** Returns when each effect applies, in time order. A failover ends an outage early. */
export function failurePeriods(
  effects: readonly ScenarioEffect[],
  events: readonly SimulationLogEntry[],
): readonly FailurePeriod[] {
  const failovers = events.filter(({ type }) => type === "took-over");
  return effects
    .map((effect) => {
      const { type, target, atMs: startMs = 0, forMs = Number.POSITIVE_INFINITY } = effect;
      const failover = failovers.find(({ node, atSeconds }) => node === target && atSeconds * 1000 >= startMs);
      const failoverMs =
        type === "down" && failover !== undefined ? failover.atSeconds * 1000 : Number.POSITIVE_INFINITY;
      const endMs = type === "cold" ? startMs : Math.min(startMs + forMs, failoverMs);
      return { startMs, endMs, label: formatFailureType(effect) };
    })
    .sort(ascending(({ startMs }) => startMs));
}
