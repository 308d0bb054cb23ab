import { expect, test } from "vitest";
import { loadTestToolList } from "#src/io/load-tests/load-test.ts";
import { readText } from "./pages.ts";

test("docs/reference/calibration.md lists the same load test tools as the help text", () => {
  const table = readText("docs/reference/calibration.md").match(/^\| Tool \|.*\n.*\n((?:\|.*\n)+)/m)?.[1] ?? "";
  const tools = [...table.matchAll(/^\| (.*?) \|/gm)].flatMap(([, cell = ""]) => cell.split(", "));
  expect(tools).toEqual(loadTestToolList.split(/, (?:or )?/));
});
