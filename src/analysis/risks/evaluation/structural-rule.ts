import type { PreparedAnalysis } from "#src/analysis/compile/analyze.ts";
import type { Catalog, ResolvedDesign } from "#src/analysis/compile/resolve/resolved-design.ts";
import type { Outage } from "#src/analysis/what-if/outage.ts";
import type { Consequence } from "#src/analysis/what-if/outage-impact-types.ts";
import { degrades, hangMinutesPerYear } from "#src/core/component-api/rules/failure-impact.ts";
import type { Finding, Rule, WhatIfQuery } from "#src/core/component-api/rules/failure-rule.ts";
import type { ChangedDesign, DesignFacts, NodeFacts } from "#src/core/component-api/rules/rule-facts.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import type { Risk } from "#src/core/results/risk.ts";

/** A rule that isn't tied to a component type. It checks load, SLOs, or topology. */
export interface StructuralRule extends Rule {
  readonly check: (context: StructureContext) => readonly StructuralFinding[] | StructuralSearch;
}

/** A check that solves variants of the design. It yields before each one so that the caller can cancel. */
export type StructuralSearch = Generator<undefined, readonly StructuralFinding[], undefined>;

export interface StructureContext {
  readonly design: DesignFacts;
  /** The analysis of the journeys in `design`. */
  readonly analysis: PreparedAnalysis;
  /** The same deployment with the journeys that the design stores, which a fix edits. */
  readonly stored: PreparedAnalysis;
  /** The context for a rule that `readsTotals`. Absent if it's this one. */
  readonly totals?: StructureContext;
  readonly resolved: ResolvedDesign;
  readonly catalog: Catalog;
  readonly report: AnalysisReport;
  /** Set in today's context of an overloaded design. */
  readonly relieved?: StructureContext | null;
  nameOf(id: string): string;
  /** Solves a variant of the design, so yield first. */
  solve(change: WhatIfQuery): ChangedDesign | null;
  /** Returns the row of the outage table. This also solves a variant. */
  assess(outage: Outage, options?: { readonly mergesFailovers: true }): Consequence | null;
}

interface NodeRule<Result> extends Rule {
  readonly appliesTo?: (node: NodeFacts) => boolean;
  readonly check: (node: NodeFacts, context: StructureContext) => Result | null;
}

const about = (node: NodeFacts, finding: Finding): StructuralFinding => ({
  ...finding,
  nodes: [node, ...(finding.nodes ?? [])],
});

/** Builds a rule that checks each component by itself, whatever its type. */
export function nodeRule({
  appliesTo = () => true,
  check,
  ...rule
}: NodeRule<Finding | readonly Finding[]>): StructuralRule {
  return {
    ...rule,
    check: (context) =>
      context.design.nodes
        .filter(appliesTo)
        .flatMap((node) => [check(node, context) ?? []].flat().map((finding) => about(node, finding))),
  };
}

/**
 * Builds a rule for a hazard that a component's connections imply, but that code outside the diagram may already handle.
 * By default, it degrades the component's requests for as long as hangs do. To solve a variant,
 * `check` returns a function, which runs later.
 */
export function hazardRule({
  check,
  ...rule
}: Omit<NodeRule<Finding | (() => Finding | null)>, "appliesTo">): StructuralRule {
  const find = (node: NodeFacts, context: StructureContext): Candidate | [] => {
    const hazard = node.metrics.demandPerSecond > 0 ? check(node, context) : null;
    const complete = (finding: Finding | null) =>
      finding && about(node, { budgetImpact: degrades(hangMinutesPerYear), ...finding, at: [node] });
    return typeof hazard === "function" ? () => complete(hazard()) : (complete(hazard) ?? []);
  };
  return { ...rule, check: (context) => searchIfNeeded(context.design.nodes.flatMap((node) => find(node, context))) };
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

/** Builds a check that reports only the reductions that stay within every limit. SLOs count, so set `readsTotals`. */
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
export interface StructuralFinding extends Finding, Pick<Risk, "singlePointOfFailure" | "outageUnderLoad"> {
  /** The largest fraction of one row of the journey table that fails. Defaults to what `budgetImpact` implies. */
  readonly failedFraction?: number;
}
