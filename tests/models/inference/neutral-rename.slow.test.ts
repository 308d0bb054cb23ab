import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { prepareAnalysis } from "#src/analysis/compile/analyze.ts";
import { inferTraffic } from "#src/analysis/inference/infer-traffic.ts";
import { computeInstancePlan } from "#src/analysis/planning/instances/plan-instances.ts";
import { computeScalingPlan } from "#src/analysis/planning/scaling/plan-scaling.ts";
import { fullReportAt } from "#src/analysis/report/full-report.ts";
import type { Design, Table } from "#src/core/design/document.ts";
import { seededRandom } from "#src/core/util/random.ts";
import { questionEntries } from "#src/features/interview/model/questions/question-catalog.ts";
import { loadSpec } from "#src/features/interview/model/questions/question-designs.ts";
import { questionOf } from "#tests/support/interview/questions.ts";
import { drawSketch, scoreDesign, sketchText } from "#tests/support/interview/sketches.ts";
import { generatedDesigns, realisticDesigns } from "#tests/support/realistic/realistic-designs.ts";
import { sampleOf } from "#tests/support/sample-size.ts";

/** These mean nothing, but contain a keyword ("count", "lock", "geo", "prom", "poll", "night") or end in "s". */
const decoys = [
  "Viscounts",
  "Hemlocks",
  "Pigeons",
  "Impromptu",
  "Pollux",
  "Knights",
  "Marianas",
  "Liverpool",
  "Frankfurters",
];

/**
 * Appends a word to every name and label, and numbers the names and IDs of components, which shuffles their sort
 * order. Names get one word per design, because inference takes names that differ only by a number for copies.
 */
function rename(design: Design, seed: number, words: readonly string[]): Design {
  const random = seededRandom(seed);
  const word = words[random.below(words.length)];
  const ids = new Map([...design.nodes.keys()].map((id) => [id, `zq${100 + random.below(900)}-${id}`]));
  const idOf = (id: string): string => ids.get(id) ?? id;
  const nameOf = (name: string): string => `${100 + random.below(900)}: ${name}, ${word}`;
  const map = <Item extends { readonly id: string }>(table: Table<Item>, change: (item: Item) => Item): Table<Item> =>
    new Map([...table.values()].map(change).map((item) => [item.id, item]));
  return {
    ...design,
    nodes: map(design.nodes, (node) => ({
      ...node,
      id: idOf(node.id),
      name: nameOf(node.name ?? node.id),
      ...(node.parent && { parent: idOf(node.parent) }),
    })),
    edges: map(design.edges, (edge) => ({
      ...edge,
      source: idOf(edge.source),
      target: idOf(edge.target),
      ...(edge.name && { name: `${edge.name}, ${word}` }),
      ...(typeof edge.settings?.["of"] === "string" && {
        settings: { ...edge.settings, of: idOf(edge.settings["of"]) },
      }),
    })),
    journeys: map(design.journeys, (journey) => ({
      ...journey,
      source: idOf(journey.source),
      name: `${journey.name ?? journey.id}, ${word}`,
    })),
  };
}

/** Keeps numbers, flags, and IDs in their order, and drops the prose, which has names in it. */
function withoutNames(result: unknown): unknown {
  const json = JSON.stringify(result, (_, value) => (typeof value === "string" && /\s/.test(value) ? "" : value));
  return JSON.parse(json.replace(/zq\d+-/g, ""));
}

function expectSameResults(design: Design, seed: number, resultOf: (renamed: Design) => unknown): void {
  const [plain, misleading] = [rename(design, seed, ["Maple"]), rename(design, seed + 1000, decoys)];
  expect(withoutNames(resultOf(misleading))).toEqual(withoutNames(resultOf(plain)));
}

const designs = [...sampleOf(realisticDesigns, 5), ...sampleOf(generatedDesigns(8, 14), 3)];

test.each(designs.map((item, seed) => ({ ...item, seed })))(
  "a neutral rename changes no metric, risk, or plan of $id",
  ({ open, seed }) => {
    expectSameResults(open(), seed, (renamed) => {
      const design = inferTraffic(renamed);
      const analysis = prepareAnalysis(design, catalog);
      if (!analysis.ok) throw new Error(JSON.stringify(analysis.problem));
      return [
        fullReportAt(analysis.value, catalog, 1),
        computeInstancePlan(design, catalog),
        computeScalingPlan(design, catalog, { load: 4 }),
      ];
    });
  },
);

const questions = (await Promise.all(questionEntries.map(({ id }) => questionOf(id)))).filter(
  ({ kind }) => kind === "design",
);

test.each(sampleOf(questions, 4))("a neutral rename changes no judged condition of $id", async (question) => {
  const spec = await loadSpec(question);
  for (const variant of ["textbook", "poor"] as const) {
    expectSameResults(drawSketch(sketchText(question.id, variant, spec), spec), questions.indexOf(question), (design) =>
      scoreDesign(design, question, spec).conditions.map(({ id, result }) => [id, result.holds]),
    );
  }
});
