import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { type PreparedAnalysis, prepareAnalysis } from "#src/analysis/compile/analyze.ts";
import { isListable } from "#src/analysis/compile/resolve/listed-calls.ts";
import { fullReportAt } from "#src/analysis/report/full-report.ts";
import type { Design } from "#src/core/design/document.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { seededRandom } from "#src/core/util/random.ts";
import { callRates } from "../support/call-rates.ts";
import { withListedCallers, withRandomRoutes } from "../support/realistic/random-routes.ts";
import { generatedDesigns, realisticDesigns } from "../support/realistic/realistic-designs.ts";
import { bySize, sampleOf } from "../support/sample-size.ts";
import { randomDesign } from "./random-designs.ts";
import { compareRandomDesign } from "./two-solvers/compare-solvers.ts";

const generated = generatedDesigns(bySize({ small: 2, full: 12 }));

function prepare(design: Design): PreparedAnalysis {
  const prepared = prepareAnalysis(design, catalog);
  if (!prepared.ok) throw new Error(JSON.stringify(prepared.problem));
  return prepared.value;
}

/** Returns the rounded report. A connection's read or write filter shows only if it's set, so `filters` can hide it. */
function resultsOf(design: Design, filters: readonly string[] = []): unknown {
  const report = fullReportAt(prepare(design), catalog, 1);
  const edges = report.edges.map((edge) => ({
    ...edge,
    condition: filters.includes(edge.condition) ? "always" : edge.condition,
    followsRoutes: null,
  }));
  const risks = report.risks.map((risk) => ({ ...risk, fix: risk.fix?.title }));
  return JSON.parse(
    JSON.stringify({ ...report, edges, risks }, (_, value) => (typeof value === "number" ? Math.fround(value) : value)),
  );
}

/** Randomizes the settings that routes replace. A fallback still finds its call by `order`. */
function withScrambledSettings(design: Design): Design {
  const random = seededRandom(1);
  const edges = new Map(design.edges);
  for (const outgoing of prepare(design).compiled.resolved.outgoing) {
    for (const { edge } of outgoing.filter((each) => each.journeyCalls !== undefined && isListable(each))) {
      const settings = {
        ...edge.settings,
        calls: 3 * random.next(),
        operation: random.below(2) === 0 ? "read" : "write",
        condition: ["always", "hit", "miss", "read", "write"][random.below(5)] ?? "always",
        ...(outgoing.every(isListable) && { order: random.next() }),
      };
      edges.set(edge.id, { ...edge, settings });
    }
  }
  return { ...design, edges };
}

describe.each([...sampleOf(realisticDesigns, 7), ...generated])("$id", ({ open }) => {
  it("keeps its report if routes list every caller, whatever the connections' settings", () => {
    // A risk is less severe if its traffic is a guess, so confirm the guesses first.
    const design = {
      ...open(),
      edges: new Map([...open().edges].map(([id, { guessed: _, ...edge }]) => [id, edge])),
      journeys: new Map([...open().journeys].map(([id, { guessed: _, ...journey }]) => [id, journey])),
    };
    const [listed, filters] = [withListedCallers(design), ["read", "write"]];
    expect(resultsOf(listed)).toEqual(resultsOf(design));
    expect(resultsOf(withScrambledSettings(listed), filters)).toEqual(resultsOf(design, filters));
  });

  it.each([1, 2, 3])("makes every listed call of random routes with seed %i", (seed) => {
    const design = withRandomRoutes(open(), seed);
    const { model } = prepare(design).compiled;
    const made = model.calls.map(
      ({ routine, edge, callIndex }) => `${model.routines[routine]?.journey} ${model.edgeIds[edge]} ${callIndex}`,
    );
    const listed = [...design.journeys.values()].flatMap(({ route = [] }, index) =>
      route
        .filter(({ caller }) =>
          model.routines.some(({ node, journey }) => journey === index && model.nodeIds[node] === caller),
        )
        .flatMap(({ calls }) => calls.map(({ edge }, callIndex) => `${index} ${edge} ${callIndex}`)),
    );
    expect(listed.filter((call) => !made.includes(call))).toEqual([]);
  });
});

it.each(generatedDesigns(bySize({ small: 2, full: 12 }), 14))(
  "the solvers agree on $id with random routes",
  ({ open }) => {
    const file = printDesignFile(withRandomRoutes(open(), 1));
    const { metrics } = compareRandomDesign({ file, constructs: [] }, 1, 1_000_000);
    expect(metrics.length).toBeGreaterThan(0);
    expect(metrics.filter(({ isAllowed }) => !isAllowed)).toEqual([]);
  },
);

it("keeps the rates of random designs if routes list every caller", async () => {
  for (const { file } of await fc.sample(randomDesign, { seed: 1, numRuns: bySize({ small: 80, full: 1000 }) })) {
    const design = readDesignFile(file, kindDirectory);
    if (!design.ok) throw new Error(JSON.stringify(design.problem));
    expect(callRates(withListedCallers(design.value)), file).toEqual(callRates(design.value));
  }
});
