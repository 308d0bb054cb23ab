import { expect, test } from "vitest";
import { analyzeRecording } from "#src/features/interview/model/evaluation/analyze-recording.ts";
import { analyzeRequest } from "#src/features/interview/model/evaluation/analyze-request.ts";
import { evaluateConditions, isScored } from "#src/features/interview/model/evaluation/conditions.ts";
import { questionEntries } from "#src/features/interview/model/questions/question-catalog.ts";
import { loadSpec } from "#src/features/interview/model/questions/question-designs.ts";
import type { Recording } from "#src/features/interview/model/recording/recording.ts";
import { keyIdeaQuestion } from "#src/features/interview/model/round/key-idea-question.ts";
import { summarizeInterview } from "#src/features/interview/model/rubric/summarize-interview.ts";
import { appendDrawing, confirmAllPaths, startCurrentRecording } from "#tests/support/interview/confirm.ts";
import { questionOf } from "#tests/support/interview/questions.ts";
import { appendSteps } from "#tests/support/interview/recording.ts";
import { drawSketch } from "#tests/support/interview/sketches.ts";

const memorized = "LB -> Server -> Redis, Cassandra, Kafka\nKafka -> Worker -> Redis";

async function judge(id: string, text: string) {
  const question = await questionOf(id);
  const spec = await loadSpec(question);
  const clients = [...spec.nodes.values()].map(({ name }) => `"${name}"`).join(", ");
  const design = drawSketch(`${clients} -> ${text}`, spec);
  const level = question.levels.includes("mid") ? "mid" : question.levels[0];
  const conditions = evaluateConditions(analyzeRequest({ design, question, spec }), question, spec, level);
  return conditions.filter(({ isGeneral, result }) => isScored(isGeneral, result.holds));
}

test("one memorized diagram meets under half of the scored conditions, and never all of a question's", async () => {
  const questions = await Promise.all(questionEntries.map(({ id }) => questionOf(id)));
  const results: (boolean | null)[] = [];
  for (const { id } of questions.filter(({ kind }) => kind === "design")) {
    const own = (await judge(id, memorized)).map(({ result }) => result.holds);
    expect(own.every(Boolean), id).toBe(false);
    results.push(...own);
  }
  expect(results.filter(Boolean).length / results.length).toBeLessThan(0.5);
}, 120_000);

test.each([
  ["Redis", false],
  ["Places cache", false],
  ["Geohash cache", true],
  ["Redis: geo lookup", true],
  ["Elasticsearch", true],
])("a search that reads “%s” shows a geospatial index: %s", async (index, isShown) => {
  const conditions = await judge("nearby-places", `LB -> Server -> Cassandra\nServer -> ${index}`);
  const { holds, unclear } = conditions.find(({ id }) => id === "geo-indexed")?.result ?? {};
  expect([holds, unclear]).toEqual(isShown ? [true, undefined] : [false, { keyIdea: "geo-index" }]);
});

const drawn = confirmAllPaths(appendDrawing(await startCurrentRecording("nearby-places"), `Users -> ${memorized}`));
const prompt = keyIdeaQuestion(drawn.question, "geo-index");
if (prompt?.answer.type !== "choice") throw new Error("The question has no key idea to ask about.");
const [right = 0] = prompt.answer.right;
const answer = (index: number) =>
  appendSteps(drawn, { type: "asked", asked: prompt }, { type: "answered", asked: prompt.id, value: [index] });
const summarize = (recording: Recording) => summarizeInterview(recording, analyzeRecording(recording));
const isCredited = (recording: Recording) =>
  summarize(recording).items.find(({ id }) => id === "condition geo-indexed")?.isMet;

test("only a right answer earns the credit, and a later label doesn't undo a wrong one", () => {
  const wrong = answer((right + 1) % 3);
  const labeled = confirmAllPaths(appendDrawing(wrong, "Server -> Redis: geohash"));
  expect([drawn, answer(right), wrong, labeled].map(isCredited)).toEqual([false, true, false, false]);
});

test("an interviewer can credit an idea that was explained aloud", () => {
  const rating = { type: "checked", item: `question ${prompt.id}`, isMet: true, atMs: 1e6, by: "ada", seq: 1 } as const;
  expect(isCredited({ ...drawn, events: [...drawn.events, rating] })).toBe(true);
});

test("the diagram's score has the question's own conditions, and a general check only if it fails", () => {
  const diagramOf = (recording: Recording) => summarize(recording).areas.find(({ id }) => id === "diagram");
  expect(diagramOf(answer(right))).toMatchObject({ met: 4, total: 5 });
  const cluttered = diagramOf(appendDrawing(answer(right), "Neo4j"));
  expect(cluttered).toMatchObject({ met: 4, total: 6 });
  expect(cluttered?.items.filter(({ isGeneral }) => isGeneral).map(({ id }) => id)).toEqual([
    "condition common needed",
  ]);
});
