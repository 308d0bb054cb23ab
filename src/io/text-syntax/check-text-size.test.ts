import { expect, test } from "vitest";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { limits } from "#src/core/design/limits.ts";
import { identifyFile } from "../files/identify-file.ts";
import { editText } from "../live-text/live-text.ts";
import { planEdit } from "../plan-edit.ts";
import { checkTextSize } from "./check-text-size.ts";
import { parsePastedText } from "./parse-pasted-text.ts";

const lines = "api -> db\n".repeat(60_000);
const tooLong = { code: "too-large", message: "The text is too long." };

test.each([
  ["lines", lines, "50,000 lines"],
  ["carriage returns", lines.replaceAll("\n", "\r"), "50,000 lines"],
  ["views", "view A { api }\n".repeat(100_000), "50,000 lines"],
  ["lines after an export", `design "A" {\n}\n${lines}`, "50,000 lines"],
  ["lines in an export", `design "A" {\n${"  a -> b\n".repeat(400_000)}}`, "250,000 arrows"],
  ["characters in a name", "a".repeat(2_000_001), "2M characters"],
  ["semicolons", lines.replaceAll("\n", ";"), "100,000 names and values"],
  ["calls in a chain", "a -> ".repeat(110_000), "100,000 names and values"],
  ["members of a list", `a -> [${"b, ".repeat(110_000)}]`, "100,000 names and values"],
])("refuses too many %s", (_, text, limit) => {
  expect(checkTextSize(text)).toMatchObject({ ...tooLong, expected: `at most ${limit}` });
});

test.each(["big.line.txt", "-"])("refuses the file %s", (path) => {
  const { open } = identifyFile({ path, bytes: new TextEncoder().encode(lines) });
  expect(open()).toMatchObject({ ok: false, problem: [tooLong] });
});

test("refuses a paste, an edit, and the pane's text", () => {
  expect(parsePastedText(lines)).toMatchObject({ nodes: [], error: tooLong });
  expect(planEdit(emptyDesign(), lines).plan).toMatchObject({ isEmpty: true, error: tooLong });
  expect(editText(emptyDesign(), lines).view.problems[0]?.text).toContain("50,000 lines");
});

test("doesn't take other long text for a sketch", () => {
  expect(parsePastedText("12,200,true\n".repeat(60_000))).toBeNull();
});

test("accepts an export with 20 values for each of the most connections", () => {
  const connection = `  API -> DB\n${"    - timeout 2s\n".repeat(20)}`;
  expect(checkTextSize(`design "A" {\n${connection.repeat(limits.edges)}}\n`)).toBeNull();
});

test("points to a line that's too long to store", () => {
  const text = `api\n${"a".repeat(limits.textFieldLength + 1)}`;
  expect([checkTextSize(text), checkTextSize(text, true)?.at.from]).toEqual([null, 4]);
});

test("refuses far too many components without parsing, at the first extra one", () => {
  const chain = (length: number): string => Array.from({ length }, (_, n) => `svc${n} -> svc${n + 1}\n`).join("");
  const longest = chain(limits.nodes - 1);
  const message = "There are too many new components.";
  expect(checkTextSize(chain(49_000))).toMatchObject({ message, at: { from: longest.length } });
  expect(checkTextSize(longest.repeat(9))).toBeNull();
});
