import type { PreparedAnalysis } from "#src/core/compile/analyze.ts";
import type { Catalog } from "#src/core/compile/resolve/resolved-design.ts";
import { hangMinutesPerYear } from "#src/core/component-api/rules/failure-impact.ts";
import type { FailureRule, Finding, WhatIfQuery } from "#src/core/component-api/rules/failure-rule.ts";
import type { ChangedDesign, DesignFacts, NodeFacts } from "#src/core/component-api/rules/rule-facts.ts";
import type { AnalysisReport, Risk } from "#src/core/results/analysis-report.ts";

/** A rule that isn't tied to a component type. It checks load, SLOs, or topology. */
export interface StructuralRule extends Omit<FailureRule<never>, "check"> {
  readonly check: (context: StructureContext) => readonly StructuralFinding[] | StructuralSearch;
}

/** A check that solves variants of the design. It yields before each one so that the caller can cancel. */
export type StructuralSearch = Generator<undefined, readonly StructuralFinding[], undefined>;

export interface StructureContext {
  readonly design: DesignFacts;
  readonly analysis: PreparedAnalysis;
  readonly catalog: Catalog;
  readonly report: AnalysisReport;
  nameOf(id: string): string;
  /** Solves a variant of the design, so yield first. */
  solve(change: WhatIfQuery): ChangedDesign | null;
}

type Hazard = Omit<StructuralFinding, "budgetImpact" | "nodes"> & Partial<Pick<Finding, "budgetImpact" | "nodes">>;

/**
 * Builds a rule for a hazard that a component's connections imply, but that code outside the diagram may already handle.
 * It's at most medium. By default, it degrades the component's requests for as long as hangs do.
 * @param find To solve a variant, return a function, which runs later.
 */
export function hazardRule(
  rule: Pick<StructuralRule, "id" | "title" | "firesWhen" | "source" | "supersedes">,
  find: (node: NodeFacts, context: StructureContext) => Hazard | (() => Hazard | null) | null,
): StructuralRule {
  const defaults = {
    budgetImpact: { degraded: 1, minutesPerYear: hangMinutesPerYear },
    maxSeverity: "medium",
  } as const;
  const check: StructuralRule["check"] = (context) => {
    const found = context.design.nodes.flatMap((node) => {
      const hazard = node.metrics.demandPerSecond > 0 ? find(node, context) : null;
      const complete = (each: Hazard | null): StructuralFinding | null =>
        each && { ...defaults, ...each, at: [node.id], nodes: [node.id, ...(each.nodes ?? [])] };
      return typeof hazard === "function" ? () => complete(hazard()) : (complete(hazard) ?? []);
    });
    return searchIfNeeded(found);
  };
  return { ...rule, waitsForReview: true, check };
}

/** A finding, or a function that solves a variant of the design to decide on one. */
type Candidate = StructuralFinding | (() => StructuralFinding | null);

export function searchIfNeeded(candidates: readonly Candidate[]): readonly StructuralFinding[] | StructuralSearch {
  function* search(): StructuralSearch {
    const findings: StructuralFinding[] = [];
    for (const candidate of candidates) {
      yield;
      const finding = typeof candidate === "function" ? candidate() : candidate;
      if (finding !== null) findings.push(finding);
    }
    return findings;
  }
  return candidates.every((candidate) => typeof candidate !== "function") ? candidates : search();
}

/** A finding that recommends removing or shrinking something, and the recommended change. */
interface Reduction {
  readonly finding: StructuralFinding;
  readonly change: WhatIfQuery;
}

/** Builds a check that recommends reductions. It reports only reductions that stay within every limit. */
export function safeReductions(find: (context: StructureContext) => readonly Reduction[]): StructuralRule["check"] {
  return (context) =>
    searchIfNeeded(
      find(context).map(
        ({ finding, change }) =>
          () =>
            context.solve(change)?.meetsLimits() ? finding : null,
      ),
    );
}

/** The affected journeys default to those of the first node, unless `budgetImpact` lists them. */
export type StructuralFinding = Finding & Pick<Risk, "nodes" | "singlePointOfFailure" | "outageUnderLoad">;
