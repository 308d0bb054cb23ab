import { expect, test } from "vitest";
import { maxThroughputOf } from "#src/analysis/metrics/headline-metrics.ts";
import { leadSentence } from "#src/analysis/metrics/text/lead-sentence.ts";
import { required } from "#src/core/util/required.ts";
import { valueOrNull } from "#src/core/util/result.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { solve } from "#tests/support/solved-state.ts";
import { finishEdit } from "./journeys/finish-edit.ts";
import { setGuess } from "./set-guess.ts";

const shop = `users 4k/s -> gateway -> cart service, order service
cart service -> postgres
order service -> stripe: on write`;

test.each([
  ["users 1k/s -> api -> orders db", /at an assumed 21,800\sreq\/s per instance\.$/],
  ["users 300/s -> api -> orders db", /at an assumed [\d,]+\sreq\/s per instance\.$/],
  ["users reads 1k/s -> api -> redis, postgres (capacityPerSecond: 900)", /assuming 80% hits in Redis\.$/],
  [shop, /This assumes 200\swrites\/s to Order service\.$/],
])("names the guess that decides %s, and confirming it keeps the limit", (text, ending) => {
  const { design, report } = solve(sketchFrom(text));
  const { detail, guess } = leadSentence(design, report);
  expect(detail).toMatch(ending);
  const edited = required(valueOrNull(setGuess(design, required(guess, "guess"))), "design");
  const after = solve(finishEdit(design, edited));
  expect(Number(maxThroughputOf(after.report)) / Number(maxThroughputOf(report))).toBeCloseTo(1, 1);
  expect(leadSentence(after.design, after.report).guess?.name).not.toBe(guess?.name);
});

test("names no guess if all of the traffic reaches a capacity that the user set", () => {
  const { design, report } = solve(sketchFrom("users 1k/s -> api -> postgres (capacityPerSecond: 900)"));
  expect(leadSentence(design, report).guess).toBeNull();
});
