import { expect, test } from "vitest";
import { root, runNode } from "./lib/processes.mjs";

/** Without the step log, these runs stay out of the CI summary. */
const runTask = (...args: string[]) =>
  runNode("scripts/tasks.mjs", args, { capture: true, env: { INIT_CWD: root, PLIMSOLL_STEP_LOG: undefined } });

test("npm test -- FILE runs that file and nothing else", async () => {
  const { code, output } = await runTask("test", "./src/editor/canvas/snap-moves.test.ts");
  expect(output.match(/^ok: [a-z ]+/gm)).toEqual(["ok: unit and model tests "]);
  expect(output).toMatch(/Test Files.*\D1 passed/);
  expect(code).toBe(0);
});

test("rejects a filter that matches no file", async () => {
  const { code, output } = await runTask("prove", "two-solvers", "no-such-test");
  expect([code, output]).toEqual([2, expect.stringContaining('No test file has "no-such-test" in its path')]);
});
