import { computeFixEffect } from "#src/core/advice/fix-effect.ts";
import type { answerQuestion } from "#src/core/advice/questions/answer-question.ts";
import type { answerSaved } from "#src/core/advice/questions/answer-saved.ts";
import { runSupportingAnalysis } from "#src/core/advice/supporting-analysis.ts";
import { findVerdictChanges, tryAlternatives } from "#src/core/assumptions/try-guesses.ts";
import { reportAt } from "#src/core/compile/analyze.ts";
import type { Catalog } from "#src/core/compile/resolve/resolved-design.ts";
import { sizedFor } from "#src/core/compile/sizing-load.ts";
import type { Design, Problem, ScenarioEffect } from "#src/core/design/document.ts";
import { planInstances } from "#src/core/planning/instances/plan-instances.ts";
import type { planScaling } from "#src/core/planning/scaling/plan-scaling.ts";
import type { sizeStep } from "#src/core/planning/scaling/size-step.ts";
import { tryMachines } from "#src/core/planning/try-machines.ts";
import { likelyRanges } from "#src/core/uncertainty/likely-ranges.ts";
import { runToEnd } from "#src/core/util/collections.ts";
import type { Result } from "#src/core/util/result.ts";
import { errorMessageOf } from "#src/core/util/result.ts";
import type { Progress } from "#src/core/util/work-budget.ts";
import type { SolvedState } from "#src/core/what-if/affected-subgraph.ts";
import type { ExperimentOptions, OptimizationExperiment } from "#src/core/what-if/optimization-experiment.ts";
import { analysisWithEffects } from "#src/core/what-if/scenario-analysis.ts";
import { withStressedStates } from "#src/core/what-if/stressed-states.ts";
import { assessOutages } from "#src/core/what-if/what-if.ts";
import type { BackgroundAnalysisResponse } from "#src/editor/session/ports.ts";
import type { BackgroundAnalysisMessage } from "./background-analysis-protocol.ts";

export interface BackgroundAnalysisRunOptions {
  readonly catalog: Catalog;
  readonly post: (response: BackgroundAnalysisResponse) => void;
  readonly nowMs: () => number;
  /** Runs the system design guide's experiments. It's passed in, because that code belongs to the guide feature. */
  readonly runTrials: (
    design: Design,
    catalog: Catalog,
    options: ExperimentOptions,
  ) => Generator<Progress, Result<readonly OptimizationExperiment[], readonly Problem[]>, undefined>;
  /** These two are passed in only for the queries that need them, so that other analyses don't download them. */
  readonly questions?:
    | { readonly answerQuestion: typeof answerQuestion; readonly answerSaved: typeof answerSaved }
    | undefined;
  readonly scaling?: { readonly planScaling: typeof planScaling; readonly sizeStep: typeof sizeStep } | undefined;
}

/** This interval is short enough for the progress bar to move smoothly. */
const progressIntervalMs = 100;

/**
 * Runs one background analysis to completion, and reports an exception as a failure. To cancel it, terminate the
 * worker.
 */
export function runBackgroundAnalysis(
  { design: drawn, question }: BackgroundAnalysisMessage,
  options: BackgroundAnalysisRunOptions,
): void {
  const { catalog, post, nowMs, runTrials, scaling, questions } = options;
  // A plan's load is its goal. Every other load is that of the slider, which auto-sized counts follow.
  const isPlan = question.type === "plan" || question.type === "scaling" || question.type === "sized-step";
  const design = isPlan ? drawn : sizedFor(drawn, question.load);
  let lastProgressMs = nowMs();
  const runToCompletion = <Value, Step extends Progress>(
    run: Generator<Step, Value, undefined>,
    onStep?: (step: Step) => void,
  ): Value => {
    for (;;) {
      const step = run.next();
      if (step.done) return step.value;
      onStep?.(step.value);
      const now = nowMs();
      if (now - lastProgressMs < progressIntervalMs) continue;
      lastProgressMs = now;
      const { done, total, text } = step.value;
      post({ type: "progress", done, total, ...(text && { text }) });
    }
  };
  function solve(load: number, whatIfEffects: readonly ScenarioEffect[], mayBePending: boolean): SolvedState | null {
    const prepared = analysisWithEffects(design, catalog, whatIfEffects);
    if (!prepared.ok) {
      post({ type: "problem", problems: prepared.problem });
      return null;
    }
    const report = reportAt(prepared.value, load, { mayBePending, pathsOf: [] });
    return { design, catalog, whatIfEffects, analysis: prepared.value, report };
  }
  try {
    switch (question.type) {
      case "plan": {
        const outcome = runToCompletion(planInstances(design, catalog, question));
        post(outcome.ok ? { type: "plan", plan: outcome.value } : { type: "problem", problems: outcome.problem });
        return;
      }
      case "scaling": {
        if (scaling === undefined) throw new Error("The scaling search isn't loaded");
        let stepCount = 0;
        const outcome = runToCompletion(
          scaling.planScaling(design, catalog, question),
          ({ done, total, text = "", steps }) => {
            if (steps.length !== stepCount) post({ type: "progress", done, total, text, steps });
            stepCount = steps.length;
          },
        );
        post(outcome.ok ? { type: "scaling", plan: outcome.value } : { type: "problem", problems: outcome.problem });
        return;
      }
      case "sized-step": {
        if (scaling === undefined) throw new Error("The scaling search isn't loaded");
        post({
          type: "sized-step",
          step: runToCompletion(scaling.sizeStep(design, catalog, question.plan, question.load)),
        });
        return;
      }
      case "likely": {
        const { load, whatIfEffects, shown, journeys } = question;
        const state = solve(load, whatIfEffects, false);
        if (state === null) return;
        const likely = runToEnd(likelyRanges(state, { shown: shown ?? state.report, journeys, withBands: true }));
        post({ type: "likely", likely });
        return;
      }
      case "answer": {
        if (questions === undefined) throw new Error("The what-if questions aren't loaded");
        const state = solve(question.load, question.whatIfEffects, false);
        if (state === null) return;
        const outcome = runToCompletion(questions.answerQuestion(state, question.question));
        post(outcome.ok ? { type: "answer", answer: outcome.value } : { type: "problem", problems: [outcome.problem] });
        return;
      }
      case "answers": {
        if (questions === undefined) throw new Error("The what-if questions aren't loaded");
        const state = solve(question.load, [], false);
        if (state !== null) post({ type: "answers", answers: runToCompletion(questions.answerSaved(state)) });
        return;
      }
      case "what-if": {
        const { load, whatIfEffects } = question;
        const prepared = analysisWithEffects(design, catalog, whatIfEffects);
        if (!prepared.ok) {
          post({ type: "problem", problems: prepared.problem });
          return;
        }
        const run = assessOutages(prepared.value, catalog, { load, withSpared: true });
        const whatIf = runToCompletion(run, ({ soFar }) => {
          if (soFar !== undefined) post({ type: "what-if", whatIf: soFar, isComplete: false });
        });
        post({ type: "what-if", whatIf: withStressedStates(prepared.value, catalog, whatIf), isComplete: true });
        return;
      }
      case "backing": {
        const outcome = runSupportingAnalysis(design, catalog, question);
        post(outcome.ok ? { type: "backing", backing: outcome.value } : { type: "problem", problems: outcome.problem });
        return;
      }
      case "assumptions": {
        const state = solve(question.load, question.whatIfEffects, true);
        if (state !== null) post({ type: "assumptions", verdictChanges: findVerdictChanges(state) });
        return;
      }
      case "trials": {
        const outcome = runToCompletion(runTrials(design, catalog, question));
        post(outcome.ok ? { type: "trials", trials: outcome.value } : { type: "problem", problems: outcome.problem });
        return;
      }
      case "guess":
        post({ type: "guess", outcomes: tryAlternatives(design, catalog, question) });
        return;
      case "machines":
        post({ type: "machines", outcomes: tryMachines(design, catalog, question) });
        return;
      case "fix": {
        const outcome = runToCompletion(computeFixEffect(design, catalog, question));
        post(outcome.ok ? { type: "fix", effect: outcome.value } : { type: "problem", problems: outcome.problem });
        return;
      }
    }
  } catch (error) {
    post({ type: "failure", message: errorMessageOf(error) });
  }
}
