import { slowRecoveryRuleId } from "#src/analysis/metrics/slow-recoveries.ts";
import { describeRecoveryDelay } from "#src/analysis/what-if/format-recovery.ts";
import { listOutages, type Outage } from "#src/analysis/what-if/outage.ts";
import type { Consequence, RecoveryDelay } from "#src/analysis/what-if/outage-impact-types.ts";
import { zoneAvailability } from "#src/core/component-api/outage-settings.ts";
import { failureMinutesPerYear, minutesToShedLoad } from "#src/core/component-api/rules/failure-impact.ts";
import { redundancyFix } from "#src/core/component-api/rules/fixes.ts";
import { numericSetting } from "#src/core/component-api/rules/rule-helpers.ts";
import { saturates } from "#src/core/engine/sizing/sizing-policy.ts";
import { formatDurationMs } from "#src/core/util/format.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { outageImpact, solveOutages } from "../evaluation/solve-outages.ts";
import type { StructuralFinding, StructuralRule, StructureContext } from "../evaluation/structural-rule.ts";

/** Reports the same recovery time as the what-if analysis and the failure drill. */
export const slowRecoveryRule: StructuralRule = {
  id: slowRecoveryRuleId,
  category: "recovery",
  harm: "missed-objective",
  explainsOutage: true,
  waitsForReview: false,
  source:
    "Bronson et al. 2021, Metastable Failures in Distributed Systems (HotOS); Newell 1982, Applications of Queueing Theory.",
  supersedes: ["database.primary-down", "structure.missing-heartbeat"],
  check: (context) => {
    const { recoveryTimeObjectiveMs: rtoMs } = context.design.requirements;
    if (rtoMs === undefined) return [];
    const outages = listOutages(context.analysis).filter(
      (outage) => outage.isLeast && canEndWithinRto(context, outage, rtoMs),
    );
    return solveOutages(context, outages, (consequence) =>
      consequence.meetsRecoveryTime === false ? buildFinding(context, consequence, rtoMs) : null,
    );
  },
};

/**
 * A cheap filter for outages worth solving. Other rules report repairs and regional recovery strategies that already
 * exceed the RTO.
 */
function canEndWithinRto(
  { design, report }: StructureContext,
  { scope, target, repairMs }: Outage,
  rtoMs: number,
): boolean {
  if (scope === "zone")
    return !report.data.recovery.some(({ region, meetsTime }) => region === target && meetsTime === false);
  const node = itemById(design.nodes, target);
  if (node === undefined || node.visits.length === 0) return false;
  const { failsOver, instances, demandUtilization } = node.metrics;
  if (failsOver || node.store?.oneLost.remedy === "failover") return true;
  const canSurvivorsCope = scope === "instance" && !saturates(demandUtilization / (1 - 1 / (instances ?? 1)));
  return repairMs !== null && repairMs <= rtoMs && !canSurvivorsCope;
}

const preventions: Readonly<Record<NonNullable<RecoveryDelay["by"]> | "requests", (name: string) => string>> = {
  requests: (name) => `Limit the queue length of ${name}, add a retry budget, or add capacity to drain the backlog.`,
  breaker: (name) => `Configure the circuit breaker for ${name} to retry after a few seconds.`,
  messages: (name) => `Add instances of ${name} so that it drains its backlog faster.`,
};

function buildFinding(
  { resolved, design, report, nameOf }: StructureContext,
  consequence: Consequence,
  rtoMs: number,
): StructuralFinding | null {
  const { loss: outage, aftermath, recoveryMs, interruption, journeys } = consequence;
  if (aftermath === null) return null;
  const outageMs =
    recoveryMs === null ? (interruption?.lastsMs ?? outage.repairMs ?? 0) : recoveryMs - (aftermath.lastsMs ?? 0);
  const isRepaired = recoveryMs === null ? interruption === null : Math.abs(outageMs - (outage.repairMs ?? -1)) < 1e-3;
  if (isRepaired && outageMs > rtoMs) return null;
  const node = itemById(design.nodes, outage.target);
  const name = nameOf(outage.target);
  const slowest = nameOf(aftermath.node);
  const minutes = recoveryMs === null ? minutesToShedLoad : recoveryMs / 60_000;
  // Zones and regions have no MTBF setting, so derive it from availability and repair time.
  const mtbfHours =
    (node && numericSetting(node, "mtbfHours")) ??
    (outage.repairMs ?? 0) /
      3_600_000 /
      (1 - (itemById(report.nodes, outage.target)?.availability ?? zoneAvailability));
  const failing = [...journeys, ...(interruption?.journeys ?? [])];
  const failedName = outage.scope === "instance" ? `an instance of ${name}` : name;
  return {
    nodes: [outage.target, aftermath.node],
    at: [outage.target],
    budgetImpact: outageImpact(failing, mtbfHours > 0 ? failureMinutesPerYear(mtbfHours, minutes) : 0),
    title:
      recoveryMs === null
        ? `${slowest} doesn't recover automatically after ${failedName} fails`
        : `Recovery takes ${formatDurationMs(recoveryMs)} after ${failedName} fails`,
    evidence: { outageMs, aftermathMs: aftermath.lastsMs, recoveryMs, recoveryTimeObjectiveMs: rtoMs },
    impact: [
      `${isRepaired ? "The repair" : "Failover"} takes ${formatDurationMs(outageMs)}.`,
      ...describeRecoveryDelay(resolved.design, consequence),
    ].join(" "),
    detection: `${slowest} still queues or rejects work after ${name} passes health checks again.`,
    response:
      aftermath.by === "breaker"
        ? "Close the circuit breaker manually."
        : `Shed load from ${slowest}, or add instances.`,
    prevention: preventions[aftermath.by ?? "requests"](slowest),
    ...(isRepaired && node !== undefined && redundancyFix(node)),
  };
}
