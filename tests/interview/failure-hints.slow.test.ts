import { globSync, readFileSync } from "node:fs";
import { basename } from "node:path";
import { afterAll, expect, test } from "vitest";
import type { Design } from "#src/core/design/document.ts";
import {
  nextCurveballs,
  type PreparedCurveball,
  throwCurveballEvents,
} from "#src/features/interview/model/curveballs/throw-curveball.ts";
import { analyzeRecording } from "#src/features/interview/model/evaluation/analyze-recording.ts";
import type { AnalysisRequest } from "#src/features/interview/model/evaluation/analyze-request.ts";
import { confirmationsOf } from "#src/features/interview/model/evaluation/confirmations.ts";
import { hintRepair } from "#src/features/interview/model/evaluation/failures/find-repair.ts";
import { applyRepair } from "#src/features/interview/model/evaluation/failures/repair.ts";
import { adoptJourneys } from "#src/features/interview/model/evaluation/sketch/adopt-journeys.ts";
import { generatePrompts } from "#src/features/interview/model/follow-ups/generate-prompts.ts";
import { questionEntries } from "#src/features/interview/model/questions/question-catalog.ts";
import { loadReferenceDesign } from "#src/features/interview/model/questions/question-designs.ts";
import { type Recording, specOf } from "#src/features/interview/model/recording/recording.ts";
import { lastDesign } from "#src/features/interview/model/recording/replay.ts";
import { roundOf } from "#src/features/interview/model/round/interview-round.ts";
import { openText } from "#src/io/text-syntax/open-text.ts";
import { confirmAllPaths, startCurrentRecording } from "#tests/support/interview/confirm.ts";
import { recoveryOf } from "#tests/support/interview/failures.ts";
import { appendSteps } from "#tests/support/interview/recording.ts";
import { drawSketch, listSketches } from "#tests/support/interview/sketches.ts";
import { sampleOf } from "#tests/support/sample-size.ts";

interface Diagram {
  readonly title: string;
  readonly questionId: string;
  draw(started: Recording): Design | Promise<Design>;
}

/** A glob of text files named `QUESTION.*`, such as published solutions, to test instead of the repository's diagrams. */
const otherFiles = process.env["PLIMSOLL_SOLUTIONS"];

function readDiagram(file: string): Diagram {
  const title = basename(file);
  const read = openText(title, readFileSync(file, "utf8"));
  const design = read?.ok ? read.value : expect.unreachable(`${title} can't be read`);
  return { title, questionId: title.split(".")[0] ?? "", draw: ({ start }) => adoptJourneys(design, start) };
}

function listDiagrams(): readonly Diagram[] {
  if (otherFiles !== undefined) return globSync(otherFiles).map(readDiagram);
  const references = questionEntries.map(
    ({ id }): Diagram => ({
      title: `${id} reference`,
      questionId: id,
      draw: ({ question }) => loadReferenceDesign(question),
    }),
  );
  const sketches = listSketches().map(
    ({ text, ...named }): Diagram => ({ ...named, draw: ({ start }) => drawSketch(text, start) }),
  );
  return [...sampleOf(references, 20), ...sampleOf(sketches, 21)];
}

const withConfirmed = (recording: Recording, design: Design): Recording =>
  confirmAllPaths(appendSteps(recording, design));

function requestOf(recording: Recording): AnalysisRequest {
  const design = lastDesign(recording);
  const confirmations = confirmationsOf(recording, design);
  return { design, question: recording.question, spec: specOf(recording), confirmations };
}

function listMisses(recording: Recording): ReadonlyMap<string, string> {
  const { conditions } = analyzeRecording(recording);
  return new Map(conditions.flatMap(({ id, result }) => (result.holds === false ? [[id, result.found]] : [])));
}

const counts = { diagrams: 0, withoutFailure: 0, asked: 0, survived: 0, repaired: 0, unfair: 0 };
afterAll(() => {
  expect(counts.repaired).toBeGreaterThan(0);
  process.stdout.write(`${JSON.stringify(counts)}\n`);
});

/** Starts the failure, draws the hint's steps, and confirms the changed routes, as a candidate does. */
function followHint(before: Recording, failure: PreparedCurveball): void {
  const recording = appendSteps(before, ...throwCurveballEvents(failure, roundOf(before.events)));
  const request = requestOf(recording);
  const { holds, found } = recoveryOf(request, failure);
  expect(`${failure.prediction?.text} ${found}`).not.toMatch(/\d instances/);
  expect(holds, found).toBe(failure.isHandled);
  counts[holds ? "survived" : "repaired"] += 1;
  if (holds) return;
  const hint = hintRepair({ ...request, active: { ...failure, spec: request.spec } });
  const repaired = (hint && applyRepair(request.design, hint.repair)) ?? expect.unreachable(found);
  const after = withConfirmed(recording, repaired);
  const result = recoveryOf(requestOf(after), failure);
  expect(result.holds, `${failure.curveball.says} ${hint?.text} ${result.found}`).toBe(true);
  const { id } = failure.curveball;
  const ended = appendSteps(after, { type: "recovered", ball: id, sinceMs: 0 }, { type: "over", ball: id });
  const known = listMisses(before);
  const added = [...listMisses(ended)].filter(([condition]) => !known.has(condition));
  expect(added, `${hint?.text} must not cost a condition`).toEqual([]);
}

test.each(listDiagrams())("$title: following the hint repairs each solo failure", async ({ questionId, draw }) => {
  const started = await startCurrentRecording(questionId);
  const recording = withConfirmed(started, await draw(started));
  const { curveballs, blocker } = generatePrompts(requestOf(recording));
  expect(blocker).toBeUndefined();
  const solo = nextCurveballs(curveballs, roundOf(recording.events), recording);
  counts.diagrams += 1;
  counts.withoutFailure += Number(solo.length === 0);
  counts.asked += solo.length;
  counts.unfair += curveballs.filter(({ isFair }) => !isFair).length;
  expect(solo.flatMap(({ effects }) => effects).filter(({ type }) => type === "traffic")).toEqual([]);
  for (const failure of solo) followHint(recording, failure);
});
