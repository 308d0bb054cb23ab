import { currentSpec } from "../curveballs/requirement-changes.ts";
import { type Question, topics } from "../questions/question.ts";
import { type Recording, specOf } from "../recording/recording.ts";
import { disclosedDesign } from "../round/disclosures.ts";
import type { Round } from "../round/interview-round.ts";
import { answerForTopic, withheldPlaceholder } from "../round/topics.ts";

/**
 * Returns the subset of the question that a remote candidate may see: the prompt, clients, journeys, and facts
 * disclosed so far. The first curveball discloses all rates and SLOs, because the candidate's machine needs them to
 * check the design.
 */
export function disclosedQuestion(recording: Recording, round: Round): Question {
  const { question } = recording;
  const { format, version, id, kind, title, asks, levels, board } = question;
  const spec = currentSpec(specOf(recording), round);
  const facts = topics.flatMap((topic) => {
    const answer = answerForTopic(topic, question, spec);
    return answer === null ? [] : [[topic, { says: round.topics.has(topic) ? answer : withheldPlaceholder }] as const];
  });
  const { requirements, journeys } = disclosedDesign(recording, round);
  const isFullyDisclosed = "template" in board || round.curveballs.size > 0;
  return {
    ...{ format, version, id, kind, title, asks, levels },
    board: isFullyDisclosed ? board : { requirements, nodes: board.nodes, journeys: [...journeys.values()] },
    facts: Object.fromEntries(facts),
    numbers: question.numbers.map((number) =>
      round.numbers.has(number.id) ? number : { ...number, value: 0, from: withheldPlaceholder },
    ),
    expects: [],
    curveBalls: [],
    followUps: [],
    traps: [],
  };
}

/** Removes the placeholders for undisclosed answers, which can't arrive after the interview ends. */
export function removePlaceholders(question: Question): Question {
  return {
    ...question,
    facts: Object.fromEntries(Object.entries(question.facts).filter(([, { says }]) => says !== withheldPlaceholder)),
    numbers: question.numbers.filter(({ from }) => from !== withheldPlaceholder),
  };
}
