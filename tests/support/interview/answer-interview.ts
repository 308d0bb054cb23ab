import { findById } from "#src/core/util/collections.ts";
import { required } from "#src/core/util/required.ts";
import { predictionId } from "#src/features/interview/model/curveballs/throw-curveball.ts";
import {
  deepDiveIdOf,
  deepDiveProgress,
  deepDiveQuestion,
  nextBranch,
} from "#src/features/interview/model/deep-dives/branches.ts";
import { deepDivesOf } from "#src/features/interview/model/deep-dives/deep-dive-state.ts";
import { selfAssess, tickEvent } from "#src/features/interview/model/deep-dives/self-assessment.ts";
import { loadModelAnswer } from "#src/features/interview/model/questions/load-model-answer.ts";
import { topics } from "#src/features/interview/model/questions/question.ts";
import { candidate, type Recording, specOf } from "#src/features/interview/model/recording/recording.ts";
import type { InterviewEventData } from "#src/features/interview/model/round/events.ts";
import type { ExpectedAnswer, FollowUpQuestion } from "#src/features/interview/model/round/follow-up-question.ts";
import { roundOf } from "#src/features/interview/model/round/interview-round.ts";
import { appendDrawing, confirmAllPaths, startCurrentRecording } from "./confirm.ts";
import { appendSteps } from "./recording.ts";
import { sketchText } from "./sketches.ts";

export async function startWithModelAnswer(id = "url-shortener"): Promise<Recording> {
  const recording = await startCurrentRecording(id);
  const answer = await loadModelAnswer(id);
  const events = [{ atMs: 0, by: candidate, seq: 1, type: "phase", phase: "ask" }] as const;
  return { ...recording, events, question: { ...recording.question, ...(answer && { answer }) } };
}

/** Asks about every topic, and gets every estimate right. */
export function appendScope(recording: Recording): Recording {
  const questions = topics.map((topic) => ({ type: "topic", topic }) as const);
  const estimates = recording.question.numbers.map(({ id, value }) => ({ type: "number", number: id, value }) as const);
  return appendSteps(recording, ...questions, ...estimates);
}

export const appendSketch = (recording: Recording, variant: Parameters<typeof sketchText>[1]): Recording =>
  confirmAllPaths(appendDrawing(recording, sketchText(recording.question.id, variant, specOf(recording))));

const blankQuestion = { dimension: "scale", weight: 0, worked: "", about: [], shows: [], supposed: [] } as const;

/** Asks one follow-up question per value, and answers it with that value. The correct answer is 1. */
export function appendFollowUps(recording: Recording, ...values: readonly (number | null)[]): Recording {
  const events = values.flatMap((value, index): InterviewEventData[] => {
    const id = `rate ${recording.events.length + index}`;
    const answer = { type: "number", unit: "per second", value: 1, factor: 2 } as const;
    return [
      {
        type: "asked",
        asked: { ...blankQuestion, id, answer, text: id },
      },
      { type: "answered", asked: id, value },
    ];
  });
  return appendSteps(recording, ...events);
}

/** Picks the index of an option. */
export type Chooser = (choice: Extract<ExpectedAnswer, { type: "choice" }>) => number;

export const right: Chooser = (choice) => Math.min(...choice.right);
export const unlisted: Chooser = ({ options }) => options.indexOf("Something else");
/** Picks the first option if all are right. */
export const wrong: Chooser = (choice) =>
  Math.max(
    0,
    choice.options.findIndex((_, index) => !choice.right.includes(index)),
  );

function appendAnswer(recording: Recording, asked: FollowUpQuestion | null, choose: Chooser): Recording {
  if (asked === null) return recording;
  const value =
    asked.answer.type === "choice" ? [choose(asked.answer)] : "I compare two options, and pick the cheaper.";
  return appendSteps(recording, { type: "asked", asked }, { type: "answered", asked: asked.id, value });
}

/** Answers the next topic in prose, and then its approach and follow-up if they have a chooser. */
export function appendDeepDive(recording: Recording, ...choosers: readonly Chooser[]): Recording {
  const round = roundOf(recording.events);
  const dive = deepDivesOf(recording.question).find(({ id }) => !deepDiveProgress(round, id).prompt);
  return choosers.reduce(
    (current, choose) => appendAnswer(current, nextBranch(current, roundOf(current.events)), choose),
    appendAnswer(recording, dive ? deepDiveQuestion(dive) : null, right),
  );
}

/** Ticks these points of the latest topic's model answer, and continues. */
export function appendComparison(recording: Recording, ...ticked: readonly number[]): Recording {
  const round = roundOf(recording.events);
  const question = required(nextBranch(recording, round), "comparison");
  const dive = required(findById(deepDivesOf(recording.question), deepDiveIdOf(question)), "topic");
  const points = selfAssess(recording, round, dive).points.filter((_, index) => ticked.includes(index));
  const ticks = points.map((point) => tickEvent(point, true));
  return appendSteps(recording, { type: "asked", asked: question }, ...ticks, {
    type: "answered",
    asked: question.id,
    value: "",
  });
}

/** Adds a failure event whose prediction has three options. */
export function appendFailure(recording: Recording, choose: Chooser, survives = true): Recording {
  const id = `failure-${roundOf(recording.events).curveballs.size + 1}`;
  const ball = { ...required(recording.question.curveBalls[0], "curveball"), id };
  const answer = { type: "choice", options: ["Nothing", "Delays", "Errors"], right: [1] } as const;
  const asked = { ...blankQuestion, id: predictionId(id), text: ball.says, answer };
  const thrown = appendAnswer(appendSteps(recording, { type: "curve-ball", ball, effects: [] }), asked, choose);
  return appendSteps(thrown, survives ? { type: "recovered", ball: id, sinceMs: 0 } : { type: "over", ball: id });
}
