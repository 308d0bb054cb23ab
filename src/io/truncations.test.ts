import { describe, expect, test } from "vitest";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { WarningList } from "#src/core/design/file/warning-list.ts";
import { limits } from "#src/core/design/limits.ts";
import { graphOf, importGraph } from "#tests/support/io/import-graph.ts";
import { range } from "#tests/support/sample-size.ts";
import type { ImportedGraph } from "./import/imported-graph.ts";
import { parseTextSyntax } from "./text-syntax/parse-text-syntax.ts";
import { planText } from "./text-syntax/plan-text.ts";

const moreWarnings = "Only the first 50 warnings are shown.";

describe("an import", () => {
  const warningsOf = (graph: Partial<ImportedGraph>) =>
    importGraph({ ...graphOf({ api: {} }), ...graph }).preview.warnings.map(({ message }) => message);

  test("has no warning for input at the limits", () => {
    const notes = range(200).map((index) => ({ text: "n".repeat(index === 0 ? 10_000 : 1) }));
    expect(warningsOf({ ...graphOf({ api: { name: "a".repeat(200) } }), notes })).toEqual([]);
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

  test("warns about connections beyond the limit, and not about the last one that fits", () => {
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
    expect(warningsOf("a -> c", design)).toEqual([]);
    expect(warningsOf("a -> c -> d", design)).toEqual([expect.stringContaining("The limit is 10,000 connections")]);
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
