import { estimate, quantity } from "#src/core/design/setting-builders.ts";
import type { ReliabilitySpec } from "./kind.ts";
import { availabilityBasisOf, commonSlas } from "./visit-programs.ts";

export function membersSetting(defaultValue: number) {
  return quantity({
    title: "Members",
    unit: "count",
    default: defaultValue,
    minimum: 1,
    maximum: 99,
    integer: true,
    help: "Number of voting members. A majority must be up, so an even count tolerates no more failures than the next lower odd count.",
    source: estimate("3 members is the minimum that tolerates one failure. 5 tolerate two."),
    group: "Replication",
  });
}

/**
 * Reliability of a consensus group: a majority must be up, and a failed leader is replaced by election. A single member
 * whose MTBF and MTTR match an SLA counts as a managed service.
 */
export function majorityReliability(
  settings: { readonly members: number; readonly mtbfHours: number; readonly mttrMinutes: number },
  source: string,
): ReliabilitySpec {
  return {
    mtbfHours: settings.mtbfHours,
    mttrMinutes: settings.mttrMinutes,
    units: settings.members,
    unitsNeeded: Math.floor(settings.members / 2) + 1,
    unitsActive: 1,
    basis: availabilityBasisOf(settings, settings.members === 1 ? commonSlas : undefined),
    source,
  };
}

/**
 * Returns the number of failover candidates for the leader. A two-member group has none, because one member isn't a
 * majority.
 */
export function leaderStandbyCount({ members }: { readonly members: number }): number {
  return members - 2;
}
