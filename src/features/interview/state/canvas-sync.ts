import type { Design, ScenarioEffect } from "#src/core/design/document.ts";
import { callAll } from "#src/core/util/listeners.ts";
import { memoize } from "#src/core/util/memoize.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import { pruneWhatIfEffects } from "#src/editor/session/prune-what-if-effects.ts";
import type { Session } from "#src/editor/session/session.ts";
import { awaitsPrediction } from "#src/features/interview/model/curveballs/throw-curveball.ts";
import type { Evaluation } from "#src/features/interview/model/evaluation/evaluate-design.ts";
import type { Recovery } from "#src/features/interview/model/evaluation/evaluate-recovery.ts";
import { findActiveCurveball } from "#src/features/interview/model/round/prompt-state.ts";
import type { InterviewLog } from "./interview-log.ts";
import type { LiveEvaluator } from "./live-evaluator.ts";

/** The canvas must show the instances that the check uses, but with the diagram's own rates. */
const scaledDesignOf = memoize(({ sizedDesign, curveball }: Evaluation): Design | undefined => {
  const recovery: Recovery | undefined = curveball;
  const nodes = recovery?.scaledDesign?.nodes;
  return sizedDesign && nodes ? { ...sizedDesign, nodes } : sizedDesign;
});

/**
 * Shows or hides metrics as the interview progresses. A curveball with its own pass criteria is about metrics, so it
 * shows them under its effects. Returns a cleanup function.
 */
export function startCanvasSync(session: Session, log: InterviewLog, evaluator: LiveEvaluator): () => void {
  let activeEffects: readonly ScenarioEffect[] = [];

  function sync(): void {
    const { round } = log.store.getState();
    const { design } = session.store.getState();
    const isOver = round.endedAtMs !== null;
    const thrown = isOver ? null : findActiveCurveball(round);
    const isMeasured = thrown !== null && !thrown.curveball.journey && !awaitsPrediction(round, thrown.curveball);
    const { evaluation } = evaluator.store.getState();
    const sizedDesign = evaluation ? (isMeasured ? scaledDesignOf(evaluation) : evaluation.sizedDesign) : null;
    if (round.showsMetrics || isOver) session.setRedaction(null, sizedDesign);
    else if (isMeasured) session.setRedaction([...design.nodes.keys()], sizedDesign);
    // The inspector shows the instance counts that a failure's result uses.
    else session.setRedaction([], thrown === null ? null : sizedDesign);
    const effects = isMeasured ? pruneWhatIfEffects(design, thrown.effects) : [];
    if (sameJson(effects, activeEffects)) return;
    activeEffects = effects;
    session.setWhatIfEffects(effects);
  }

  const cleanups = [
    session.muteNotices("guess-changed"),
    evaluator.store.subscribe(({ evaluation }, before) => evaluation !== before.evaluation && sync()),
    log.store.subscribe(({ round }, before) => round !== before.round && sync()),
  ];
  sync();
  return () => callAll(cleanups);
}
