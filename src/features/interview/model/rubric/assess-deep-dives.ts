import { admitsNotKnowing, deepDiveProgress, deepDiveQuestion, isUnlisted } from "../deep-dives/branches.ts";
import { assessAnswer, findRating, questionItemId } from "../follow-ups/assess-follow-ups.ts";
import type { DeepDive } from "../questions/model-answer.ts";
import type { Recording } from "../recording/recording.ts";
import { allMet, type Check } from "../round/assessment.ts";
import type { Round } from "../round/interview-round.ts";
import { messagesAbout } from "../round/messages.ts";
import { deepDiveStep } from "../round/step-state.ts";
import { type DraftItem, unlistedCause } from "./review-item.ts";

/** A topic takes a listed, sound approach and a right follow-up, or else an interviewer's rating. */
export function assessDeepDive(recording: Recording, round: Round, dive: DeepDive): DraftItem {
  const started = deepDiveProgress(round, dive.id).prompt ?? messagesAbout(recording.events, deepDiveStep(dive.id))[0];
  const asked = deepDiveQuestion(dive);
  const rating = findRating(recording, questionItemId(asked));
  const verdict = rating?.isMet ? "good" : "weak";
  const check = checkAnswers(recording, round, dive);
  return {
    id: deepDiveStep(dive.id),
    phase: "deepen",
    from: "senior",
    title: dive.title,
    source: "computed",
    at: [],
    asked,
    ...check,
    ...(started ? { atMs: started.atMs } : { isSkipped: true, evidence: "The interview didn't reach this topic." }),
    ...(rating && check.isMet === null && { evidence: `An interviewer rated your answer as ${verdict}.` }),
    ...rating,
  };
}

function checkAnswers(recording: Recording, round: Round, dive: DeepDive): Check {
  const { prompt, approach, followUp } = deepDiveProgress(round, dive.id);
  if (admitsNotKnowing(prompt))
    return { isMet: false, evidence: "You said that you didn't know.", advice: dive.hints.solution };
  const graded = approach ? [!isUnlisted(approach) && approach, followUp] : [prompt];
  const answers = graded.flatMap((question) => (question ? assessAnswer(recording, question) : []));
  const advice = dive.followUp?.idea ?? dive.hints.solution;
  const miss = answers.find(({ isMet }) => isMet === false);
  if (miss) return { isMet: false, evidence: miss.evidence, advice: miss.asked?.idea ?? advice };
  if (isUnlisted(approach))
    return {
      isMet: null,
      evidence: "You chose “Something else”, which earns no credit, even with a right follow-up.",
      advice: "Compare your own approach with the model answer.",
      cause: unlistedCause,
    };
  return {
    isMet: followUp ? allMet(answers) : null,
    evidence: answers[1]?.evidence ?? "Your own words count only if an interviewer rates them.",
    advice,
  };
}
