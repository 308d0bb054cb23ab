import { assert, expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { layoutSequence } from "#src/analysis/appearance/sequence/layout-sequence.ts";
import { traceSequence } from "#src/analysis/compile/trace-routing.ts";
import { removeCall } from "#src/analysis/editing/journeys/call-commands.ts";
import type { Design } from "#src/core/design/document.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { areParallel, callersOf, callsOf, forEachOf, movePast, type RouteEdit, setParallel } from "./row-commands.ts";

const design = sketchFrom("users 100/s -> lb -> api 1, api 2 -> pricing service, stock service");
const [journeyId = ""] = design.journeys.keys();

function rowsOf(shown: Design) {
  const sequence = traceSequence(shown, catalog, journeyId);
  assert(sequence !== null);
  return layoutSequence(shown, sequence, { showMetrics: false }).rows.slice(1);
}

function apply(edit: RouteEdit): Design {
  const result = edit(design, { journeyId });
  assert(result.ok);
  return result.value;
}

test("edits every copy that a row stands for", () => {
  const [first, second] = rowsOf(design);
  assert(first !== undefined && second !== undefined);
  expect(callersOf(first)).toHaveLength(2);
  const targetsAfter = (edit: RouteEdit) =>
    apply(edit)
      .journeys.get(journeyId)
      ?.route?.map(({ calls }) => calls.map(({ edge }) => design.edges.get(edge)?.target));
  const swapped = [second.call.target, first.call.target];
  expect(targetsAfter(movePast(first, second))).toEqual([swapped, swapped]);
  expect(targetsAfter(movePast(second, first))).toEqual([swapped, swapped]);
  expect(targetsAfter(forEachOf(removeCall, callsOf(first)))).toEqual([[second.call.target], [second.call.target]]);
  const parallel = apply(setParallel(first, second, true));
  expect(areParallel(parallel, journeyId, first, second)).toBe(true);
  expect(rowsOf(parallel)).toHaveLength(2);
});
