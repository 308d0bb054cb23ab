import { ascending, excluding } from "#src/core/util/collections.ts";
import type { Curveball } from "../questions/question.ts";
import { isGeneric } from "../questions/question.ts";
import { type Seen, timesThrown } from "../recording/earlier-attempts.ts";
import type { InterviewEventData } from "../round/events.ts";
import type { FollowUpQuestion } from "../round/follow-up-question.ts";
import type { Round } from "../round/interview-round.ts";
import { isSettled, type PromptState, type QuestionState, type TargetedCurveball } from "../round/prompt-state.ts";

/** A curveball with its effects on a specific design and a question that asks the candidate to predict the outcome. */
export interface PreparedCurveball extends TargetedCurveball {
  /** Null for a new requirement. */
  readonly prediction: FollowUpQuestion | null;
  /** True if the design already survives the failure. */
  readonly isHandled?: boolean;
  /** True if the diagram shows the outcome, and the design survives or a drawn edit repairs it. */
  readonly isFair?: boolean;
}

/** The number of a question's curveballs that are its main failure events. */
export const mainEventCount = 3;

export const predictionId = (curveballId: string): string => `forecast ${curveballId}`;
export const isPrediction = ({ id }: FollowUpQuestion): boolean => id.startsWith(predictionId(""));

export const findPrediction = ({ questions }: PromptState, curveball: Curveball): QuestionState | null =>
  questions.get(predictionId(curveball.id)) ?? null;

/**
 * Returns true until the candidate answers or skips the prediction. The canvas hides the curveball's effects until
 * then.
 */
export function awaitsPrediction(round: PromptState, curveball: Curveball): boolean {
  const question = findPrediction(round, curveball);
  return question !== null && !isSettled(question) && question.dismissedAtMs === null;
}

/**
 * Returns the unused curveballs, starting with the least seen. A solo interview gets only the fair ones, and the
 * question's own before the generic ones. A live interviewer gets all of them, with the attempt's main events first.
 */
export function nextCurveballs(
  curveballs: readonly PreparedCurveball[],
  round: Round,
  seen: Seen,
): readonly PreparedCurveball[] {
  const leastSeen = ascending(({ curveball }: PreparedCurveball) => timesThrown(seen, curveball.id));
  const isUnused = ({ curveball }: PreparedCurveball): boolean => !round.curveballs.has(curveball.id);
  if (!round.isLed) {
    const fair = curveballs.filter(({ isFair }) => isFair);
    const own = fair.filter(({ curveball }) => !isGeneric(curveball));
    const hit = [...own, ...round.curveballs.values()].flatMap(({ effects }) => effects.map(({ target }) => target));
    // A second failure of the same component teaches nothing new.
    const generic = excluding(fair, own).filter(({ effects }) => !effects.some(({ target }) => hit.includes(target)));
    return [...own, ...generic].filter(isUnused).sort(leastSeen);
  }
  // A new requirement can't be undone, so it's a main event only if the author made it one.
  const eligible = curveballs.filter(({ prediction }, index) => prediction !== null || index < mainEventCount);
  const main = eligible.toSorted(leastSeen).slice(0, mainEventCount);
  const extras = excluding(curveballs, main).sort(leastSeen);
  return [...main, ...extras].filter(isUnused);
}

/**
 * Returns the events that start a curveball. If it's a new failure, the candidate is first
 * asked to predict its impact.
 */
export function throwCurveballEvents(
  { curveball, effects, prediction, isHandled }: PreparedCurveball,
  round: Round,
): readonly InterviewEventData[] {
  const thrown: InterviewEventData = { type: "curve-ball", ball: curveball, effects };
  if (prediction === null || round.curveballs.has(curveball.id)) return [thrown];
  // A solo candidate can move on before the live check finishes.
  const survived: InterviewEventData[] =
    isHandled && !round.isLed ? [{ type: "recovered", ball: curveball.id, sinceMs: 0 }] : [];
  return [{ type: "asked", asked: prediction }, thrown, ...survived];
}
