import { expect, test } from "vitest";
import { answerQuestion } from "#src/analysis/advice/what-if/answer-question.ts";
import { formatOutageErrors } from "#src/analysis/what-if/format-what-if.ts";
import { withStressedStates } from "#src/analysis/what-if/stressed-states.ts";
import { whatIf as outagesOf } from "#src/analysis/what-if/what-if.ts";
import { runToEnd } from "#src/core/util/collections.ts";
import { required } from "#src/core/util/required.ts";
import { valueOrNull } from "#src/core/util/result.ts";
import { contextWithOutages, markdownOf } from "#tests/support/io/report.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { solve } from "#tests/support/solved-state.ts";
import { answerBlocks } from "../tables/answer-tables.ts";
import { availabilitySection } from "./availability.ts";

test("brief errors get a row, also those of a zone, and aren't called harmless", () => {
  const design = sketchFrom("design (3 zones)\nusers 100/s -> alb -> api x3");
  const text = markdownOf(availabilitySection(contextWithOutages(design)));
  expect(text).toMatch(/\| 1 instance of API \|.*During the first 1\smin, \d+% of requests fail.*\| 1\smin \|/);
  expect(text).toMatch(/\|.*Zone.*% of requests fail/);
  expect(text).not.toMatch(/aren't affected.*API/);
});

test("a degraded outage without errors shows its backlog", () => {
  const { whatIf } = contextWithOutages(sketchFrom("users writes 100/s -> sqs -> worker -> mysql"));
  const rows = whatIf?.consequences.filter(({ loss }) => loss.target === "mysql");
  expect(rows?.flatMap(formatOutageErrors)).toEqual([
    "360,000 messages wait",
    expect.stringMatching(/^after 60\smin$/),
  ]);
});

test("the illustrated failure is a harmful one, and not the busiest tolerated one", () => {
  const { analysis, catalog } = solve(sketchFrom("users reads 900/s -> api x2 1000 rps each -> mysql"));
  const { stressed } = withStressedStates(analysis, catalog, outagesOf(analysis, catalog, { load: 1 }));
  expect(stressed?.at(-1)?.loss?.target).toBe("mysql");
});

test("a failover loses the writes of one shard, in the outage and in the data report", () => {
  const design = sketchFrom("users writes 900/s -> api -> orders (postgres, 2 shards, 1 read replica)");
  const { whatIf, report } = contextWithOutages(design);
  const row = whatIf?.consequences.find(({ loss }) => loss.target === "orders" && loss.scope === "instance");
  expect(Number(row?.dataLosses[0]?.writes) / Number(report.data.stores[0]?.oneLost.lostWrites)).toBeCloseTo(1);
});

test("raised capacity is noted between the lead and the table, and isn't labeled as today's", () => {
  const state = solve(sketchFrom("users 9k/s -> alb -> api x2"));
  const answer = runToEnd(answerQuestion(state, { type: "failure", effects: [{ type: "down", target: "api" }] }));
  const [, note, table] = markdownOf(answerBlocks(required(valueOrNull(answer), "answer")))
    .trim()
    .split("\n\n");
  expect(note).toMatch(/^The current load already overloads API\./);
  expect(table).toContain("| Metric | No outage | What if |");
  expect(markdownOf(availabilitySection(contextWithOutages(state.design)))).toContain("and can't keep up");
});
