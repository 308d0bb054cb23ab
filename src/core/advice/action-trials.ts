import { startRiskChecks } from "#src/core/analysis/full-report.ts";
import { refinedReport } from "#src/core/analysis/refined-report.ts";
import { reportAt } from "#src/core/compile/analyze.ts";
import { createKindDirectory } from "#src/core/component-api/kind-directory.ts";
import { applyEdit } from "#src/core/design/commands/apply-edit.ts";
import type { DesignEdit } from "#src/core/design/design-edit.ts";
import type { Design } from "#src/core/design/document.ts";
import type { InstancePlan } from "#src/core/planning/instances/instance-plan.ts";
import { planInstances } from "#src/core/planning/instances/plan-instances.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { once } from "#src/core/util/once.ts";
import { analysisInSameState, type SolvedState } from "#src/core/what-if/affected-subgraph.ts";

/** A design with a proposed change. */
export interface Trial {
  readonly design: Design;
  /** The analytic report without risks, which cost much more to compute. It may have no max throughput. */
  readonly metrics: AnalysisReport;
  state(): SolvedState;
  /** The report that a reader would see. It may have no risks if no trial can follow. */
  shown(): AnalysisReport;
}

/** The search analyzes at most this many components in total, such as 100 variants of a 20-component design. */
const maxAnalyzedNodes = 2000;
/** A step of the instance planner skips the report, so it costs about this fraction of a trial. */
const plannerStepCost = 0.1;

/** Above this size, the limit allows fewer than the 40 trials that a complete search can need. */
export const maxFullySearchedNodes = maxAnalyzedNodes / 40;

/** Solves variants of a design, until the work limit for its size is reached. */
export class ActionTrials {
  #remaining: number;

  constructor({ design }: SolvedState) {
    this.#remaining = Math.max(1, maxAnalyzedNodes / design.nodes.size);
  }

  get isExhausted(): boolean {
    return this.#remaining < 1;
  }

  /** Returns null if the edits are invalid, the changed design can't be solved, or the work limit is reached. */
  solve(base: SolvedState, edits: readonly DesignEdit[]): Trial | null {
    if (this.isExhausted) return null;
    const kinds = createKindDirectory(base.catalog);
    let { design } = base;
    for (const edit of edits) {
      const edited = applyEdit(design, { edit, kinds });
      if (!edited.ok) return null;
      design = edited.value;
    }
    this.#remaining--;
    const analysis = analysisInSameState(base, design);
    if (analysis === null) return null;
    const { load } = base.report;
    const options = { pathsOf: [], isTrial: true };
    // A design that's still saturated fails at any max throughput, so search for that only if the trial is chosen.
    const mayBePending = (analysis.breaksFirst[0]?.load ?? Number.POSITIVE_INFINITY) < load;
    const metrics = reportAt(analysis, load, { ...options, mayBePending });
    const complete = once(() => (mayBePending ? reportAt(analysis, load, options) : metrics));
    const state = once((): SolvedState => {
      const checks = startRiskChecks(analysis, base.catalog, complete());
      while (!checks.step());
      return { ...base, design, analysis, report: checks.report() };
    });
    const shown = once(() => refinedReport(this.isExhausted ? { ...base, analysis, report: complete() } : state()));
    return { design, metrics, state, shown };
  }

  /** Runs the instance planner on up to half of the remaining work. Returns null if it doesn't finish. */
  plan({ design, catalog, report }: SolvedState): InstancePlan | null {
    const floor = Math.max(1, this.#remaining / 2);
    const steps = planInstances(design, catalog, { load: report.load });
    for (; this.#remaining - plannerStepCost >= floor; this.#remaining -= plannerStepCost) {
      const step = steps.next();
      if (step.done) return step.value.ok ? step.value.value : null;
    }
    return null;
  }
}
