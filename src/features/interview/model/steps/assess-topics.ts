import { catalog } from "#library/catalog.ts";
import { changeScopeOf } from "#src/core/design/change-scope.ts";
import { definedFields } from "#src/core/util/collections.ts";
import { topics } from "../questions/question.ts";
import { type Recording, specOf } from "../recording/recording.ts";
import type { Assessment } from "../round/assessment.ts";
import { type EventOf, eventsOf } from "../round/events.ts";
import type { Round } from "../round/interview-round.ts";
import { answerForTopic, topicQuestions, topicTitles } from "../round/topics.ts";

const shared = { phase: "ask", source: "computed", at: [] } as const;

/** Assesses whether the candidate asked for the facts that decide the design. */
export function assessTopics(recording: Recording, round: Round, isAttempted: boolean): readonly Assessment[] {
  const { question, events } = recording;
  const keyTopics = topics.filter((topic) => question.facts[topic]?.isDecisive === true);
  const commitment = findCommitment(recording);
  const before = question.kind === "repair" ? "changing the design" : "adding a data store";
  // Questions to a person aren't tracked.
  const isSolo = eventsOf(events, "lead").length === 0;
  // Until the candidate starts a design, there's still time to ask.
  const isDue = isAttempted && isSolo;
  return keyTopics.map((topic): Assessment => {
    const asked = round.topics.get(topic);
    const isLate =
      asked !== undefined && commitment !== undefined && events.indexOf(asked) > events.indexOf(commitment);
    const answer = answerForTopic(topic, question, specOf(recording));
    const atMs = asked?.atMs ?? commitment?.atMs;
    return {
      ...shared,
      id: `topic ${topic}`,
      from: "mid",
      title: `Ask about ${topicTitles[topic].toLowerCase()}`,
      isMet: asked === undefined ? (isDue ? false : null) : !isLate,
      // A question about another topic is still an attempt to find the scope.
      isSkipped: isSolo && round.inquiries.length === 0,
      evidence:
        asked === undefined
          ? `You didn't ask. The answer would have been: ${answer}`
          : `${isLate ? `You asked only after ${before}. ` : ""}Answer: ${answer}`,
      advice: `Ask “${topicQuestions[topic]}” before ${before}.`,
      cause: "clarifying questions",
      ...definedFields({ atMs }),
    };
  });
}

/** Returns the first edit that should have been based on the facts. */
function findCommitment({ question, events }: Recording): EventOf<"design"> | undefined {
  return eventsOf(events, "design").find(
    ({ change, cause }) =>
      cause === undefined &&
      (question.kind === "repair"
        ? changeScopeOf(change) === "metrics"
        : change.nodes?.records.some(({ after }) => catalog.get(after?.kind ?? "")?.role === "store")),
  );
}
