import { describe, expect, test } from "vitest";
import { testKinds } from "#tests/support/design/sample-designs.ts";
import type { ParseWarning } from "../document.ts";
import { printDesignFile } from "./print-design-file.ts";
import { readDesignFile } from "./read-design-file.ts";

const reference = `{
  "format": "plimsoll",
  "version": 1,
  "name": "It’s a “shop”",
  "journeys": [
    { "id": "j1", "source": "web", "ratePerSecond": 50, "latencyTargets": [{ "percentile": 99, "ms": 5 }] }
  ],
  "nodes": [
    { "id": "web", "kind": "client" },
    { "id": "api", "kind": "service", "settings": { "instances": 3 } }
  ],
  "edges": [{ "id": "e1", "source": "web", "target": "api", "settings": { "retries": 2 } }]
}`;

function read(text: string) {
  const result = readDesignFile(text, testKinds);
  if (!result.ok) throw new Error(result.problem.map(({ message, line }) => `${line}: ${message}`).join("\n"));
  const notes = (result.notes ?? []).map((note) => `${tokenAt(text, note)} ${note.path} ${note.message}`);
  return { text: printDesignFile(result.value), notes };
}

/** Returns the token at a line and column, or an empty string if the warning has no location. */
function tokenAt(text: string, { line, column }: Pick<ParseWarning, "line" | "column">): string {
  const from = text.split("\n")[(line ?? 0) - 1]?.slice((column ?? 0) - 1) ?? "";
  return /^(?:["'][^"']*["']|[\d.]+|.)/.exec(from)?.[0] ?? "";
}

const canonical = read(reference);

test("a canonical file causes no warnings", () => {
  expect(canonical.notes).toEqual([]);
});

describe("accepts nonstandard JSON if it's unambiguous", () => {
  const expectedWarning = (deviations: string) => ` $ Accepted nonstandard JSON: ${deviations}.`;
  const replaced = (from: string | RegExp, to: string) => reference.replaceAll(from, to);

  test.each<readonly [what: string, text: string, liberties: string]>([
    ["comments", replaced('"nodes"', '// parts\n/* all, "of" them */ "nodes"'), "comments"],
    ["hash comments", replaced('"nodes"', '# parts\n"nodes"'), "comments"],
    [
      "trailing commas",
      replaced(/(?<=\])\n\}/g, ",\n}").replaceAll("} }", "}, // last\n }"),
      "trailing commas and comments",
    ],
    ["typographic quotes", replaced(/"(?=[a-zI])|(?<=[a-zA-Z0-9”])"/g, "“"), "typographic quotes"],
    ["single quotes", replaced('"', "'"), "single quotes"],
    ["unquoted keys", replaced(/"([a-zA-Z]+)":/g, "$1:"), "unquoted keys"],
    ["nonbreaking spaces", replaced("  ", "\u00a0 "), "nonbreaking or invisible spaces"],
    ["full-width punctuation", replaced('":', '"：'), "full-width punctuation"],
    ["invalid number formats", replaced("50", "+50.").replace("99", "9_9"), "invalid number formats"],
    ["a code fence", `Here is your design:\n\n\`\`\`json\n${reference}\n\`\`\`\nHave {fun}!`, "a code fence"],
    ["an unclosed code fence", `\`\`\`\n${reference}`, "a code fence"],
    ["a single-line code fence", `\`\`\`json ${reference.replaceAll("\n", " ")}\`\`\``, "a code fence"],
    [
      "one design among several code fences",
      `Run:\n\`\`\`sh\nnpm start\n\`\`\`\nand\n~~~json\n{ "other": 1 }\n~~~\n\`\`\`json\n${reference}\n\`\`\``,
      "a code fence",
    ],
    ["surrounding text", `Here you are: ${reference}\nEnjoy.`, "surrounding text"],
    ["a script", `const design = ${reference};\n`, "surrounding text"],
  ])("%s", (_label, text, deviations) => {
    expect(text).not.toBe(reference);
    expect(read(text)).toEqual({ text: canonical.text, notes: [expectedWarning(deviations)] });
  });

  test("reports an error's position in the original text", () => {
    const text = `Here:\n\`\`\`json\n${replaced('"', "'").replace("'client'", "'clown'")}\n\`\`\``;
    const result = readDesignFile(text, testKinds);
    expect(result).toMatchObject({ ok: false, problem: [{ line: 11, path: "$.nodes[0].kind" }] });
    expect(result.ok ? [] : result.problem.map((problem) => tokenAt(text, problem))).toEqual(["'clown'"]);
  });

  test.each([
    ["two designs", `\`\`\`\n${reference}\n\`\`\`\n\`\`\`\n${reference}\n\`\`\``],
    ["two designs without fences", `${reference}\n${reference}`],
    ["a string with two closing quotes", reference.replace('"client"', "“a”, b”")],
    ["a number that might be octal", reference.replace("50", "050")],
    ["a design that's truncated at the start", reference.slice(20)],
  ])("rejects %s", (_label, text) => {
    expect(readDesignFile(text, testKinds)).toMatchObject({ ok: false, problem: [{ code: "syntax" }] });
  });
});

describe("normalizes unambiguous alternative spellings", () => {
  test.each<readonly [from: string, to: string, ...notes: string[]]>([
    ['"id": "e1", ', ""],
    ['"id": "j1", ', ""],
    ['"client"', '"Client"', '"Client" $.nodes[0].kind Interpreted component type "Client" as "client".'],
    ['"kind": "client"', '"type": "client"', '"type" $.nodes[0].type Interpreted "type" as "kind".'],
    [
      '"source": "web", "target"',
      '"from": "web", "to"',
      '"from" $.edges[0].from Interpreted "from" as "source".',
      '"to" $.edges[0].to Interpreted "to" as "target".',
    ],
    [
      '"percentile": 99',
      '"percentile": 0.99',
      "0.99 $.journeys[0].latencyTargets[0].percentile Interpreted percentile 0.99 as 99.",
    ],
    [
      '"percentile": 99',
      '"percentile": "p99"',
      '"p99" $.journeys[0].latencyTargets[0].percentile Interpreted "p99" as 99.',
    ],
    ["50", '"50"', '"50" $.journeys[0].ratePerSecond Converted a quoted number to a number.'],
    ["50", '"3k/min"', '"3k/min" $.journeys[0].ratePerSecond Interpreted "3k/min" as 50.'],
    ['"instances": 3', '"instances": "3"', '"3" $.nodes[1].settings.instances Converted a quoted number to a number.'],
    ['"ms": 5', '"ms": "5 ms"', '"5 ms" $.journeys[0].latencyTargets[0].ms Interpreted "5 ms" as 5.'],
    ['"version": 1', '"version": "1.0"'],
    ['"format": "plimsoll"', '"format": " Plimsoll"'],
    ['"version": 1', '"version": 1, "requirements": { "peakFactor": null }'],
    ['"kind": "client"', '"kind": "client", "name": "  ", "position": null'],
  ])("accepts %s written as %s", (from, to, ...notes) => {
    expect(reference).toContain(from);
    expect(read(reference.replace(from, to))).toEqual({ text: canonical.text, notes });
  });

  test("accepts a connection written as a pair of IDs", () => {
    const { notes, text } = read(reference.replace(/"edges": .*\]/, '"edges": [["web", "api"]]'));
    expect(text).toContain('"source": "web"');
    expect(notes).toEqual(["[ $.edges[0] Interpreted a pair of IDs as a connection from the first to the second."]);
  });

  test("reports a repeated warning once", () => {
    const nodes = Array.from({ length: 300 }, (_, index) => `{ "id": "n${index}", "type": "cache" }`).join(",");
    const { notes } = read(`{ "format": "plimsoll", "version": 1, "nodes": [${nodes}] }`);
    expect(notes).toEqual(['"type" $.nodes[0].type Interpreted "type" as "kind" (299 more occurrences).']);
  });

  test("assigns the next free ID if the index-based ID is taken", () => {
    const edges =
      '"edges": [{ "source": "web", "target": "api" }, { "id": "e1", "source": "api", "target": "web" }, ["api", "e4"]]';
    const text = reference
      .replace(/"edges": .*\]/, edges)
      .replace('"nodes": [', '"nodes": [{ "id": "e4", "kind": "cache" },');
    expect(read(text).text.match(/"id": "e\d"/g)).toEqual(['"id": "e4"', '"id": "e2"', '"id": "e1"', '"id": "e3"']);
  });

  test.each([
    ["an ambiguous component type", '"kind": "client"', '"kind": "store"'],
    ["an ambiguous number", "50", '"1,234"'],
    ["an alias key together with the canonical key", '"kind": "client"', '"kind": "client", "type": "cache"'],
  ])("rejects %s", (_label, from, to) => {
    expect(readDesignFile(reference.replace(from, to), testKinds)).toMatchObject({
      ok: false,
      problem: [{ path: expect.stringMatching(/kind|type|ratePerSecond/) }],
    });
  });
});

test("preserves the $schema URL and non-ASCII IDs", () => {
  const text = reference
    .replace("{", '{ "$schema": "https://example.org/plimsoll.json",')
    .replaceAll('"api"', '"menü-データ"');
  const { notes, text: printed } = read(text);
  expect(notes).toEqual([]);
  expect(printed).toContain('"$schema": "https://example.org/plimsoll.json"');
  expect(read(printed)).toEqual({ notes: [], text: printed });
  expect(printed.match(/"menü-データ"/g)).toHaveLength(2);
});

test("treats Object.prototype keys as unknown keys", () => {
  for (const text of ['{"nodes":[{"valueOf":{"":""}}]}', '{"valueOf":[{"":""}]}']) {
    expect(readDesignFile(text, testKinds).ok).toBe(false);
  }
});
