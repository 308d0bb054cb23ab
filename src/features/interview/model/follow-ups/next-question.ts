import { findById } from "#src/core/util/collections.ts";
import { isPrediction } from "../curveballs/throw-curveball.ts";
import { appliesAtLevel, type Level, phases } from "../questions/question.ts";
import { type FollowUpQuestion, isPrepared, probeIdOf } from "../round/follow-up-question.ts";
import type { Round } from "../round/interview-round.ts";
import { isSettled } from "../round/prompt-state.ts";
import type { InterviewPrompts } from "./generate-prompts.ts";
import { instanceProbeId, maxInstanceQuestions, promptedInstanceQuestions } from "./instance-counts.ts";

/**
 * Returns the remaining follow-up questions for this seniority level and phase, in the order to ask them. Prepared and
 * generated questions alternate, and postponed ones come last.
 */
export function nextQuestions(
  { questions }: Pick<InterviewPrompts, "questions">,
  round: Round,
  level: Level,
): readonly FollowUpQuestion[] {
  const due = questions
    .filter(({ from, phase }) => appliesAtLevel(from, level) && phases.indexOf(phase) <= phases.indexOf(round.phase))
    .map(({ followUp }) => followUp);
  const history = [...round.questions.values()].map(({ asked }) => asked);
  const unasked = due.filter(({ id }) => !round.questions.has(id));
  const prepared = unasked.filter(isPrepared);
  const generated = rankGenerated(unasked, history, round);
  const last = history.findLast((question) => !isPrediction(question));
  const postponed = [...round.questions.values()]
    .filter((previous) => !isSettled(previous) && previous.asked.id !== round.openQuestion)
    .flatMap(({ asked }) => findById(due, asked.id) ?? []);
  const wasPrepared = last !== undefined && isPrepared(last);
  return [...(wasPrepared ? alternate(generated, prepared) : alternate(prepared, generated)), ...postponed];
}

/** Instance counts come first, then questions about new topics and nodes. Ties are broken by severity, then by ID. */
function rankGenerated(
  unasked: readonly FollowUpQuestion[],
  history: readonly FollowUpQuestion[],
  round: Round,
): readonly FollowUpQuestion[] {
  const isInstanceCount = (question: FollowUpQuestion): boolean => probeIdOf(question) === instanceProbeId;
  const staleness = (question: FollowUpQuestion): number =>
    history.filter((other) => probeIdOf(other) === probeIdOf(question)).length +
    Number(history.some(({ about }) => about.some((id) => question.about.includes(id))));
  const others = unasked
    .filter((question) => !isPrepared(question) && !isInstanceCount(question))
    .toSorted(
      (one, other) => staleness(one) - staleness(other) || other.weight - one.weight || (one.id < other.id ? -1 : 1),
    );
  const remaining = Math.max(0, maxInstanceQuestions - promptedInstanceQuestions(round).length);
  const counts = unasked.filter(isInstanceCount).slice(0, remaining);
  // Instance counts belong to the high-level design, so a candidate who skipped them there gets other questions first.
  return round.phase === "draw" ? [...counts, ...others] : [...others, ...counts];
}

function alternate<Item>(first: readonly Item[], second: readonly Item[]): readonly Item[] {
  return [...first.flatMap((item, index) => [item, ...second.slice(index, index + 1)]), ...second.slice(first.length)];
}
