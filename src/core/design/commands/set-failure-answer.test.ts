import { expect, test } from "vitest";
import { design, testKinds as kinds } from "#tests/support/design/sample-designs.ts";
import { applyChange, diffDesigns, invertChange } from "../change.ts";
import type { Design } from "../document.ts";
import { printDesignFile } from "../file/print-design-file.ts";
import { readDesignFile } from "../file/read-design-file.ts";
import { limits } from "../limits.ts";
import { type SetFailureAnswerArgs, setFailureAnswer } from "./decision-commands.ts";

const shop = design("client 100/s -> api -> db");

function withAnswer(from: Design, args: SetFailureAnswerArgs): Design {
  const outcome = setFailureAnswer(from, args);
  if (!outcome.ok) throw new Error(outcome.problem.message);
  return outcome.value;
}

const answers: readonly SetFailureAnswerArgs[] = [
  { id: "db", of: "whole", question: "detect", text: "The pager rings after 30 s." },
  { id: "db", of: "instance", question: "recover", text: "The standby stays primary." },
  { id: "db", of: "checklist", question: "runbook", text: "In the wiki, under databases." },
];

test("answers survive a file round trip in step order, and each can be undone in one step", () => {
  const withAllAnswers = answers.reduce((current, answer) => {
    const next = withAnswer(current, answer);
    const change = diffDesigns(current, next);
    expect(change.nodes?.records.map(({ id }) => id)).toEqual(["db"]);
    expect(applyChange(next, invertChange(change))).toEqual(current);
    return next;
  }, shop);
  const text = printDesignFile(
    withAnswer(withAllAnswers, { id: "db", of: "whole", question: "acknowledge", text: "It is gone." }),
  );
  expect(text).toContain('"whole": { "acknowledge": "It is gone.", "detect": "The pager rings after 30 s." }');
  const read = readDesignFile(text, kinds);
  if (!read.ok) throw new Error(JSON.stringify(read.problem));
  expect(printDesignFile(read.value)).toBe(text);
  expect(read.value.nodes.get("db")?.failureAnswers?.checklist).toEqual({ runbook: "In the wiki, under databases." });
});

test("clearing all answers restores the original file", () => {
  const withAllAnswers = answers.reduce(withAnswer, shop);
  const emptied = answers.reduce((current, answer) => withAnswer(current, { ...answer, text: "  " }), withAllAnswers);
  expect(printDesignFile(emptied)).toBe(printDesignFile(shop));
});

test("rejects an invalid answer and reports its path", () => {
  const text = "x".repeat(limits.textFieldLength + 1);
  expect(setFailureAnswer(shop, { id: "db", of: "whole", question: "impact", text })).toMatchObject({
    ok: false,
    problem: { path: "$.nodes[2].failureAnswers.whole.impact" },
  });
  expect(setFailureAnswer(shop, { id: "none", of: "whole", question: "impact", text: "x" })).toMatchObject({
    ok: false,
    problem: { code: "missing-reference" },
  });
  const file = (answersText: string) =>
    `{ "format": "plimsoll", "version": 1, "nodes": [{ "id": "a", "kind": "cache", "failureAnswers": ${answersText} }] }`;
  expect(readDesignFile(file('{ "whole": { "detected": "x" } }'), kinds)).toMatchObject({
    ok: false,
    problem: [{ code: "unknown-key", path: "$.nodes[0].failureAnswers.whole.detected", expected: '"detect"' }],
  });
  expect(readDesignFile(file('{ "checklist": { "runbook": 5 } }'), kinds)).toMatchObject({
    ok: false,
    problem: [{ path: "$.nodes[0].failureAnswers.checklist.runbook" }],
  });
});
