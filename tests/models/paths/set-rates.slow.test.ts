import { describe, expect, test } from "vitest";
import { finishEdit } from "#src/analysis/editing/journeys/finish-edit.ts";
import { setConnectionRate } from "#src/analysis/editing/journeys/set-connection-rate.ts";
import { fitRates } from "#src/analysis/editing/rates/fit-rates.ts";
import { rowToJourney } from "#src/analysis/editing/rates/row-to-journey.ts";
import { setCellRate } from "#src/analysis/editing/rates/set-cell-rate.ts";
import { connectionRatesOf } from "#src/analysis/paths/connection-rates.ts";
import { operations, trafficTableOf } from "#src/analysis/paths/traffic-table.ts";
import { applyChange, diffDesigns, invertChange } from "#src/core/design/change.ts";
import type { Command, Design } from "#src/core/design/document.ts";
import { seededRandom } from "#src/core/util/random.ts";
import { required } from "#src/core/util/required.ts";
import { findDifferences } from "#src/io/live-text/compare-text.ts";
import { updateText } from "#src/io/live-text/update-text.ts";
import { writeTextSyntax } from "#src/io/text-syntax/write-text-syntax.ts";
import { reviewedDesigns } from "../../support/realistic/realistic-designs.ts";
import { bySize, range } from "../../support/sample-size.ts";
import { sketchFrom } from "../../support/sketches.ts";
import { solve } from "../../support/solved-state.ts";

const shop = required(
  reviewedDesigns.find(({ id }) => id === "shop"),
  "shop",
).open();
const rounded = (value: number) => Number(value.toPrecision(6));
const trafficOf = (design: Design) => required(connectionRatesOf(design), "traffic");
const ratesOf = (design: Design) => [...trafficOf(design).perSecond].map(([id, rate]) => [id, rounded(rate)]);

function edit<Args>(design: Design, command: Command<Args>, args: Args) {
  const outcome = command(design, args);
  if (!outcome.ok) throw new Error(outcome.problem.message);
  return finishEdit(design, outcome.value);
}

function cellsOf(design: Design) {
  return trafficTableOf(design).flatMap(({ source, lines }) =>
    lines.flatMap(({ service, cells }) =>
      service === null
        ? []
        : operations.map((operation) => ({ source, serviceId: service.id, operation, id: cells[operation]?.id ?? "" })),
    ),
  );
}

function expectToSurvive(before: Design, after: Design) {
  expect(fitRates({ ...after })).toEqual(after);
  expect(applyChange(after, invertChange(diffDesigns(before, after)))).toEqual(before);
  const text = writeTextSyntax(after);
  expect(text).not.toMatch(/rate ?scale|routing ?scales/i);
  expect(ratesOf(sketchFrom(text))).toEqual(ratesOf(after));
  const pane = updateText(after);
  expect(findDifferences(pane.design, after), pane.text).toEqual([]);
}

describe.each(range(bySize({ small: 1, full: 30 })))("seed %i", (seed) => {
  test("table and connection edits survive export and undo, and set the demand at any load", () => {
    const random = seededRandom(seed);
    const pick = <Item>(items: readonly Item[]) => required(items[random.below(items.length)], "item");
    let design = shop;
    const step = <Args>(command: Command<Args>, args: Args) => {
      const before = design;
      design = edit(before, command, args);
      expectToSurvive(before, design);
    };
    step(setCellRate, { ...pick(cellsOf(design)), ratePerSecond: 1 + random.below(900) });
    step(setCellRate, { ...pick(cellsOf(design).filter(({ id }) => id !== "")), ratePerSecond: 40 });
    const rows = cellsOf(design).filter(({ id }) => id.includes("/"));
    if (seed % 2 === 0 && rows.length > 0) step(rowToJourney, { id: pick(rows).id });

    // A router's target can't get just any rate.
    const { perSecond: rates, picked } = trafficOf(design);
    const calls = [...design.edges.values()].filter(({ id }) => Number(rates.get(id)) > 0 && !picked.has(id));
    const wanted = new Map(range(2).map(() => [pick(calls).id, 1 + random.below(500)]));
    for (const [edgeId, perSecond] of wanted) step(setConnectionRate, { edgeId, rate: { perSecond } });
    for (const load of [1, 2]) {
      const { edges } = solve(design, load).report;
      for (const [edgeId, perSecond] of wanted)
        expect(Number(edges.find(({ id }) => id === edgeId)?.demandPerSecond) / load, edgeId).toBeCloseTo(perSecond, 3);
    }
  });
});
