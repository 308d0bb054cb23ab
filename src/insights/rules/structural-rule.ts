import type { DesignFacts } from "#library/contract/rules/facts.ts";
import type { FailureRule, Finding } from "#library/contract/rules/rule.ts";
import type { PreparedAnalysis } from "#src/compile/analyse.ts";
import type { Catalogue } from "#src/compile/resolved-design.ts";
import type { AnalysisReport } from "#src/report/analysis-report.ts";

/** A failure that no kind knows by itself: of the load on any part, of a target, or of how the parts are joined. */
export interface StructuralRule extends Omit<FailureRule<never>, "check"> {
  /** It speaks once, of the design as a whole, whatever parts it names. */
  readonly isOfWhole?: true;
  readonly check: (context: StructureContext) => readonly StructuralFinding[] | StructuralSearch;
}

/** Of a rule that has to solve other states: it pauses before each. */
export type StructuralSearch = Generator<undefined, readonly StructuralFinding[], undefined>;

export interface StructureContext {
  readonly design: DesignFacts;
  readonly analysis: PreparedAnalysis;
  readonly catalogue: Catalogue;
  readonly report: AnalysisReport;
  nameOf(id: string): string;
}

/** The first node is the one whose journeys it hurts, unless `harm` names them. */
export type StructuralFinding = Finding & { readonly nodes: readonly string[] };
