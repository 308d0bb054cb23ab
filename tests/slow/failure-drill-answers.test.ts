import { describe, expect, test } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { prepareAnalysis } from "#src/analysis/compile/analyze.ts";
import { fullReportAt } from "#src/analysis/report/full-report.ts";
import { checklistOf } from "#src/analysis/what-if/drill/checklist.ts";
import { buildDrill } from "#src/analysis/what-if/drill/drill.ts";
import { listOutages } from "#src/analysis/what-if/outage.ts";
import { whatIf } from "#src/analysis/what-if/what-if.ts";
import { checklistQuestions, failureSteps } from "#src/core/design/failure-answers.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { templates } from "#src/io/templates/templates.ts";
import { sampleOf } from "../support/sample-size.ts";

/** Matches the signs of a missing or uncomputed value in a sentence. */
const malformedText = /NaN|undefined|null|Infinity|\[object|–|\.\.|\s{2}|\s[.,]/u;

/** Returns every drill and checklist answer for every component. Throws if any is missing. */
function allAnswers(file: string): readonly string[] {
  const read = readDesignFile(file, kindDirectory);
  if (!read.ok) throw new Error(JSON.stringify(read.problem));
  const prepared = prepareAnalysis(read.value, catalog);
  if (!prepared.ok) throw new Error(JSON.stringify(prepared.problem));
  const context = { design: read.value, catalog, report: fullReportAt(prepared.value, catalog, 1) };
  const result = whatIf(prepared.value, catalog, { load: 1, withSpared: true });
  expect(result.consequences).toHaveLength(listOutages(prepared.value).length);
  // The client that starts a journey must never be reported as removable.
  const sources = new Set([...read.value.journeys.values()].map(({ source }) => source));
  expect(result.spared.filter(({ node, isSpared }) => isSpared && sources.has(node))).toEqual([]);
  const drills = result.consequences.flatMap((consequence) => {
    const drill = buildDrill(context, consequence);
    return drill === null ? [] : failureSteps.map((step) => drill.answers[step]);
  });
  const componentOutages = result.consequences.filter(({ loss }) => loss.scope === "part");
  const checklists = componentOutages.flatMap(({ loss }) => checklistOf(context, result, loss.target) ?? []);
  expect(componentOutages.length).toBeGreaterThan(0);
  expect(drills.length).toBeGreaterThanOrEqual(componentOutages.length * failureSteps.length);
  expect(checklists).toHaveLength(componentOutages.length * checklistQuestions.length);
  return [...drills, ...checklists.map(({ text }) => text)];
}

function expectWellFormed(answers: readonly string[]): void {
  expect(answers.filter((answer) => !/^“?[\p{L}\d].*[.]$/u.test(answer) || malformedText.test(answer))).toEqual([]);
}

describe("every component has six complete drill answers and a checklist", () => {
  test.each(sampleOf(templates, 3).map((template) => [template.id, template] as const))(
    "in %s",
    async (_id, template) => {
      expectWellFormed(allAnswers(await template.load()));
    },
    60_000,
  );

  test.each(
    [...catalog.values()].filter(({ isContainer, role }) => !isContainer && role !== "source").map(({ id }) => id),
  )("for a %s with default settings", (kind) => {
    const nodes = [
      { id: "users", kind: "client" },
      { id: "part", kind },
      { id: "behind", kind: "service" },
    ];
    const edges = [
      { id: "in", source: "users", target: "part" },
      { id: "out", source: "part", target: "behind" },
    ];
    const journeys = [{ id: "j", source: "users", ratePerSecond: 10 }];
    expectWellFormed(allAnswers(JSON.stringify({ format: "plimsoll", version: 1, journeys, nodes, edges })));
  });
});
