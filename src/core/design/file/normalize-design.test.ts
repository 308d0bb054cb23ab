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

describe("JSON syntax", () => {
  test.each([
    ["comments", `// shop\n${reference.replace('"nodes"', '// list\n/* all, "of" them */ "nodes"')}\n// end`],
    ["trailing commas", reference.replace(/\n\}$/, ",\n}").replaceAll("} }", "}, // last\n }")],
  ])("accepts %s", (_label, text) => {
    expect(read(text)).toEqual({ text: canonical.text, notes: [] });
  });

  test.each([
    ["a hash comment", reference.replace('"nodes"', '# list\n"nodes"'), 8, 3, /\/\/ before a comment/],
    ["single quotes", reference.replace('"client"', "'client'"), 9, 28, /double quotes/],
    ["an unquoted key", reference.replace('"version"', "version"), 3, 3, /double quotes/],
    ["a code fence", `\`\`\`json\n${reference}\n\`\`\``, 1, 1, /without a code fence/],
    ["text after the design", `${reference}\nEnjoy.`, 14, 1, /or other text/],
  ])("rejects %s at its position", (_label, text, line, column, expected) => {
    const problem = { code: "syntax", line, column, expected: expect.stringMatching(expected) };
    expect(readDesignFile(text, testKinds)).toMatchObject({ ok: false, problem: [problem] });
  });

  test("rejects a __proto__ key in a file with comments", () => {
    const text = reference.replace('"nodes"', '"__proto__": {}, /* */ "nodes"');
    expect(() => read(text)).toThrow('"__proto__" is not allowed');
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
