// Builds the JSON that docs/reference/interviews.md documents. A field whose value is undefined isn't printed.

import { type EvaluatedCondition, isScored } from "#src/features/interview/model/evaluation/conditions.ts";
import type { SketchReading } from "#src/features/interview/model/evaluation/sketch-reading.ts";
import { flattenTest } from "#src/features/interview/model/questions/journey-keywords.ts";
import type { Recording } from "#src/features/interview/model/recording/recording.ts";
import type { InterviewSummary } from "#src/features/interview/model/rubric/summarize-interview.ts";

export function toConditionJson(condition: EvaluatedCondition, reading: SketchReading): object {
  const { id, dimension, from, says, isGeneral } = condition;
  const { holds, found, at, advice, cause, capsLevel, keyIdea, unclear } = condition.result;
  const tests = flattenTest(condition.test);
  const selectors = tests.flatMap((test) => ("parts" in test ? (test.parts ?? []) : []));
  const journeyIds = tests.flatMap((test) => ("journey" in test ? test.journey : []));
  const roles = reading.roles.filter((role) => selectors.includes(`@${role.id}`));
  const paths = reading.paths.filter(({ journey }) => journeyIds.includes(journey));
  return {
    id,
    dimension,
    from,
    says,
    holds,
    isScored: isScored(isGeneral, holds),
    found,
    at,
    advice,
    cause,
    capsLevel,
    keyIdea,
    unclear: unclear && { role: unclear.role, edge: unclear.edge, keyIdea: unclear.keyIdea },
    roles: roles.map(({ id, name, nodes }) => ({ id, name, nodes })),
    paths: paths.map(({ journey, nodes, laterNodes }) => ({ journey, nodes, laterNodes })),
  };
}

export function toReviewJson({ question, level }: Recording, headline: string, summary: InterviewSummary): object {
  return {
    format: "plimsoll-judgement",
    version: 1,
    question: question.id,
    level,
    headline,
    review: {
      scores: summary.areas.map(({ id, met, total, isSkipped }) => ({ id, met, total, isSkipped })),
      basis: summary.basis,
      nextSteps: summary.nextSteps.map(({ change, why, where, at }) => ({ change, why, where, at })),
      missedPoints: summary.missedPoints.map(({ id, title, points }) => ({ id, title, points })),
      feedback: summary.feedback.map(({ by, name, text }) => ({ by, name, text })),
    },
  };
}
