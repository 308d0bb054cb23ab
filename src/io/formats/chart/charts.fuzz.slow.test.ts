import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { readDesignValue } from "#src/core/design/file/read-design-file.ts";
import { detectFormat } from "#src/io/files/identify-file.ts";
import { bySize } from "#tests/support/sample-size.ts";
import { buildImport } from "../../import/build-import.ts";
import type { GraphReader, GraphResult } from "../../import/graph-reader.ts";
import { parseOrigin } from "../../import/provenance.ts";
import { readGraph as readD2 } from "../d2/read-graph.ts";
import { readGraph as readMermaid } from "../mermaid/read-graph.ts";
import { readGraph as readPlantUml } from "../plantuml/read-graph.ts";
import { readGraph as readStructurizr } from "../structurizr/read-graph.ts";

interface Language {
  readonly header: string;
  readonly footer?: string;
  readonly reader: GraphReader;
  /** Statements separated by "¦". The first one opens a group. */
  readonly statements: string;
}

const c4 =
  'System_Boundary(b, "B") {¦Person(a, "A")¦ContainerDb(__proto__, "C", "SQL")¦Rel(a, __proto__)¦Rel_Back(a, b)¦}';
const languages: readonly Language[] = [
  {
    header: "flowchart LR",
    reader: readMermaid,
    statements: "subgraph g¦a --> __proto__¦a[(Users)] -.- g¦b((web)) & a ==>|no| c-d¦Jenkins --> NSG --> a¦end",
  },
  {
    header: "architecture-beta",
    reader: readMermaid,
    statements:
      "group a(cloud)[A]¦service __proto__(server)[B] in a¦junction j¦a:R --> L:__proto__¦b:T -[x]- B:j¦group b in a",
  },
  { header: "C4Container", reader: readMermaid, statements: c4 },
  {
    header: "sequenceDiagram",
    reader: readMermaid,
    statements: "loop 9999¦a->>__proto__: x¦__proto__-->>a: y¦a-)b: z¦par¦and¦box x¦actor b¦end",
  },
  {
    header: "@startuml",
    reader: readPlantUml,
    statements: `${c4}¦[a] --> [b]¦interface a¦port p¦p - a¦database b {¦a -> b : x¦note as a¦!include main`,
  },
  {
    header: "direction: up",
    reader: readD2,
    statements: "g: {¦a -> __proto__.b¦_._ <- a¦a.shape: sql_table¦* -> *¦a: null¦layers: { x: { y } }¦...@main¦}",
  },
  {
    header: "workspace {",
    footer: "\n}",
    reader: readStructurizr,
    statements:
      'deploymentNode n {¦a = person "__proto__"¦s = softwareSystem S {\nc = container C\n}¦a -> s.c¦-> s¦deploymentEnvironment E {\ndeploymentNode n {\ninstanceOf c\n}\n}¦group g {¦}',
  },
  {
    header:
      "workspace { model { a = person A\ns = softwareSystem S { g = group G { c = container C\nd = container D } }\na -> c }\nviews { container s {",
    footer: "\n} } }",
    reader: readStructurizr,
    statements:
      'include *¦include ->g-> __proto__¦exclude a "c -> *"¦include "element.tag!=x && element.parent==s"¦title " "¦a -> c¦} systemContext s __proto__ {¦} dynamic * {¦} deployment {¦} component a "é/" {',
  },
];
const symbols = ['"', "|", "(", ")", "[", "]", "{", "}", ":", ",", ";", "-", "&", "\\", "\n"];

function read(reader: GraphReader, text: string, files: Readonly<Record<string, string>> = {}): GraphResult {
  const texts = new Map(Object.entries({ main: text, "main.d2": text, ...files }));
  return reader({
    files: [{ path: "main", text }],
    findFile: (path) => (texts.has(path) ? { path, text: texts.get(path) ?? "" } : undefined),
  });
}

describe.each(languages)("$header", ({ header, footer = "", reader, statements }) => {
  const lines = statements.split("¦").map((statement) => `${statement}\n`);

  test("gives a valid design with every node, or an error with a line, for any input", async () => {
    const segment = fc.oneof({ weight: 9, arbitrary: fc.constantFrom(...lines) }, fc.constantFrom(...symbols));
    await fc.assert(
      fc.property(fc.array(segment, { maxLength: 14 }), (segments) => {
        const text = `${header}\n${segments.join("")}${footer}`;
        const result = read(reader, text);
        if (!result.ok) return (result.problem.at?.line ?? 0) > 0;
        const built = buildImport({ graph: result.value, formats: [], files: [{ path: "main", text }] }, {});
        if (!built.ok) return false;
        const { design } = built.value;
        const keys = [...design.nodes.values()].map((node) => parseOrigin(node)?.key);
        expect(keys).toEqual(expect.arrayContaining(result.value.components.map(({ key }) => key)));
        return readDesignValue(JSON.parse(printDesignFile(design)), kindDirectory).ok;
      }),
      { seed: 20_261_222, numRuns: bySize({ small: 25, full: 150 }) },
    );
  });

  test.each([...symbols, " ", "a-", "a ", "a[", "a(", '",', "Rel(a,", "service a ", ...lines])(
    "reads 100,000 characters of %j without hanging",
    (unit) => {
      const text = `${header}\n${unit.repeat(100_000 / unit.length)}!${footer}`;
      detectFormat(text);
      const result = read(reader, text);
      expect(result.ok ? result.value.components.length : result.problem.at?.line).toBeGreaterThan(0);
    },
  );
});

test.each([
  [
    "Mermaid's fan-out",
    readMermaid,
    `graph LR\n${"a & ".repeat(5000)}a --> ${"b & ".repeat(5000)}b`,
    /more than .* connections/,
  ],
  ["D2's imports", readD2, "...@f0", /expand too much/],
  ["Structurizr's includes", readStructurizr, "workspace {\n!include f0\n}", /too long/],
])("rejects an expansion bomb in %s", (_name, reader, text, message) => {
  const files = Array.from({ length: 30 }, (_, index) => [
    [`f${index}.d2`, `...@f${index + 1}\n`.repeat(9)],
    [`f${index}`, `!include f${index + 1}\n`.repeat(9)],
  ]);
  const result = read(reader, text, Object.fromEntries(files.flat()));
  expect(result.ok ? "" : result.problem.message).toMatch(message);
});

test("limits the length of variables that double each other", () => {
  const names = Array.from({ length: 60 }, (_, index) => index);
  const text = `vars: { v0: xx\n${names.map((index) => `v${index + 1}: \${v${index}}\${v${index}}`).join("\n")} }\na: \${v60}`;
  const result = read(readD2, text);
  expect(result.ok && result.value.components[0]?.name).toHaveLength(200);
});
