import { expect, test } from "vitest";
import { isPlainRecord } from "#src/core/design/json-value.ts";
import { required } from "#src/core/util/required.ts";
import { analyzeRecording } from "#src/features/interview/model/evaluation/analyze-recording.ts";
import { feedbackEvent } from "#src/features/interview/model/recording/feedback.ts";
import { summarizeInterview } from "#src/features/interview/model/rubric/summarize-interview.ts";
import { readText } from "#tests/docs/pages.ts";
import {
  appendComparison,
  appendDeepDive,
  appendSketch,
  right,
  startWithModelAnswer,
} from "#tests/support/interview/answer-interview.ts";
import { runCli } from "#tests/support/run-cli.ts";
import { toConditionJson, toReviewJson } from "./interview-json.ts";
import { listQuestions } from "./list-questions.ts";
import { formatJson } from "./standard-streams.ts";

/** Returns the fields in the first column of a section's table. */
function documentedFields(heading: string): ReadonlySet<string> {
  const section = required(readText("docs/reference/interviews.md").split(`### ${heading}\n`)[1], heading);
  const cells = section.replace(/\n#.*/s, "").match(/^\| `[^|]+/gm) ?? [];
  return new Set(cells.flatMap((cell) => cell.match(/(?<=`)[\w.[\]]+(?=`)/g) ?? []));
}

function listPaths(value: unknown, path: string): readonly string[] {
  if (Array.isArray(value) && value.some(isPlainRecord))
    return value.flatMap((item) => listPaths(item, path && `${path}[]`));
  if (!isPlainRecord(value)) return [path];
  return Object.entries(value).flatMap(([key, item]) => listPaths(item, path ? `${path}.${key}` : key));
}

const emittedFields = (json: string): ReadonlySet<string> => new Set(listPaths(JSON.parse(json), ""));

const drawn = appendSketch(await startWithModelAnswer(), "poor");
const analysis = analyzeRecording(drawn);

test("the question list has exactly the documented fields", () => {
  expect(emittedFields(listQuestions("pastebin", true))).toEqual(documentedFields("JSON of the question list"));
});

test("a design's conditions have exactly the documented fields", () => {
  const cached = required(
    analysis.conditions.find(({ id }) => id === "cached"),
    "the condition",
  );
  // No one design sets all of the optional fields.
  const unclear = { role: "link-store", edge: "e1", keyIdea: "geo" };
  const result = { ...cached.result, capsLevel: true, keyIdea: "geo", unclear, value: 1, isMissing: true } as const;
  const json = formatJson([toConditionJson({ ...cached, result }, analysis)]);
  expect(emittedFields(json)).toEqual(documentedFields("JSON of a design"));
});

test("a recording's review has exactly the documented fields", () => {
  const answered = appendComparison(appendDeepDive(drawn, right, right));
  const feedback = { ...feedbackEvent("Add a cache."), by: "kim", seq: 1, atMs: 9e6 };
  const recording = { ...answered, events: [...answered.events, feedback] };
  const json = formatJson(toReviewJson(recording, analysis.headline, summarizeInterview(recording, analysis)));
  expect(emittedFields(json)).toEqual(documentedFields("JSON of a recording"));
});

test("a failure drill has exactly the documented fields", () => {
  const { stdout } = runCli(["drill", "-", "--json"], { input: "users 50k/s -> api x2 -> postgres" });
  const { drills, ...others } = JSON.parse(stdout);
  // The keys of the answers are the IDs of the steps.
  const json = formatJson({ ...others, drills: drills.map((drill: object) => ({ ...drill, answers: "", own: "" })) });
  expect(emittedFields(json)).toEqual(documentedFields("JSON of a failure drill"));
  expect(Object.keys(drills[0].answers)).toEqual(["acknowledge", "detect", "impact", "respond", "recover", "prevent"]);
  expect(drills[0].own).toEqual({});
});
