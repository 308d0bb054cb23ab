import { describe, expect, test } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { WarningList } from "#src/core/design/file/warning-list.ts";
import { limits } from "#src/core/design/limits.ts";
import { graphOf, importGraph } from "#tests/support/io/import-graph.ts";
import { range } from "#tests/support/sample-size.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import type { ImportedGraph } from "./import/imported-graph.ts";
import { openFiles } from "./open-file.ts";
import { openText } from "./text-syntax/open-text.ts";
import { parseTextSyntax } from "./text-syntax/parse-text-syntax.ts";
import { planText } from "./text-syntax/plan-text.ts";

const moreWarnings = "Only the first 50 warnings are shown.";

const namesOf = (prefix: string, count: number, separator = "\n"): string =>
  range(count)
    .map((index) => `"${prefix}${index}"`)
    .join(separator);

describe("an import", () => {
  const ids = (prefix: string) => range(101).map((index) => `${prefix}${index}`);
  const open = (path: string, text: string) =>
    openFiles([{ path, bytes: new TextEncoder().encode(text) }], { kinds: kindDirectory });
  const dependents = ids("a").map((id) => `  ${id}: {image: app, depends_on: [${ids("b")}]}`);

  test.each([
    ["a.mmd", `flowchart LR\n${ids("a").join(" & ")} --> ${ids("b").join(" & ")}`],
    ["b.mmd", `sequenceDiagram\n${"a->>b: get\n".repeat(10_001)}`],
    ["compose.yaml", ["services:", ...dependents, ...ids("b").map((id) => `  ${id}: {image: app}`)].join("\n")],
  ])("refuses %s, which is over the connection limit", (path, text) => {
    const opened = open(path, text);
    expect(opened.ok ? "opened" : JSON.stringify(opened.problem)).toContain("10,000");
  });

  test("keeps every external service that a Compose file calls", () => {
    const variables = ids("host").map((id) => `${id.toUpperCase()}_URL: "postgres://${id}.acme.io/app"`);
    const opened = open("compose.yaml", `services:\n  api: {build: ., environment: {${variables.join(", ")}}}`);
    expect(opened.ok && opened.value.design.edges.size).toBeGreaterThan(100);
  });

  const warningsOf = (graph: Partial<ImportedGraph>) =>
    importGraph({ ...graphOf({ api: {} }), ...graph }).preview.warnings.map(({ message }) => message);

  test("has no warning for input at the limits", () => {
    const notes = range(200).map((index) => ({ text: "n".repeat(index === 0 ? 10_000 : 1) }));
    expect(warningsOf({ ...graphOf({ api: { name: "a".repeat(200) }, db: {} }, "api > db"), notes })).toEqual([]);
  });

  test("lists what it left out first, even if there are too many other warnings", () => {
    const messages = warningsOf({
      ...graphOf({ api: { name: "a".repeat(201), description: "d".repeat(10_001) } }),
      notes: range(201).map(() => ({ text: "n" })),
      warnings: range(60).map((index) => ({ message: `Warning ${index}` })),
    });
    expect(messages).toEqual([
      "Names and labels were shortened to 200 characters.",
      "Notes and descriptions were shortened to 10,000 characters.",
      "Only the first 200 of 201 notes were imported.",
      ...range(50).map((index) => `Warning ${index}`),
      moreWarnings,
    ]);
  });
});

describe("the text syntax", () => {
  const warningsOf = (text: string, design = emptyDesign()) =>
    planText(parseTextSyntax(text), { design }).warnings.map((warning) => warning.text);

  test("refuses connections beyond the limit, and accepts the last one that fits", () => {
    const edges = range(limits.edges - 1).map((index) => ({
      id: `e${index}`,
      source: "a",
      target: "b",
      drawnOnly: true,
    }));
    const nodes = ["a", "b", "c", "d"].map((id) => ({ id, name: id, kind: "service", position: { x: 0, y: 0 } }));
    const design = {
      ...emptyDesign(),
      nodes: new Map(nodes.map((node) => [node.id, node])),
      edges: new Map(edges.map((edge) => [edge.id, edge])),
    };
    expect(warningsOf("a -> c; a -> c", design)).toEqual([]);
    expect(warningsOf("a -> c -> d", design)).toEqual(["There are too many connections. Expected at most 10,000."]);
  });

  test("counts distinct new components, and not mentions or existing components", () => {
    const design = sketchFrom(namesOf("old", 150));
    const text = `${namesOf("old", 150)}\n${namesOf("new", 200)}\n${namesOf("new", 200)}`;
    const plan = planText(parseTextSyntax(text), { design, isWholeDesign: true });
    expect([plan.error, plan.drawn.nodes.length]).toEqual([null, 200]);
    expect(planText(parseTextSyntax(`${text}\nextra`), { design })).toMatchObject({
      isEmpty: true,
      error: { code: "too-large", expected: "at most 200", at: { from: text.length + 1 } },
    });
  });

  test("opens a file that mentions a few components many times", () => {
    const design = sketchFrom(`${"api -> db\n".repeat(2600)}users 5/s -> api`);
    expect([...design.nodes.keys()]).toEqual(["api", "database", "users"]);
  });

  test.each([
    ["components", namesOf("part", 5002), 5001, "at most 5,000"],
    ["connections", `a -> b\n[${namesOf("from", 100, ", ")}] -> [${namesOf("to", 100, ", ")}]`, 2, "at most 10,000"],
  ])("refuses a file with too many %s, and names the limit and the line", (noun, text, line, expected) => {
    expect(openText("big.line.txt", text)).toMatchObject({
      ok: false,
      problem: [{ code: "too-large", message: expect.stringContaining(noun), line, expected }],
    });
  });

  test("warns about a shortened name, and about omitted warnings", () => {
    expect(warningsOf(`"${"a".repeat(201)}"`)).toEqual(["The name is shortened to 200 characters."]);
    expect(warningsOf("a -> a\n".repeat(60)).slice(50)).toEqual([moreWarnings]);
  });
});

test("a design file's warnings end with a notice if some are omitted", () => {
  const warnings = new WarningList();
  for (const index of range(60)) warnings.add([], `Warning ${index}`);
  expect(warnings.all.slice(49).map(({ message }) => message)).toEqual(["Warning 49", moreWarnings]);
});
