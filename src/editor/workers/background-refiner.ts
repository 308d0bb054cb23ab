import { type PreparedAnalysis, reportInSteps } from "#src/core/compile/analyze.ts";
import { type ModelGap, markEstimates } from "#src/core/compile/refinement/model-gap.ts";
import type { Catalog } from "#src/core/compile/resolve/resolved-design.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import type { PreparedDesign, ReportRefiner } from "./analysis-jobs.ts";

/** A simulation starts after the design and the load have been unchanged for this long. */
const settleMs = 300;

interface RefinerOptions {
  readonly catalog: Catalog;
  readonly yieldToEventLoop: () => Promise<void>;
  /** Called after `design.refinements` gets a new entry for the load. */
  readonly onUpdate: (isChanged: boolean) => void;
  readonly onError: (design: PreparedDesign, error: unknown) => void;
}

/** Refines the current design and load in short slices. The checks and the simulator load on first use. */
export function createBackgroundRefiner({ catalog, yieldToEventLoop, onUpdate, onError }: RefinerOptions) {
  let job: { readonly design: PreparedDesign; readonly load: number } | null = null;
  let timer: ReturnType<typeof setTimeout> | undefined;

  function cancel(): void {
    job = null;
    clearTimeout(timer);
  }

  /** Cancels the work for any other design or load. */
  function follow(design: PreparedDesign, load: number, isUrgent = false): void {
    if (job?.design === design && job.load === load) return;
    cancel();
    const known = design.refinements.peek(load);
    if (known === null || known?.stage === "final") return;
    const current = { design, load };
    job = current;
    const publish = (refiner: ReportRefiner | null): void => {
      design.refinements.set(load, refiner, 1);
      // An urgent caller reads only one report.
      if (!isUrgent || refiner?.stage !== "pending") onUpdate(refiner !== null);
    };
    timer = setTimeout(
      async () => {
        try {
          const refiner = await findRefiner(design.analysis, load, () => job === current, publish);
          if (job !== current) return;
          job = null;
          publish(refiner);
        } catch (error) {
          if (job === current) onError(design, error);
        }
      },
      isUrgent ? 0 : settleMs,
    );
  }

  async function findRefiner(
    analysis: PreparedAnalysis,
    load: number,
    isCurrent: () => boolean,
    onPending: (refiner: ReportRefiner) => void,
  ): Promise<ReportRefiner | null> {
    // If a script can't be downloaded, the analytic result stays, labeled as an approximation.
    const checks = await import("#src/core/compile/refinement/find-model-gaps.ts").catch(() => null);
    const gaps: readonly ModelGap[] = checks !== null && isCurrent() ? checks.findModelGaps(analysis, load) : [];
    if (gaps.length === 0) return null;
    const mark = (report: AnalysisReport): AnalysisReport => markEstimates(analysis, report, gaps);
    onPending({ stage: "pending", apply: mark });
    const simulator = await import("#src/core/compile/refinement/compute-refinement.ts").catch(() => null);
    if (simulator === null) return { stage: "final", apply: mark };
    const { computeRefinement, applyRefinement } = simulator;
    function* steps() {
      while (!analysis.advanceLoadSearch()) yield;
      const report = yield* reportInSteps(analysis, load, { pathsOf: [] });
      return yield* computeRefinement(analysis, catalog, report, gaps);
    }
    for (const remaining = steps(); isCurrent(); await yieldToEventLoop()) {
      const { done, value } = remaining.next();
      if (done === true)
        return { stage: "final", apply: (report) => mark(value ? applyRefinement(analysis, report, value) : report) };
    }
    return null;
  }

  return { follow, cancel };
}
