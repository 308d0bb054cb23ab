import { writeFileSync } from "node:fs";
import { afterAll, describe, expect, it } from "vitest";
import { type SolverDifferences, solverDifferences } from "../models/accuracy/published/solver-differences.ts";
import { compareRandomDesign } from "../models/two-solvers/compare-solvers.ts";
import { comparedDesigns, type IndexedDesign } from "../models/two-solvers/designs.ts";
import { knownMisses } from "../models/two-solvers/known-misses.ts";
import { type NamedSolution, summarizeSolverDifferences } from "../models/two-solvers/summarize-differences.ts";
import { describeUnmodeledBehavior } from "../models/two-solvers/unmodeled-behavior.ts";
import { isFullSize, range, sampleOf } from "../support/sample-size.ts";

const EVENTS = 300_000;
const MIN_DESIGNS = 200;
const BATCH = 25;
const file = new URL("../models/accuracy/published/solver-differences.json", import.meta.url);
const hint = "run npm run fidelity";
const isWriting = process.env.PLIMSOLL_FIDELITY === "write";
const designs = sampleByStyle(await comparedDesigns());
const batches = range(Math.ceil(designs.length / BATCH));
const solutions: NamedSolution[] = [];

describe("the analytic model and the simulation on random designs", () => {
  it.each(batches)("agree within the documented error (batch %i)", (batch) => {
    for (const { index, design } of designs.slice(batch * BATCH, (batch + 1) * BATCH)) {
      const solved = compareRandomDesign(design, index, EVENTS);
      const leftOut = describeUnmodeledBehavior(design.file);
      solutions.push({ name: `design ${index}`, solved, unmodeled: leftOut });
      const outOfTolerance = solved.metrics.filter(({ isAllowed }) => !isAllowed);
      expect(
        outOfTolerance.map(({ subject, metric }) => `${subject} ${metric}`),
        `${JSON.stringify(outOfTolerance)} in ${design.file}`,
      ).toEqual(knownMisses[index] ?? []);
    }
  });

  afterAll(() => {
    const found = summarizeSolverDifferences(solutions);
    expect(found.designs).toBeGreaterThan(designs.length / 2);
    // Only a full run can be compared with the published error table, which covers all designs.
    if (!isFullSize) return;
    if (isWriting) writeFileSync(file, `${JSON.stringify(found, null, 2)}\n`);
    else expectMatchesPublished(found, solverDifferences);
    expect(found.designs).toBeGreaterThanOrEqual(MIN_DESIGNS);
    // The compared designs must cover every style, not only trivial designs.
    expect(found.byStyle.length).toBe(12);
  });
});

/** Samples each style of random design separately, so that the quick test includes every style. */
function sampleByStyle(all: readonly IndexedDesign[]): readonly IndexedDesign[] {
  const styleOf = ({ design }: IndexedDesign) => design.constructs.find((construct) => construct.startsWith("style:"));
  const styles = [...new Set(all.map(styleOf))];
  return styles
    .flatMap((style) =>
      sampleOf(
        all.filter((placed) => styleOf(placed) === style),
        12,
      ),
    )
    .sort((first, second) => first.index - second.index);
}

/** Checks that each published row matches the measured row with the same name. */
function expectMatchesPublished(found: SolverDifferences, published: SolverDifferences): void {
  expect(Math.abs(published.designs - found.designs), `designs: ${hint}`).toBeLessThanOrEqual(5);
  for (const [measured, publishedRows] of [
    [found.byFigure, published.byFigure],
    [found.byStyle, published.byStyle],
  ] as const) {
    const rows = new Map(publishedRows.map((row) => [row.name, row]));
    for (const { name, medianPercent, p90Percent } of measured) {
      const row = rows.get(name);
      if (row === undefined) throw new Error(`${name} isn't in the published table: ${hint}`);
      rows.delete(name);
      expect(Math.abs(row.medianPercent - medianPercent), `${name}: ${hint}`).toBeLessThan(1);
      expect(Math.abs(row.p90Percent - p90Percent), `${name}: ${hint}`).toBeLessThan(4);
    }
    expect([...rows.keys()], `published rows with no measurement: ${hint}`).toEqual([]);
  }
}
