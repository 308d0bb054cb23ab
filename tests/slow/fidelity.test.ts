import { readFileSync, writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { measureAccuracy, roundErrors } from "../models/accuracy/measure-accuracy.ts";
import { renderModelAccuracyMarkdown } from "../models/accuracy/published/model-accuracy-markdown.ts";
import { hardCaseAccuracy, modelAccuracyTable } from "../models/accuracy/published/model-accuracy-table.ts";
import { solverDifferences } from "../models/accuracy/published/solver-differences.ts";

const tableFile = new URL("../models/accuracy/published/accuracy-table.json", import.meta.url);
const pageFile = new URL("../../docs/reference/fidelity.md", import.meta.url);
const measured = measureAccuracy();
const sections = roundErrors(measured);
const rows = sections.flatMap((section) => section.rows);

if (process.env.PLIMSOLL_FIDELITY === "write") {
  writeFileSync(tableFile, `${JSON.stringify(sections, null, 2)}\n`);
  writeFileSync(pageFile, renderModelAccuracyMarkdown([...sections, hardCaseAccuracy], solverDifferences));
}

test.each(
  measured
    .flatMap((section) => section.rows)
    .map((row) => [`${row.model}, ${row.figure}, compared with ${row.against}`, row] as const),
)("%s stays within its tolerance", (_, row) => {
  expect(row.cases).toBeGreaterThan(0);
  expect(row.worstErrorPercent, row.worstCase).toBeLessThanOrEqual(row.tolerancePercent);
  expect(row.meanErrorPercent).toBeLessThanOrEqual(row.worstErrorPercent);
  // Every approximation must document where it's inaccurate.
  if (row.exactness === "approximation") expect(row.breaksWhere).not.toBe("");
  // An exact model can differ from its reference only by the reference's rounding or confidence interval.
  if (row.exactness === "exact" && row.tolerancePercent > 0.01)
    expect(row.against).toMatch(/table|digits|simulat|example/i);
});

test("the model accuracy page matches the measurements (to update it, run `npm run fidelity`)", () => {
  const committed = process.env.PLIMSOLL_FIDELITY === "write" ? sections : modelAccuracyTable;
  expect(committed.map(({ subject }) => subject)).toEqual(sections.map(({ subject }) => subject));
  const publishedRows = committed.flatMap((section) => section.rows);
  expect(publishedRows.length).toBe(rows.length);
  for (const [index, row] of rows.entries()) {
    const { meanErrorPercent, worstErrorPercent, worstCase, ...textFields } = row;
    expect(publishedRows[index]).toMatchObject(textFields);
    // Skip tiny errors. They come from floating-point rounding, which differs between CPUs.
    if (worstErrorPercent > 1e-4) {
      expect(publishedRows[index]?.worstErrorPercent).toBeCloseTo(worstErrorPercent, 1);
      expect(publishedRows[index]?.meanErrorPercent).toBeCloseTo(meanErrorPercent, 1);
    }
  }
  expect(readFileSync(pageFile, "utf8")).toBe(
    renderModelAccuracyMarkdown([...committed, hardCaseAccuracy], solverDifferences),
  );
});
