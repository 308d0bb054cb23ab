import type { PreparedAnalysis } from "#src/analysis/compile/analyze.ts";
import { reportAt } from "#src/analysis/compile/analyze.ts";
import type { Catalog } from "#src/analysis/compile/resolve/resolved-design.ts";
import { relievedAnalysis } from "#src/analysis/what-if/relieved.ts";
import { nodeName } from "#src/core/design/names.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { isOverloaded } from "#src/core/results/loads-report.ts";
import { createDesignFacts } from "./design-facts.ts";
import { querySolver } from "./query-solver.ts";
import { outageSolver } from "./solve-outages.ts";
import type { StructureContext } from "./structural-rule.ts";

/** The two results that rules read. They're the same object unless the design is overloaded. Null means unsolved. */
interface RuleContexts {
  readonly today: StructureContext | null;
  readonly relieved: StructureContext | null;
}

export function createRuleContexts(analysis: PreparedAnalysis, catalog: Catalog, report: AnalysisReport): RuleContexts {
  const today = createContext(analysis, catalog, report, report);
  if (today === null || !report.nodes.some(isOverloaded)) return { today, relieved: today };
  const relieved = relievedAnalysis(analysis, catalog, report.load);
  const relievedReport = reportAt(relieved, report.load, {
    mayBePending: true,
    pathsOf: [],
    isTrial: true,
    isBrief: true,
  });
  // The added capacity has no price, so every rule quotes today's cost.
  const context = createContext(relieved, catalog, { ...relievedReport, cost: report.cost }, report);
  return { today: { ...today, relieved: context }, relieved: context };
}

function createContext(
  analysis: PreparedAnalysis,
  catalog: Catalog,
  report: AnalysisReport,
  today: AnalysisReport,
): StructureContext | null {
  if (report.isUnsolved === true) return null;
  const { resolved } = analysis.compiled;
  const outages = outageSolver(analysis, catalog, report);
  return {
    design: createDesignFacts(analysis, report, today),
    analysis,
    resolved,
    catalog,
    report,
    nameOf: (id) => nodeName(resolved.design, id),
    solve: querySolver(analysis, catalog, report, outages),
    ...outages,
  };
}
