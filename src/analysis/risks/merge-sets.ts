import { findingKey } from "#src/core/design/accepted-findings.ts";
import { applyEach } from "#src/core/design/commands/command-result.ts";
import { acceptFinding } from "#src/core/design/commands/decision-commands.ts";
import type { Command } from "#src/core/design/document.ts";
import type { Risk } from "#src/core/results/risk.ts";
import { sumBy, unique } from "#src/core/util/collections.ts";
import { outageOf } from "./risk-failure.ts";

/** A risk of one component, or the same risk of a set's equal members, with the set's text and its first member's ID. */
export interface MergedRisk extends Risk {
  /** The members' own risks. Accepting this risk accepts them all. */
  readonly merged?: readonly Risk[];
}

export const unmerged = (risk: MergedRisk): readonly Risk[] => risk.merged ?? [risk];

/** Returns the IDs of the components and connections of every member. */
export function elementsOf(risk: MergedRisk): readonly [nodes: readonly string[], edges: readonly string[]] {
  const risks = unmerged(risk);
  return [
    unique(risks.flatMap(({ nodes, trigger }) => [...nodes, ...(trigger?.targets ?? [])])),
    unique(risks.flatMap(({ edges }) => edges)),
  ];
}

/** Merges the risks that a set's members share. They stay separate if one is missing, or is accepted by itself. */
export function mergeSets(risks: readonly Risk[]): readonly MergedRisk[] {
  return [...Map.groupBy(risks, (risk) => risk.set?.key ?? risk).values()].flatMap((merged): readonly MergedRisk[] => {
    const first = merged.find((risk) => findingKey(risk) === risk.set?.key);
    if (first?.set?.riskCount !== merged.length) return merged;
    if (merged.some(({ acknowledged }) => acknowledged !== first.acknowledged)) return merged;
    // Members fail at different times, so their outages add up.
    const budgetShare = outageOf(first) ? sumBy(merged, (risk) => risk.budgetShare) : first.budgetShare;
    return [{ ...first, ...first.set.text, budgetShare, merged }];
  });
}

/** Stores one decision for each member, under the ID and title of its own risk. */
export const acceptRisk: Command<{ readonly risk: MergedRisk; readonly reason: string }> = (design, { risk, reason }) =>
  applyEach(design, unmerged(risk), (changed, finding) =>
    acceptFinding(changed, { finding, title: finding.title, reason }),
  );
