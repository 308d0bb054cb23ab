import { describe, expect, test } from "vitest";
import { catalog, kindDirectory as kinds } from "#library/catalog.ts";
import { isListable } from "#src/analysis/compile/resolve/listed-calls.ts";
import { RemedyContext, recordsPerSecond } from "#src/analysis/remedies/remedy-context.ts";
import { fullReportAt } from "#src/analysis/report/full-report.ts";
import { designWithoutNode } from "#src/analysis/what-if/remove-node.ts";
import { evaluateVariant, type Variant } from "#src/analysis/what-if/variant.ts";
import { applyEdit } from "#src/core/design/commands/apply-edit.ts";
import type { Design } from "#src/core/design/document.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { indexById } from "#src/core/util/collections.ts";
import { once } from "#src/core/util/once.ts";
import { templates } from "#src/io/templates/templates.ts";
import { templateDesign } from "../support/io/sample-designs.ts";
import { withListedCallers } from "../support/realistic/random-routes.ts";
import { generatedDesigns, realisticDesigns } from "../support/realistic/realistic-designs.ts";
import { bySize, sampleOf } from "../support/sample-size.ts";
import { applyMove, movesOf } from "./scaling/offers.ts";

function variantOf(design: Design): Variant {
  const variant = evaluateVariant({ design, catalog });
  if (variant === null) throw new Error(`${design.name} doesn't compile`);
  return variant;
}

/** Returns each component's rate, and each journey's availability and its mean latency at a load that it can serve. */
function metricsOf(design: Design | null | undefined): readonly string[] | null {
  const variant = design && evaluateVariant({ design, catalog }, {}, 0.01);
  if (!variant) return null;
  const { compiled, analysis, solution } = variant;
  const context = new RemedyContext(variant);
  return [
    ...compiled.resolved.nodes.map(
      (node) => `${node.node.id} ${Math.fround(recordsPerSecond(context.flowsAt(node)))}/s`,
    ),
    ...compiled.model.journeyIds.flatMap((id, index) => [
      `${id} ${Math.fround(solution().journeys[index]?.distribution?.meanMs ?? 0)} ms`,
      `${id} ${Math.fround(analysis.loadIndependent.journeyAvailability[index] ?? 0)} available`,
    ]),
  ];
}

/** Lists every caller, and clears the settings that routes replace, as on a connection that a journey block adds. */
function withOnlyRoutes(design: Design): Design {
  const listed = withListedCallers(design);
  const edges = new Map(design.edges);
  for (const resolved of variantOf(listed).compiled.resolved.edges) {
    const edge = edges.get(resolved.edge.id);
    if (edge === undefined || resolved.journeyCalls === undefined || !isListable(resolved)) continue;
    const { condition: _condition, of: _of, operation: _operation, ...settings } = edge.settings ?? {};
    const { ranges: _ranges, ...rest } = edge;
    edges.set(edge.id, { ...rest, settings: { ...settings, calls: {} } });
  }
  return { ...listed, edges };
}

/** Returns the design after each of its risks' fixes, by the fix's title. */
function fixedDesigns({ design, analysis }: Variant): ReadonlyMap<string, Design | null> {
  return new Map(
    fullReportAt(analysis, catalog, 1, { pathsOf: [] }).risks.flatMap(({ fix, title }) => {
      if (fix === null) return [];
      const fixed = applyEdit(design, { edit: fix.edit, kinds });
      return [[`${title}: ${fix.title}`, fixed.ok ? fixed.value : null] as const];
    }),
  );
}

/** The small sample always has an end-to-end health check, a proxy's side calls, a write-only caller, and a limiter. */
const templateIds = new Set([
  "disaster-recovery",
  "load-balancer-service",
  "task-scheduler",
  "distributed-rate-limiter",
  ...sampleOf(templates, 8).map(({ id }) => id),
]);

describe.each([
  ...realisticDesigns,
  ...generatedDesigns(bySize({ small: 1, full: 3 })),
  ...[...templateIds].map((id) => ({ id: `template ${id}`, open: () => templateDesign(id) })),
])("$id, with and without routes", ({ open }) => {
  const versions = once(async () => {
    const opened = await open();
    // A risk is less severe if its traffic is a guess, so confirm the guesses first.
    const design = {
      ...opened,
      edges: indexById([...opened.edges.values()].map(({ guessed: _, ...edge }) => edge)),
      journeys: indexById([...opened.journeys.values()].map(({ guessed: _, route: _route, ...journey }) => journey)),
    };
    return { plain: variantOf(design), routed: variantOf(withOnlyRoutes(design)) };
  });

  test("each fix has the same effect", async () => {
    const { plain, routed } = await versions();
    expect(metricsOf(routed.design)).toEqual(metricsOf(plain.design));
    const [expected, actual] = [fixedDesigns(plain), fixedDesigns(routed)];
    expect.soft([...actual.keys()]).toEqual([...expected.keys()]);
    for (const [title, design] of actual) expect.soft(metricsOf(design), title).toEqual(metricsOf(expected.get(title)));
  });

  test("each scaling move has the same effect", async () => {
    const { plain, routed } = await versions();
    const moves = movesOf(plain.design);
    expect.soft(movesOf(routed.design)).toEqual(moves);
    const plainContext = new RemedyContext(plain);
    const routedContext = new RemedyContext(routed);
    for (const move of moves) {
      const changed = applyMove(routed.design, move, routedContext);
      expect
        .soft(metricsOf(changed), JSON.stringify(move))
        .toEqual(metricsOf(applyMove(plain.design, move, plainContext)));
      if (changed !== null) expect(readDesignFile(printDesignFile(changed), kinds).ok).toBe(true);
    }
  });

  test("removing a component has the same effect", async () => {
    const { plain, routed } = await versions();
    for (const id of plain.design.nodes.keys()) {
      const [expected, actual] = [plain, routed].map(({ compiled }) => designWithoutNode(compiled.resolved, id));
      if (expected?.bypass !== "goes-without")
        expect.soft(metricsOf(actual?.design), id).toEqual(metricsOf(expected?.design));
    }
  });
});
