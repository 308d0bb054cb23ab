import { journeyPhrase } from "#src/core/design/names.ts";
import { joinNonEmpty } from "#src/core/util/collections.ts";
import { capitalize } from "#src/core/util/format.ts";
import { awaitsPrediction, findPrediction } from "../curveballs/throw-curveball.ts";
import { assessAnswer } from "../follow-ups/assess-follow-ups.ts";
import type { Recording } from "../recording/recording.ts";
import { lastDesign } from "../recording/replay.ts";
import { allMet } from "../round/assessment.ts";
import type { Round } from "../round/interview-round.ts";
import { formatRecovery, hasPassCriteria, type ThrownCurveball } from "../round/prompt-state.ts";
import { requirementChangeDimension } from "../round/requirement-changes.ts";
import type { DraftItem } from "./review-item.ts";

/** A failure event takes a design that survives or is repaired, and a right prediction if it has one. */
export function assessFailure(recording: Recording, round: Round, thrown: ThrownCurveball): DraftItem {
  const { curveball, effects, atMs, recoveredAtMs } = thrown;
  const question = findPrediction(round, curveball);
  // The canvas shows the failure only after the prediction, so until then there's nothing to repair.
  const isUndecided = !hasPassCriteria(curveball) || awaitsPrediction(round, curveball);
  const survival = { isMet: recoveredAtMs !== null || (isUndecided && null) };
  // If the design survives, the advice has the result, so the evidence doesn't repeat it.
  const prediction =
    question &&
    assessAnswer(recording, survival.isMet ? { ...question, asked: { ...question.asked, worked: "" } } : question);
  const scope = curveball.journey ? ` for ${journeyPhrase(lastDesign(recording), curveball.journey)}` : "";
  const outcome = survival.isMet !== null && `${capitalize(formatRecovery(thrown))}${scope}.`;
  const repair = curveball.repair?.idea ?? "Change the design so that it keeps working through this event.";
  return {
    ...prediction,
    ...(question && { asked: question.asked }),
    id: `ball ${curveball.id}`,
    phase: "deepen",
    dimension: requirementChangeDimension(curveball) ?? "failure",
    from: "senior",
    title: curveball.says,
    source: "computed",
    isUnhandled: survival.isMet === false,
    isRepaired: recoveredAtMs !== null && recoveredAtMs !== atMs,
    isMet: allMet([survival, prediction ?? survival]),
    evidence: joinNonEmpty([prediction?.isMet ? "Your prediction was right." : prediction?.evidence, outcome], " "),
    advice: survival.isMet && question ? `Compare your prediction with the result: ${question.asked.worked}` : repair,
    at: effects.flatMap(({ target }) => target ?? []),
    atMs,
  };
}
