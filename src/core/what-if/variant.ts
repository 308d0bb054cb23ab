import { type PreparedAnalysis, prepareAnalysis, type ReportOptions, reportAt } from "#src/core/compile/analyze.ts";
import { baselineState } from "#src/core/compile/baseline-state.ts";
import type { CompiledDesign } from "#src/core/compile/compile-design.ts";
import { type Catalog, resolveNodes } from "#src/core/compile/resolve/resolved-design.ts";
import { costsAt } from "#src/core/compile/results/cost/monthly-costs.ts";
import { growthReport } from "#src/core/compile/results/data/growth-report.ts";
import { loadReports } from "#src/core/compile/results/load-reports.ts";
import { applyEffects, type ScenarioState } from "#src/core/compile/scenario.ts";
import { createKindDirectory } from "#src/core/component-api/kind-directory.ts";
import { applyEdit } from "#src/core/design/commands/apply-edit.ts";
import type { DesignEdit } from "#src/core/design/design-edit.ts";
import type { Design, Problem, ScenarioEffect } from "#src/core/design/document.ts";
import type { Solution } from "#src/core/engine/model/solution.ts";
import type { PreparedModel } from "#src/core/engine/solve/prepared-model.ts";
import { solveModel } from "#src/core/engine/solve/solve-model.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import type { CostReport } from "#src/core/results/cost-report.ts";
import type { NodeLoad } from "#src/core/results/loads-report.ts";
import { once } from "#src/core/util/once.ts";
import { fail, type Result, succeed } from "#src/core/util/result.ts";

/** The design that variants start from. Each variant is auto-sized, unless the design comes from `withAutoSizes`. */
export interface VariantBase {
  readonly design: Design;
  readonly catalog: Catalog;
  /** Effects to apply after each change. Those whose target the change removes are skipped. */
  readonly whatIfEffects?: readonly ScenarioEffect[];
  /** Failures whose effects `design` already includes. */
  readonly scenario?: ScenarioState;
}

/** The fields apply in this order. */
export interface Change {
  /** Replaces the base's design, for example with a subgraph or with the result of a command. */
  readonly design?: Design;
  readonly edits?: readonly DesignEdit[];
  readonly effects?: readonly ScenarioEffect[];
}

/** A changed design at one load. Each metric is computed on first use, and they're listed from cheap to expensive. */
export interface Variant {
  /** The edited design, before auto-sizing and effects. */
  readonly design: Design;
  readonly load: number;
  readonly analysis: PreparedAnalysis;
  readonly compiled: CompiledDesign;
  readonly prepared: PreparedModel;
  /** The same design at another load, without compiling it again. */
  at(load: number): Variant;
  /** It has no paths or latency breakdowns. */
  solution(): Solution;
  /** By node index. */
  loads(): readonly NodeLoad[];
  /** It omits the cost at twice the traffic. */
  cost(): CostReport;
  /** Equals `report().verdict.passed`. */
  passes(): boolean;
  /** It has no risks or paths, and no max throughput if that takes a search. */
  report(): AnalysisReport;
}

/** Applies a change and compiles the result. Returns null if the change or the changed design is invalid. */
export function evaluateVariant(base: VariantBase, change: Change = {}, load = 1): Variant | null {
  const variant = variantOrProblems(base, change, load);
  return variant.ok ? variant.value : null;
}

/** Like `evaluateVariant`, for a caller that shows the errors. */
export function variantOrProblems(
  base: VariantBase,
  change: Change,
  load: number,
): Result<Variant, readonly Problem[]> {
  const { catalog, whatIfEffects = [], scenario } = base;
  let { design = base.design } = change;
  for (const edit of change.edits ?? []) {
    const edited = applyEdit(design, { edit, kinds: createKindDirectory(catalog) });
    if (!edited.ok) return fail([edited.problem]);
    design = edited.value;
  }
  const remaining = whatIfEffects.filter(
    ({ target }) => target === undefined || design.nodes.has(target) || design.edges.has(target),
  );
  const effects = [...remaining, ...(change.effects ?? [])];
  let state = scenario && { ...scenario, design };
  if (effects.length > 0) {
    const nodes = resolveNodes(design, catalog);
    if (!nodes.ok) return nodes;
    const applied = applyEffects(state ?? baselineState(design), effects, catalog);
    if (!applied.ok) return fail([applied.problem]);
    state = applied.value;
  }
  const analysis = prepareAnalysis(design, catalog, state);
  return analysis.ok ? succeed(createVariant(design, analysis.value, load)) : analysis;
}

const reportOptions: ReportOptions = { mayBePending: true, pathsOf: [], isTrial: true };

function createVariant(design: Design, analysis: PreparedAnalysis, load: number): Variant {
  const { compiled, prepared } = analysis;
  const solution = once(() => solveModel(prepared, load, { details: false }));
  const variant: Variant = {
    design,
    load,
    analysis,
    compiled,
    prepared,
    at: (other) => (other === load ? variant : createVariant(design, analysis, other)),
    solution,
    loads: once(() => loadReports(compiled, solution()).parts),
    cost: once(() => {
      // Monthly totals use mean traffic.
      const mean = analysis.atMean();
      if (mean === null) return costOf(compiled, solution());
      return costOf(mean.compiled, solveModel({ ...mean.prepared, usesMoments: true }, load, { details: false }));
    }),
    passes: () => variant.report().verdict.passed,
    report: once(() => reportAt(analysis, load, reportOptions)),
  };
  return variant;
}

/** Passing a previous report skips the cost at twice the traffic, which a plan doesn't use. */
const withoutDoubledTotal = { doubledMonthlyTotal: 0 } as CostReport;

function costOf(compiled: CompiledDesign, solution: Solution): CostReport {
  return costsAt(compiled, solution, growthReport(compiled, solution, []), withoutDoubledTotal).report;
}

/**
 * Limits how many variants a search evaluates. It counts variants, cached or not, so the result depends neither on the
 * machine's speed nor on earlier searches.
 */
export class VariantBudget {
  #remaining: number;

  constructor(variants: number) {
    this.#remaining = variants;
  }

  get remaining(): number {
    return this.#remaining;
  }

  get isExhausted(): boolean {
    return this.#remaining < 1;
  }

  /** Charges for a variant, or a fraction of one. Returns false if the budget doesn't cover it. */
  take(variants = 1): boolean {
    if (this.#remaining < variants) return false;
    this.#remaining -= variants;
    return true;
  }
}
