import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { liveText } from "#src/analysis/appearance/live-tables.ts";
import { appendStep, moveStep, setEdgeSteps, skipStep } from "#src/analysis/editing/journeys/number-steps.ts";
import type { Annotation, Command, Design, Step } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { annotationSize, fitAnnotationText } from "#src/core/design/geometry/annotation-text.ts";
import { stepSize } from "#src/core/design/geometry/label-shapes.ts";
import { writeMermaid } from "#src/io/formats/mermaid/write.ts";
import { editText } from "#src/io/live-text/live-text.ts";
import { writeTextSyntax } from "#src/io/text-syntax/write-text-syntax.ts";
import { importChart } from "#tests/support/io/charts.ts";

const plain = editText(emptyDesign(), "web -> gateway -> api -> postgres -> backup").design;
const edgeIds = [...plain.edges.keys()];
const stepsOf = ({ edges }: Design) => [...edges.values()].map(({ steps }) => steps);

function edit<Args>(design: Design, command: Command<Args & { readonly id: string }>, index: number, args: Args) {
  const outcome = command(design, { ...args, id: edgeIds[index] ?? "" });
  if (!outcome.ok) throw new Error(outcome.problem.message);
  return outcome.value;
}

function numbered(...lists: readonly (readonly Step[])[]): Design {
  return lists.reduce((design, steps, index) => edit(design, setEdgeSteps, index, { steps }), plain);
}

const design = numbered(["1"], ["10.12", "2b"], ["2a"], ["3"]);

test("stores whole steps as numbers, in order with the substeps", () => {
  expect(stepsOf(design)).toEqual([[1], ["2b", "10.12"], ["2a"], [3]]);
});

test("names an invalid step, and gives the rule once", () => {
  expect(setEdgeSteps(plain, { id: edgeIds[0] ?? "", steps: [1, "two"] })).toMatchObject({
    problem: { message: `"two" isn't a step.`, expected: expect.stringContaining('"2b"') },
  });
});

test("numbering by clicks continues after a substep, and closes only the gap of a whole step", () => {
  const short = numbered([1], ["2a"], ["2b"]);
  const appended = edit(short, appendStep, 3, {});
  expect(stepsOf(appended)).toEqual([[1], ["2a"], ["2b"], [3]]);
  expect(stepsOf(edit(appended, skipStep, 0, {}))).toEqual([undefined, ["1a"], ["1b"], [2]]);
  expect(stepsOf(edit(appended, skipStep, 2, {}))).toEqual([[1], ["2a"], undefined, [3]]);
  expect(stepsOf(edit(appended, moveStep, 1, { by: 1 }))).toEqual([[1], ["2b"], ["2a"], [3]]);
});

test("the legend lists each step in order, beside its whole badge", () => {
  const text = liveText(design, catalog, { shows: "steps" }) ?? "";
  const legend: Annotation = { id: "legend", type: "text", shows: "steps", text };
  const rows = fitAnnotationText(legend, annotationSize(legend), 1).lines.slice(1);
  expect(rows.map(({ marker }) => marker)).toEqual(["1.", "2a.", "2b.", "3.", "10.12."]);
  for (const { indent } of rows) expect(indent).toBeGreaterThan(stepSize("10.12", 1).width);
});

test.each([
  ["a design file", printDesignFile(design)],
  ["text syntax", writeTextSyntax(design)],
  ["Mermaid", writeMermaid(design, catalog, null) ?? ""],
])("substeps survive %s", (_, text) => {
  expect(stepsOf(importChart(text).design)).toEqual(stepsOf(design));
});
