import type { Design } from "#src/core/design/document.ts";
import { checksum } from "#src/core/util/checksum.ts";
import { findById, joinNonEmpty } from "#src/core/util/collections.ts";
import { valueOrNull } from "#src/core/util/result.ts";
import { findQuestionGap } from "#src/features/interview/model/conversation/gap-question.ts";
import { findOpenGap, findUnansweredQuestion } from "#src/features/interview/model/conversation/script.ts";
import { deepDiveIdOf } from "#src/features/interview/model/deep-dives/branches.ts";
import { deepDiveHints, deepDivesOf } from "#src/features/interview/model/deep-dives/deep-dive-state.ts";
import { listPaths } from "#src/features/interview/model/evaluation/confirmations.ts";
import { findDesignHints, gapHints } from "#src/features/interview/model/hints/design-hints.ts";
import {
  type Hint,
  type HintSet,
  hintEvent,
  nextHintLevel,
  solutionLevel,
} from "#src/features/interview/model/hints/hints.ts";
import type { Round } from "#src/features/interview/model/round/interview-round.ts";
import { findActiveCurveball } from "#src/features/interview/model/round/prompt-state.ts";
import { currentSpec } from "#src/features/interview/model/round/requirement-changes.ts";
import type { CandidateSession } from "./candidate-session.ts";
import { evaluationRequest } from "./live-evaluator.ts";

/** For a question without hints of its own, such as a prediction. Its ID can be too long for a hint's `item`. */
function generalHints(questionId: string): HintSet {
  const text = "Follow the request through your diagram. What does each step need, and can it handle its load?";
  return { item: `asked ${checksum(questionId)}`, texts: { 1: text, 2: "", 3: "" }, at: [] };
}

/** Resolves to the next hint for the open failure, the open topic, or else the diagram, or to why there's none. */
export async function nextHint(
  design: Design,
  { log, engine, evaluator }: Pick<CandidateSession, "log" | "engine" | "evaluator">,
): Promise<Hint | string> {
  const { recording, round } = log.store.getState();
  const open = findUnansweredQuestion(round);
  const asked = findOpenGap(round);
  if (open !== null && asked === null) {
    const dive = findById(deepDivesOf(recording.question), deepDiveIdOf(open));
    return nextOf(dive === undefined ? generalHints(open.id) : deepDiveHints(dive), round);
  }
  const thrown = findActiveCurveball(round);
  if (thrown?.curveball.repair) {
    const { id, repair } = thrown.curveball;
    const result = evaluator.store.getState().evaluation?.curveball;
    if (result?.id !== id) return "I'm still checking your design. Ask again in a moment.";
    if (result.holds) return "Your design already handles this.";
    const request = evaluationRequest(log, design);
    const active = { ...thrown, spec: currentSpec(request.spec, round) };
    const advice = valueOrNull(await engine.call("repair", { ...request, active }))?.text ?? result.advice;
    const item = `ball ${id}`;
    if (advice && nextHintLevel(round, item) === 1) return { type: "hint", item, level: 1, text: advice };
    return { type: "hint", item, level: solutionLevel, text: joinNonEmpty([repair.idea, advice], " ") };
  }

  const paths = listPaths(recording, design, round);
  if (paths.some(({ status }) => status === "invalid")) return "Fix the error that's marked in the diagram first.";
  const request = evaluationRequest(log, design);
  // The candidate is still drawing, so the guessed routes stand in for confirmed ones.
  const confirmations = request.confirmations && {
    ...request.confirmations,
    journeys: paths.map(({ journey }) => journey),
  };
  const evaluation = await engine.call("look", { ...request, confirmations });
  if (!evaluation.ok) return `Couldn't evaluate the design: ${evaluation.problem}.`;
  const gap = asked && findQuestionGap(evaluation.value, asked);
  // An undecided requirement has no hints of its own.
  if (gap && gap.condition?.result.holds !== null) return nextOf(gapHints(recording, gap), round, asked.text);
  const hints = findDesignHints({ recording, evaluation: evaluation.value, paths }, round);
  return hints === null ? "I have nothing to add about the diagram." : nextOf(hints, round);
}

/** Skips a guiding question that the open question already asks. A take-home copy has topics with empty hints. */
function nextOf(hints: HintSet, round: Round, openText = ""): Hint | string {
  const next = nextHintLevel(round, hints.item);
  const level = next === 1 && openText.includes(hints.texts[1]) ? 2 : next;
  return level !== null && hints.texts[level] ? hintEvent(hints, level) : "I have no more hints for this question.";
}
