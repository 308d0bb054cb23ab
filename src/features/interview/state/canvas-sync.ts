import { createStore, type StoreApi } from "zustand/vanilla";
import type { ScenarioEffect } from "#src/core/design/document.ts";
import { callAll } from "#src/core/util/listeners.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import { pruneWhatIfEffects } from "#src/editor/session/edit-controller.ts";
import type { Session } from "#src/editor/session/session.ts";
import { awaitsPrediction } from "#src/features/interview/model/curveballs/throw-curveball.ts";
import { findActiveCurveball, findOpenQuestion } from "#src/features/interview/model/round/prompt-state.ts";
import type { InterviewLog } from "./interview-log.ts";
import type { LiveEvaluator } from "./live-evaluator.ts";

export interface CanvasSync {
  /** The ID of the question whose answer is shown on the canvas. Resets when the question's card closes. */
  readonly store: StoreApi<string | null>;
  close(): void;
}

/**
 * Updates the canvas as the interview progresses: shows or hides metrics, and applies the what-if effects of an answer
 * or curveball.
 */
export function startCanvasSync(session: Session, log: InterviewLog, evaluator: LiveEvaluator): CanvasSync {
  const store = createStore<string | null>(() => null);
  let activeEffects: readonly ScenarioEffect[] = [];

  function sync(): void {
    const { round } = log.store.getState();
    const isOver = round.endedAtMs !== null;
    const question = findOpenQuestion(round);
    const answer =
      !isOver && question?.revealedAtMs != null && question.asked.id === store.getState() ? question.asked : null;
    const thrown = isOver ? null : findActiveCurveball(round);
    const curveball = thrown === null || awaitsPrediction(round, thrown.curveball) ? null : thrown;
    const visibleIds = answer?.shows ?? (curveball === null ? [] : [...session.store.getState().design.nodes.keys()]);
    const redaction = round.showsMetrics || isOver ? null : visibleIds;
    session.setRedaction(
      redaction,
      redaction?.length === 0 ? null : evaluator.store.getState().evaluation?.sizedDesign,
    );
    const nextEffects = answer?.supposed ?? curveball?.effects ?? [];
    if (sameJson(nextEffects, activeEffects)) return;
    activeEffects = nextEffects;
    session.setWhatIfEffects(nextEffects);
  }

  /**
   * Keeps the interview's simulated failures active if the user sets other what-if effects. If the user clears all
   * effects, ends the shown answer or curveball instead.
   */
  function preserveEffects(): void {
    const state = session.store.getState();
    const missing = pruneWhatIfEffects(state.design, activeEffects).filter(
      (effect) => !state.whatIfEffects.some((now) => sameJson(now, effect)),
    );
    const thrown = findActiveCurveball(log.store.getState().round);
    if (missing.length === 0) return;
    if (state.whatIfEffects.length > 0) session.setWhatIfEffects([...missing, ...state.whatIfEffects]);
    else if (store.getState() !== null) store.setState(null, true);
    else if (thrown !== null) log.add({ type: "over", ball: thrown.curveball.id });
  }

  const cleanups = [
    store.subscribe(sync),
    evaluator.store.subscribe(({ evaluation }, before) => evaluation !== before.evaluation && sync()),
    log.store.subscribe(({ round }, before) => {
      if (round.openQuestion !== before.round.openQuestion) store.setState(null, true);
      if (round !== before.round) sync();
    }),
    session.store.subscribe((now, before) => {
      if (now.design.nodes !== before.design.nodes) {
        sync();
        // Reapply the curveball's effects, because an undo might have restored a component that they target.
        const applicable = pruneWhatIfEffects(now.design, activeEffects);
        if (applicable.length > session.store.getState().whatIfEffects.length) session.setWhatIfEffects(applicable);
      } else if (now.whatIfEffects !== before.whatIfEffects) preserveEffects();
    }),
  ];
  sync();

  return {
    store,
    close() {
      callAll(cleanups);
    },
  };
}
