import { definedFields } from "#src/core/util/collections.ts";
import { findRating } from "../follow-ups/assess-follow-ups.ts";
import type { Question } from "../questions/question.ts";
import { type Recording, specOf } from "../recording/recording.ts";
import { lastDesign } from "../recording/replay.ts";
import type { Assessment } from "../round/assessment.ts";
import { describeEstimateError, errorFactor, estimateUnitFormats, toleranceFactor } from "../round/estimates.ts";
import { eventsOf } from "../round/events.ts";
import { type Round, roundOf } from "../round/interview-round.ts";
import { answersTo, estimateItem } from "../round/messages.ts";
import { withheldPlaceholder } from "../round/topics.ts";
import { readEstimates, readValue } from "./read-estimates.ts";

type Expected = Question["numbers"][number];

export const knownNumbers = ({ numbers }: Question): readonly Expected[] =>
  numbers.filter(({ from }) => from !== withheldPlaceholder);

export function describeEstimate(estimate: number | null, { unit, value, from }: Expected, ifMissing = ""): string {
  const { format } = estimateUnitFormats[unit];
  const given =
    estimate === null
      ? ifMissing
      : `Your estimate comes to ${format(estimate)} (${describeEstimateError(estimate, value)}).`;
  if (estimate !== null && errorFactor(estimate, value) < 1.1) return given;
  return `${given} Answer: ${format(value)}, from ${from}.`;
}

/** The first checked estimate counts. Until there is one, the note does, or else a message about it. */
function estimateOf(recording: Recording, { id, unit }: Expected): number | null {
  const round = roundOf(recording.events);
  const checked = round.numbers.get(id);
  if (checked) return checked.value;
  const noted = readEstimates(lastDesign(recording), recording.question.numbers).get(id);
  return noted ?? readValue(answersTo(recording.events, estimateItem(id)).at(-1) ?? "", unit);
}

/** Cuts the recording where the design's rates, or the calculation of another estimate, first showed the answer. */
function beforeAnswer(recording: Recording, { id, unit, value }: Expected): Recording {
  const { events, question, scoresVisibleEstimates } = recording;
  const isAnswer = (shown = 0): boolean => errorFactor(shown, value) < 1.01;
  // A repair question shows its rates from the start.
  if (scoresVisibleEstimates || question.kind === "repair") return recording;
  const isRate = [...specOf(recording).journeys.values()].some(({ ratePerSecond }) => isAnswer(ratePerSecond));
  const givers = question.numbers.filter(
    (other) => other.id !== id && other.from.split(/[×÷]/).some((factor) => isAnswer(readValue(factor, unit) ?? 0)),
  );
  const index = events.findIndex((event) =>
    event.type === "number"
      ? givers.some((giver) => giver.id === event.number)
      : event.type === "design" && event.cause === "rates" && unit === "per second" && isRate,
  );
  return index < 0 ? recording : { ...recording, events: events.slice(0, index) };
}

function describeMissing(isSolo: boolean, isUnread: boolean, isRatedGood: boolean | null | undefined): string {
  if (isRatedGood !== undefined) return `An interviewer rated your estimate as ${isRatedGood ? "good" : "weak"}.`;
  if (isUnread) return "Plimsoll couldn't read your estimate, so it's not assessed.";
  if (isSolo) return "You didn't estimate this.";
  return "Plimsoll doesn't check estimates given in chat or aloud, but an interviewer can rate them.";
}

export function assessEstimates(recording: Recording, round: Round, isAttempted: boolean): readonly Assessment[] {
  // A candidate can give an interviewer the estimate aloud.
  const isSolo = eventsOf(recording.events, "lead").length === 0;
  const isRequired = recording.requiresEstimates === true && isAttempted && !round.isLed;
  const noted = readEstimates(lastDesign(recording), recording.question.numbers);
  return knownNumbers(recording.question).map((expected): Assessment => {
    const unaided = estimateOf(beforeAnswer(recording, expected), expected);
    const estimate = unaided ?? estimateOf(recording, expected);
    const isClose = estimate !== null && errorFactor(estimate, expected.value) <= toleranceFactor;
    const wasVisible = isClose && unaided === null;
    const isUnread = estimate === null && noted.has(expected.id);
    const isUndecided = estimate === null ? isUnread || !isRequired : wasVisible;
    const caveat = wasVisible ? " This isn't scored, because the answer was already visible." : "";
    const id = estimateItem(expected.id);
    const rating = findRating(recording, id);
    return {
      id,
      phase: "numbers",
      from: "mid",
      title: expected.asks,
      source: "computed",
      isMet: isUndecided ? null : isClose,
      isSkipped: isSolo && estimate === null && !isUnread && !rating,
      evidence:
        describeEstimate(estimate, expected, describeMissing(isSolo, isUnread, rating?.isMet)) + (rating ? "" : caveat),
      advice: "Ask for every input of an estimate, then write out the calculation one factor at a time.",
      cause: "estimates",
      at: [],
      ...definedFields({ atMs: round.numbers.get(expected.id)?.atMs }),
      ...rating,
    };
  });
}
