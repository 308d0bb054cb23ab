import { appliesAtLevel, type Level, phases } from "../questions/question.ts";
import type { Round } from "../round/interview-round.ts";
import { isSettled } from "../round/prompt-state.ts";
import type { FollowUpQuestion } from "./follow-up-question.ts";
import type { InterviewPrompts } from "./generate-prompts.ts";

export const probeIdOf = ({ id }: FollowUpQuestion) => id.split(" ")[0];

/**
 * Returns the remaining follow-up questions for this seniority level and phase, in priority order. Those about new
 * topics and nodes come first, and postponed ones last. Ties are broken by severity, then by ID.
 */
export function nextQuestions(
  { questions }: Pick<InterviewPrompts, "questions">,
  round: Round,
  level: Level,
): readonly FollowUpQuestion[] {
  const history = [...round.questions.values()].map(({ asked }) => asked);
  const staleness = (question: FollowUpQuestion): number =>
    round.questions.has(question.id)
      ? 2 * history.length + 1 + history.findIndex(({ id }) => id === question.id)
      : history.filter((other) => probeIdOf(other) === probeIdOf(question)).length +
        Number(history.some(({ about }) => about.some((id) => question.about.includes(id))));
  return questions
    .filter(({ from, phase }) => appliesAtLevel(from, level) && phases.indexOf(phase) <= phases.indexOf(round.phase))
    .map(({ followUp }) => followUp)
    .filter(({ id }) => {
      const previous = round.questions.get(id);
      return previous === undefined || (!isSettled(previous) && id !== round.openQuestion);
    })
    .toSorted(
      (one, other) => staleness(one) - staleness(other) || other.weight - one.weight || (one.id < other.id ? -1 : 1),
    );
}
