import { describe, expect, test } from "vitest";
import { testKinds } from "#tests/support/design/sample-designs.ts";
import type { Problem } from "../document.ts";
import { limits } from "../limits.ts";
import { readDesignFile, readDesignValue } from "./read-design-file.ts";

function problemsOf(text: string): readonly Problem[] {
  const read = readDesignFile(text, testKinds);
  return read.ok ? [] : read.problem;
}

/** Formats each error as one line: position, path, code, message, and expected value. */
function formatErrors(text: string): string[] {
  return problemsOf(text).map(
    ({ line, column, path, code, message, expected }) => `${line}:${column} ${path} ${code} | ${message} | ${expected}`,
  );
}

/** Builds a file with the format and version on line 1, and the given members from line 2. */
function file(...members: readonly string[]): string {
  return ['{ "format": "plimsoll", "version": 1', ...members.map((member) => `, ${member}`), "}"].join("\n");
}

const twoNodes = '"nodes": [{ "id": "web", "kind": "client" }, { "id": "api", "kind": "service" }]';
const withJourney = (fields: string) => file(twoNodes, `"journeys": [{ "id": "j", "source": "web", ${fields} }]`);
const withEdge = (fields: string) => file(twoNodes, `"edges": [{ "id": "e", ${fields} }]`);
const withEdgeSetting = (setting: string) => withEdge(`"source": "web", "target": "api", "settings": { ${setting} }`);

describe("reports each error's position, cause, and expected value", () => {
  test.each<readonly [what: string, text: string, ...problems: string[]]>([
    ["empty input", "", "1:1 $ syntax | The input is empty. | a design"],
    ["an array", "[]", `1:1 $ shape | The document is an array. | an object with "format": "plimsoll"`],
    ["a missing format", '{ "version": 1 }', `1:1 $.format shape | "format" is missing. | the string "plimsoll"`],
    [
      "another format",
      '{ "format": "excalidraw", "version": 1 }',
      `1:13 $.format shape | "format" is the string "excalidraw". | the string "plimsoll"`,
    ],
    [
      "a missing version",
      '{ "format": "plimsoll" }',
      `1:1 $.version shape | "version" is missing. | an integer from 1 to 2`,
    ],
    [
      "a newer version",
      '{ "format": "plimsoll",\n  "version": 7, "shape": "unknown" }',
      "2:14 $.version unsupported-version | File version 7 requires a newer release of Plimsoll. | version 2 or earlier",
    ],
    [
      "a non-numeric version",
      '{ "format": "plimsoll", "version": "one" }',
      `1:36 $.version shape | "version" is the string "one". | an integer from 1 to 2`,
    ],
    [
      "a missing comma",
      '{ "format": "plimsoll"\n "version": 1 }',
      `2:2 $.version syntax | A comma is missing. | a comma between entries`,
    ],
    [
      "NaN as a number",
      file('"requirements": { "peakFactor": NaN }'),
      `2:35 $.requirements.peakFactor syntax | Unexpected "NaN". | a value, with strings and keys in double quotes`,
    ],
    [
      "a leading zero",
      file('"requirements": { "peakFactor": 03 }'),
      `2:36 $.requirements.peakFactor syntax | A comma is missing. | a comma between entries`,
    ],
    ...[
      ["100,000", "a thousands separator", "100000"],
      ["-1,234,567.5", "a thousands separator", "-1234567.5"],
      ["1.000.000", "a thousands separator", "1000000"],
      ["100 000", "a thousands separator", "100000"],
      ["1'500", "a thousands separator", "1500"],
      ["1,234", "a thousands separator", "1234, or 1.234 if it's a decimal comma"],
      ["0,5", "a decimal comma", "0.5"],
    ].map(([number, cause, expected]): readonly [string, string, string] => [
      `the number ${number}`,
      file(`"requirements": { "peakFactor": ${number} }`),
      `2:35 $.requirements.peakFactor syntax | The number ${number} has ${cause}, which JSON doesn't allow. | ${expected}`,
    ]),
    ["trailing text", `${file()}\n{}`, `3:1 $ syntax | Unexpected "{". | end of input`],
    [
      "an unterminated string",
      '{ "format": "plims\n"version": 1 }',
      `1:13 $.format syntax | Unexpected "\\"plims". | a closing double quote on the same line`,
    ],
    [
      "a duplicate key",
      file('"name": "A"', '"name": "B"'),
      `3:3 $.name shape | Duplicate key "name". | unique keys within an object`,
    ],
    ["an unknown key", file('"node": []'), `2:3 $.node unknown-key | Unknown key "node". | "nodes"`],
    [
      "a key from another tool",
      file('"appState": {}'),
      `2:3 $.appState unknown-key | Unknown key "appState". It may be from a newer release of Plimsoll. Reload or upgrade. | one of "$schema", "format", "version", "name", "about", "text", "requirements", "prices", "cardStyle", "journeys", "nodes", "edges", "annotations", "scenarios", "decisions", "entities", "endpoints", "views", "images", "proposals"`,
    ],
    ["an object instead of an array", file('"nodes": {}'), `2:12 $.nodes shape | "nodes" is an object. | an array`],
    [
      "a number instead of a record",
      file('"nodes": [7]'),
      `2:13 $.nodes[0] shape | Entry 1 of "nodes" is the number 7. | an object`,
    ],
    [
      "a name that's too long",
      file(`"name": "${"x".repeat(201)}"`),
      `2:11 $.name too-large | "name" has 201 characters. | at most 200 characters`,
    ],
    [
      "a number that overflows",
      file('"requirements": { "monthlyBudget": 1e999 }'),
      `2:38 $.requirements.monthlyBudget bad-value | "monthlyBudget" is the number Infinity. | a number of at least 0`,
    ],
    [
      "an availability above 1",
      file('"requirements": { "availabilityTarget": 99.9 }'),
      `2:43 $.requirements.availabilityTarget bad-value | "availabilityTarget" is the number 99.9. | a number from 0 to 1`,
    ],
    [
      "a node without an ID or kind",
      file('"nodes": [\n  {} ]'),
      `3:3 $.nodes[0].id shape | "id" is missing. | 1 to 64 characters (letters, digits, periods, colons, hyphens, or underscores)`,
      `3:3 $.nodes[0].kind shape | "kind" is missing. | a component type name`,
    ],
    [
      "an ID with a space",
      file('"nodes": [{ "id": "my api", "kind": "service" }]'),
      `2:21 $.nodes[0].id bad-id | "id" is the string "my api". | 1 to 64 characters (letters, digits, periods, colons, hyphens, or underscores)`,
    ],
    [
      "__proto__ as an ID",
      file('"nodes": [{ "id": "__proto__", "kind": "service" }]'),
      `2:21 $.nodes[0].id bad-id | "id" is the string "__proto__". | 1 to 64 characters (letters, digits, periods, colons, hyphens, or underscores)`,
    ],
    [
      "a duplicate ID",
      file('"nodes": [{ "id": "a", "kind": "cache" },\n { "id": "a", "kind": "cache" }]'),
      `3:10 $.nodes[1].id duplicate-id | The ID "a" is already used at $.nodes[0]. | a unique node, edge, or annotation ID`,
    ],
    [
      "an edge with a node's ID",
      withEdge('"source": "web", "target": "api"').replace('"e"', '"api"'),
      `3:21 $.edges[0].id duplicate-id | The ID "api" is already used at $.nodes[1]. | a unique node, edge, or annotation ID`,
    ],
    [
      "a misspelled kind",
      file('"nodes": [{ "id": "a", "kind": "cahce" }]'),
      `2:34 $.nodes[0].kind unknown-kind | Unknown component type "cahce". | a type from the catalog, such as "cache"`,
    ],
    [
      "a kind with no close match",
      file('"nodes": [{ "id": "a", "kind": "constructor" }]'),
      `2:34 $.nodes[0].kind unknown-kind | Unknown component type "constructor". It may be from a newer release of Plimsoll. Reload or upgrade. | a type from the catalog`,
    ],
    [
      "a setting out of range",
      file('"nodes": [{ "id": "a", "kind": "cache",\n "settings": { "hitRatio": 1.5 } }]'),
      `3:28 $.nodes[0].settings.hitRatio bad-value | "hitRatio" is out of range. | a number from 0 to 1`,
    ],
    [
      "a setting of another kind",
      file('"nodes": [{ "id": "a", "kind": "client", "settings": { "hitRatio": 1 } }]'),
      `2:70 $.nodes[0].settings.hitRatio bad-value | "hitRatio" is not a setting of "client". | another key`,
    ],
    [
      "a position without y",
      file('"nodes": [{ "id": "a", "kind": "cache", "position": { "x": 1 } }]'),
      `2:55 $.nodes[0].position.y shape | "y" is missing. | a number from −10000000 to 10000000`,
    ],
    [
      "a missing parent",
      file('"nodes": [{ "id": "a", "kind": "cache", "parent": "zone" }]'),
      `2:53 $.nodes[0].parent missing-reference | Unknown node "zone". | an existing node ID`,
    ],
    [
      "a parent that isn't a group",
      file('"nodes": [{ "id": "a", "kind": "cache" }, { "id": "b", "kind": "cache", "parent": "a" }]'),
      `2:85 $.nodes[1].parent not-allowed | "a" has type "cache", which can't contain other components. | a group ID`,
    ],
    [
      "a zone inside itself",
      file('"nodes": [{ "id": "a", "kind": "zone", "parent": "b" }, { "id": "b", "kind": "zone", "parent": "a" }]'),
      `2:52 $.nodes[0].parent not-allowed | "a" is nested inside itself. | groups that don't contain each other`,
    ],
    [
      "an edge to a missing node",
      withEdge('"source": "web", "target": "apii"'),
      `3:53 $.edges[0].target missing-reference | Unknown node "apii". | an existing node ID, such as "api"`,
    ],
    [
      "an edge without a target",
      withEdge('"source": "web"'),
      `3:13 $.edges[0].target shape | "target" is missing. | 1 to 64 characters (letters, digits, periods, colons, hyphens, or underscores)`,
    ],
    [
      "a journey from a missing node",
      file('"journeys": [{ "id": "j", "source": "browser" }]'),
      `2:39 $.journeys[0].source missing-reference | Unknown node "browser". | an existing node ID`,
    ],
    [
      "a negative rate",
      withJourney('"ratePerSecond": -1'),
      `3:63 $.journeys[0].ratePerSecond bad-value | "ratePerSecond" is the number -1. | a number of at least 0`,
    ],
    [
      "a non-numeric rate",
      withJourney('"ratePerSecond": "often"'),
      `3:63 $.journeys[0].ratePerSecond bad-value | "ratePerSecond" is the string "often". | a number of at least 0`,
    ],
    [
      "an unknown operation",
      withJourney('"operation": "delete"'),
      `3:59 $.journeys[0].operation bad-value | "operation" is the string "delete". | one of "read", "write"`,
    ],
    [
      "a percentile of 100",
      withJourney('"latencyTargets": [{ "percentile": 100, "ms": 5 }]'),
      `3:81 $.journeys[0].latencyTargets[0].percentile bad-value | "percentile" is the number 100. | a number greater than 0 and less than 100`,
    ],
    [
      "an unknown edge setting",
      withEdgeSetting('"timeout": 5'),
      `3:74 $.edges[0].settings.timeout unknown-key | Unknown key "timeout". | "timeoutMs"`,
    ],
    [
      "an unknown mode",
      withEdgeSetting('"mode": "sync"'),
      `3:82 $.edges[0].settings.mode bad-value | "mode" is the string "sync". | one of "synchronous", "asynchronous", "replication"`,
    ],
    [
      "a negative call count",
      withEdgeSetting('"calls": -1'),
      `3:83 $.edges[0].settings.calls bad-value | "calls" is the number -1. | a number of at least 0`,
    ],
    [
      "calls for an unknown journey",
      withEdgeSetting('"calls": { "redirect": 1 }'),
      `3:97 $.edges[0].settings.calls.redirect missing-reference | Unknown journey "redirect". | an existing journey ID`,
    ],
    [
      "an invalid per-journey call count",
      withEdgeSetting('"calls": { "j e": "often" }'),
      `3:85 $.edges[0].settings.calls["j e"] bad-id | The key "j e" is invalid. | 1 to 64 characters (letters, digits, periods, colons, hyphens, or underscores)`,
    ],
    [
      "a missing cache",
      withEdgeSetting('"condition": "miss", "of": "cache"'),
      `3:101 $.edges[0].settings.of missing-reference | Unknown node "cache". | an existing node ID`,
    ],
    [
      "a fractional quorum",
      withEdgeSetting('"quorum": 0.5'),
      `3:84 $.edges[0].settings.quorum bad-value | "quorum" is the number 0.5. | an integer of at least 1`,
    ],
    [
      "a misspelled circuit breaker key",
      withEdgeSetting('"circuitBreaker": { "openMS": 5 }'),
      `3:94 $.edges[0].settings.circuitBreaker.openMS unknown-key | Unknown key "openMS". | "openMs"`,
    ],
    [
      "a scenario with missing targets",
      file('"scenarios": [{ "id": "s", "effects": [{ "type": "down", "target": "x" }, { "type": "slow" }] }]'),
      `2:70 $.scenarios[0].effects[0].target missing-reference | Unknown node or edge "x". | an existing node or edge ID`,
      `2:77 $.scenarios[0].effects[1].target shape | "target" is missing. | a node or edge ID`,
    ],
    [
      "a traffic effect with a target",
      file(twoNodes, '"scenarios": [{ "id": "s", "effects": [{ "type": "traffic", "target": "api" }] }]'),
      `3:63 $.scenarios[0].effects[0].target not-allowed | A "traffic" effect can't have a target. | no target, because a "traffic" effect applies to journeys, and any other to a target`,
    ],
    [
      "a swap with effects and a missing target",
      file(
        '"scenarios": [{ "id": "s", "question": { "type": "swap", "target": "x", "to": "y" }, "effects": [{ "type": "traffic" }] }]',
      ),
      `2:30 $.scenarios[0].question not-allowed | A scenario can't have both "question" and "effects". | a separate scenario for each`,
      `2:70 $.scenarios[0].question.target missing-reference | Unknown node "x". | an existing node ID`,
    ],
    [
      "an error rate above 1",
      file(twoNodes, '"scenarios": [{ "id": "s", "effects": [{ "type": "errors", "target": "api", "amount": 2 }] }]'),
      `3:89 $.scenarios[0].effects[0].amount bad-value | "amount" is 2. | a number from 0 to 1`,
    ],
    [
      "a prototype pollution key",
      file('"nodes": [{ "id": "a", "kind": "cache", "settings": { "__proto__": { "polluted": 1 } } }]'),
      `2:57 $.nodes[0].settings.__proto__ unknown-key | The key "__proto__" is not allowed. | a different key`,
    ],
    [
      "a terminal escape sequence",
      file('"nodes": [{ "id": "\\u001b[31m\\u009b", "kind": "cache" }]'),
      `2:21 $.nodes[0].id bad-id | "id" is the string "\\u001b[31m\\u009b". | 1 to 64 characters (letters, digits, periods, colons, hyphens, or underscores)`,
    ],
  ])("%s", (_label, text, ...problems) => {
    expect(problems).not.toEqual([]);
    expect(formatErrors(text)).toEqual(problems);
  });
});

describe("rejects malicious input quickly and without side effects", () => {
  test("rejects deep nesting before recursing", () => {
    expect(formatErrors("[".repeat(1_000_000))).toEqual([
      "1:65 $ too-large | The JSON is nested more than 64 levels deep. | at most 64 levels",
    ]);
  });

  test("doesn't parse input above the size limit", () => {
    const text = file(`"name": "${"x".repeat(limits.textLength)}"`);
    expect(formatErrors(text)).toEqual([expect.stringMatching(/^undefined:undefined \$ too-large/)]);
  });

  test("rejects input with too many values", () => {
    expect(formatErrors(`[${"1,".repeat(2_100_000)}1]`)).toEqual([expect.stringContaining("too-large")]);
  });

  test("rejects circular references and exponentially shared values", () => {
    const circular: Record<string, unknown> = { format: "plimsoll", version: 1 };
    circular["nodes"] = [circular];
    expect(readDesignValue(circular, testKinds)).toMatchObject({ ok: false, problem: [{ code: "too-large" }] });
    let bomb: unknown[] = ["x"];
    for (let level = 0; level < 12; level += 1) bomb = Array.from({ length: 9 }, () => bomb);
    expect(readDesignValue(bomb, testKinds)).toMatchObject({ ok: false, problem: [{ code: "too-large" }] });
  });

  test("accepts Object.prototype member names as IDs without polluting the prototype", () => {
    const ids = ["constructor", "toString", "hasOwnProperty", "valueOf"];
    const nodes = ids.map((id) => `{ "id": "${id}", "kind": "service" }`).join(",");
    const calls = ids.map((id) => `"${id}": 2`).join(",");
    const journeys = ids.map((id) => `{ "id": "${id}", "source": "${id}" }`).join(",");
    const edges = `{ "id": "e", "source": "constructor", "target": "toString", "settings": { "calls": { ${calls} } } }`;
    const text = file(`"nodes": [${nodes}]`, `"journeys": [${journeys}]`, `"edges": [${edges}]`);
    const read = readDesignFile(text, testKinds);
    expect(formatErrors(text)).toEqual([]);
    if (!read.ok) return;
    expect([...read.value.nodes.keys()]).toEqual(ids);
    expect(read.value.edges.get("e")?.settings).toEqual({ calls: Object.fromEntries(ids.map((id) => [id, 2])) });
    expect(Object.hasOwn(Object.prototype, "polluted")).toBe(false);
  });

  test("reports one error if the node count exceeds the limit", () => {
    const nodes = Array.from({ length: limits.nodes + 1 }, (_, index) => `{ "id": "n${index}", "kind": "cache" }`);
    expect(formatErrors(file(`"nodes": [${nodes.join(",")}]`))).toEqual([
      '2:12 $.nodes too-large | "nodes" has 5001 entries. | at most 5000 entries',
    ]);
  });

  test("rejects non-JSON values in already parsed input", () => {
    const settings = { hitRatio: Number.NaN };
    const value = { format: "plimsoll", version: 1, nodes: [{ id: "a", kind: "cache", settings }] };
    expect(readDesignValue(value, testKinds)).toMatchObject({
      ok: false,
      problem: [{ path: "$.nodes[0].settings.hitRatio", message: '"hitRatio" is the number NaN.' }],
    });
    for (const name of [new Date(0), new Map(), () => 1, undefined, Symbol("x"), 1n]) {
      expect(readDesignValue({ format: "plimsoll", version: 1, name }, testKinds).ok).toBe(false);
    }
  });
});

describe("error reporting", () => {
  test("reports every error once, in file order", () => {
    const text = file(
      '"nodes": [{ "id": "a", "kind": "cahce", "settings": 5 },',
      '"bad", { "id": "a b", "kind": "cache", "colour": "red" }]',
      '"edges": [{ "id": "e", "source": "a", "target": "z", "settings": { "retries": -1, "weight": "much" } }]',
    ).replace("},\n,", "},\n");
    expect(problemsOf(text).map(({ line, path }) => `${line} ${path}`)).toEqual([
      "2 $.nodes[0].kind",
      "2 $.nodes[0].settings",
      "3 $.nodes[1]",
      "3 $.nodes[2].id",
      "3 $.nodes[2].colour",
      "4 $.edges[0].target",
      "4 $.edges[0].settings.retries",
      "4 $.edges[0].settings.weight",
    ]);
  });

  test("caps the number of errors", () => {
    const nodes = Array.from({ length: 400 }, () => '{ "id": "!", "kind": "?" }');
    expect(problemsOf(file(`"nodes": [${nodes.join(",")}]`))).toHaveLength(limits.problems);
  });

  test("counts lines and columns from 1 with CRLF line endings, and ignores a byte order mark", () => {
    const text = '{ "format": "plimsoll",\r\n  "version": 1,\r\n  "name": 5 }';
    expect(problemsOf(text)).toMatchObject([{ line: 3, column: 11, path: "$.name" }]);
    expect(problemsOf(`\ufeff${text}`)).toEqual(problemsOf(text));
    expect(readDesignFile(`\ufeff${file()}`, testKinds).ok).toBe(true);
  });
});

describe("omitted fields get defaults", () => {
  test("reads a minimal file as an empty design", () => {
    const read = readDesignFile(file(), testKinds);
    expect(read).toMatchObject({ ok: true, value: { name: "Untitled design", requirements: {} } });
  });
});
