import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { randomQuickAddInput } from "#tests/models/random-text-syntax.ts";
import {
  checkAdvancedDesigns,
  checkDamagedExports,
  checkTypedLines,
  checkTypedSketches,
  checkViews,
  checkWrittenDesigns,
} from "#tests/models/text-syntax-properties.ts";
import { bySize } from "#tests/support/sample-size.ts";
import { Cursor } from "./cursor.ts";
import { parseStatements } from "./parse-statements.ts";
import { planText } from "./plan-text.ts";

test("any text produces a valid design whose export round-trips", async () => {
  await checkTypedLines({ seed: 20_261_222, numRuns: bySize({ small: 150, full: 50_000 }) });
});

test("random designs round-trip through the text syntax", async () => {
  await checkWrittenDesigns({ seed: 20_261_222, numRuns: bySize({ small: 40, full: 20_000 }) });
});

test("random designs with advanced settings round-trip through the text syntax", async () => {
  await checkAdvancedDesigns({ seed: 20_261_231, numRuns: bySize({ small: 40, full: 5000 }) });
});

test("views keep their names and members in both writers' text", async () => {
  await checkViews({ seed: 20_270_102, numRuns: bySize({ small: 10, full: 500 }) });
});

test("a damaged export opens, or gives an error with its line", async () => {
  await checkDamagedExports({ seed: 20_261_231, numRuns: bySize({ small: 50, full: 10_000 }) });
});

test("export and import give the same design for a typed sketch", async () => {
  await checkTypedSketches({ seed: 20_261_226, numRuns: bySize({ small: 40, full: 20_000 }) });
});

describe("parsing takes linear time", () => {
  const units = [
    "{",
    "}",
    "a{",
    "a->",
    "->",
    "a,",
    '"',
    '" ',
    "“",
    "(",
    "( ",
    ")",
    "a (",
    "#",
    "# ",
    ": ",
    "a: ",
    "x4 ",
    "4 vCPU ",
    "a (b: 1) ",
    "1 ",
    "\n",
    "a\n",
    "-",
    "–",
    "=",
    "~",
    "-.",
    ".",
    "a b ",
    "journey ",
    "journey a 1/s {",
    "view a ",
    "view a {",
    "view a { b }\n",
    'view "a" { " #\n',
    "(a,",
    "[",
    "[a] ",
    "a calls ",
    "a: x3, ",
    "a: \\",
  ];
  const length = 100_000;
  const plannedLength = bySize({ small: 10_000, full: length });

  test.each(units)("for %j repeated", (unit) => {
    const cursor = new Cursor(unit.repeat(length / unit.length));
    parseStatements(cursor.text, undefined, undefined, cursor);
    // Parsing is linear: it reads each character at most once per character of an operator, plus a few more times.
    expect(cursor.charsExamined).toBeLessThan(40 * length);
    const parsed = parseStatements(unit.repeat(plannedLength / unit.length));
    expect(() => planText(parsed, { design: emptyDesign() })).not.toThrow();
  });

  test("for random lines", async () => {
    const text = (await fc.sample(randomQuickAddInput, { seed: 1, numRuns: 6000 })).join("\n");
    const cursor = new Cursor(text);
    parseStatements(text, undefined, undefined, cursor);
    expect(text.length).toBeGreaterThan(100_000);
    expect(cursor.charsExamined).toBeLessThan(40 * text.length);
  });
});
