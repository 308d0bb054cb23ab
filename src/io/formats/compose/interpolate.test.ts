// biome-ignore-all lint/suspicious/noTemplateCurlyInString: Compose variables have the same syntax.
import { expect, test } from "vitest";
import { ReadBudget } from "../workloads/read-budget.ts";
import { interpolate, parseEnvFile } from "./interpolate.ts";

const values = new Map(Object.entries({ SET: "a", EMPTY: "" }));

test.each([
  ["$SET-${SET}", "a-a"],
  ["$$SET $${SET} 5$", "$SET ${SET} 5$"],
  ["${EMPTY:-b}|${EMPTY-b}|${UNSET-b}", "b||b"],
  ["${SET:+b}|${EMPTY:+b}|${EMPTY+b}|${UNSET+b}", "b||b|"],
  ["${UNSET:-${OTHER:-${SET}}:80}/x", "a:80/x"],
  ["${SET:-${OTHER}}}", "a}"],
  ["${SET:?Set it}", "a"],
])("interpolates %s", (text, expected) => {
  expect(interpolate(text, (name) => values.get(name))).toEqual({ text: expected, isUnset: false });
});

test("reports a required variable as unset instead of failing", () => {
  expect(interpolate("x${UNSET:?Set it}", () => undefined)).toEqual({ text: "x", isUnset: true });
});

test("reads quotes, comments, and references in a .env file", () => {
  const text = '# A=1\nexport HOST=db # note\nKEY="a\nB=2"\nURL="http://${HOST}#x"\nRAW=\'${HOST}\'';
  const variables = [...parseEnvFile({ path: ".env", text }, [], new ReadBudget()).values()];
  expect(variables.map(({ name, text, at }) => [name, text, at.line])).toEqual([
    ["HOST", "db", 2],
    ["KEY", "a\nB=2", 3],
    ["URL", "http://db#x", 5],
    ["RAW", "${HOST}", 6],
  ]);
});
