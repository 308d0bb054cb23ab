import type { Design } from "#src/core/design/document.ts";
import { journeyPhrase, journeyWithVerb } from "#src/core/design/names.ts";
import { definedFields } from "#src/core/util/collections.ts";
import { inSentence } from "#src/core/util/format.ts";
import type { ConditionHistory, RecordingAnalysis } from "../evaluation/analyze-recording.ts";
import { listPaths, needsConfirmation, type PathState } from "../evaluation/confirmations.ts";
import { findRating, questionItemId } from "../follow-ups/assess-follow-ups.ts";
import { conditionItem } from "../hints/hints.ts";
import { appliesAtLevel } from "../questions/question.ts";
import { type Recording, specOf } from "../recording/recording.ts";
import { lastDesign } from "../recording/replay.ts";
import type { Round } from "../round/interview-round.ts";
import { keyIdeaQuestion } from "../round/key-idea-question.ts";
import { minuteOf } from "../round/phases.ts";
import { type DraftItem, noDesignCause, unconfirmedCause } from "./review-item.ts";

/** The journey's ID completes the ID of the item that checks whether its requests succeed. */
const journeyItemPrefix = conditionItem("common answered-");

export function assessConditions(
  recording: Recording,
  round: Round,
  analysis: RecordingAnalysis,
): readonly DraftItem[] {
  const design = lastDesign(recording);
  const paths = listPaths(recording, design, round);
  return analysis.conditions.map((condition) => {
    const item = { ...assessCondition(recording, condition), ...rateKeyIdea(recording, condition) };
    if (!analysis.isAttempted) return { ...item, ...describeNoAttempt(recording) };
    const path = paths.find(({ journey }) => item.id === journeyItemPrefix + journey);
    return { ...item, ...(path && item.isMet !== true && describePathProblem(design, recording, path)) };
  });
}

function assessCondition({ level }: Recording, condition: ConditionHistory): DraftItem {
  const { dimension, from, says, result, sinceMs } = condition;
  const id = conditionItem(condition.id);
  const since = sinceMs === 0 ? "from the start" : sinceMs === null ? "" : `since minute ${minuteOf(sinceMs)}`;

  const advice = result.advice ?? condition.advice ?? `Change the design so that ${inSentence(says)}.`;
  return {
    id,
    kind: "condition",
    phase: "draw",
    dimension,
    from,
    title: says,
    source: "computed",
    isMet: result.holds,
    evidence: `${result.found}.`,
    advice: result.holds === null ? "" : advice,
    at: result.at,
    supposed: result.supposed ?? [],
    when: appliesAtLevel(from, level) || sinceMs !== null ? since : "optional",
    ...definedFields({ cause: result.cause, isGeneral: condition.isGeneral }),
    ...(sinceMs !== null && { atMs: sinceMs }),
    ...(sinceMs === 0 && { standing: "given" }),
  };
}

/** An interviewer can hear a key idea that the diagram doesn't show, and rate it. */
function rateKeyIdea(recording: Recording, { result }: ConditionHistory): Partial<DraftItem> {
  const question = keyIdeaQuestion(recording.question, result.keyIdea);
  if (question === undefined) return {};
  const rating = findRating(recording, questionItemId(question));
  const evidence = `An interviewer rated your answer to “${question.text}” as ${rating?.isMet ? "good" : "weak"}.`;
  return { asked: question, ...(rating && { ...rating, evidence }) };
}

function describeNoAttempt({ question }: Recording): Partial<DraftItem> {
  const shared = { isMet: null, isSkipped: true, cause: noDesignCause, at: [] } as const;
  return question.kind === "repair"
    ? {
        ...shared,
        evidence: "The design is unchanged, so there's no fix to assess yet.",
        advice: "Find the component that fails first, then change the design so that it keeps working.",
      }
    : {
        ...shared,
        evidence: "No journey has a route yet.",
        advice:
          "Draw the simplest design that serves every journey. Start with a service and a database, and add to them where the load requires it.",
      };
}

/** The evaluation leaves a journey without a path undecided, but in a final design that's a miss. */
function describePathProblem(design: Design, recording: Recording, path: PathState): Partial<DraftItem> {
  const name = journeyPhrase(specOf(recording), path.journey);
  if (needsConfirmation(path)) {
    return {
      evidence: `The route of ${name} wasn't confirmed, so the checks that depend on it aren't assessed.`,
      advice: "",
      cause: unconfirmedCause,
    };
  }
  if (path.status !== "missing") return {};
  const source = design.journeys.get(path.journey)?.source;
  return {
    isMet: false,
    evidence: `${journeyWithVerb(specOf(recording), path.journey, "doesn't", "don't")} reach a component that can serve it.`,
    advice: `Draw a route for ${name}, from the client to the component that serves it.`,
    cause: `unconnected ${path.journey}`,
    at: source === undefined ? [] : [source],
  };
}
