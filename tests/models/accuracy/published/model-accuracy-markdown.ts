import { sumBy } from "#src/core/util/collections.ts";
import { type Column, escapeMarkdown, markdownTable } from "#src/io/markdown-text.ts";
import { type AccuracySection, formatErrorPercent } from "./model-accuracy-row.ts";
import { type SolverDifferenceRow, type SolverDifferences, solverDifferenceCaption } from "./solver-differences.ts";

/**
 * Renders the model accuracy page as Markdown: each model's error, worst case, and limitations, followed by a
 * comparison of analysis and simulation.
 */
export function renderModelAccuracyMarkdown(
  sections: readonly AccuracySection[],
  differences: SolverDifferences,
): string {
  const rows = sections.flatMap((section) => section.rows);
  const cases = sumBy(rows, (row) => row.cases);
  return [
    "# Model accuracy",
    "",
    `Look up each formula's error against theory and simulation. The test suite measures ${cases} cases in ${rows.length} comparisons. Tests fail if a comparison exceeds its tolerance or if this page is out of date.`,
    ...sections.flatMap(({ subject, rows: sectionRows }) => [
      "",
      `## ${escapeMarkdown(subject)}`,
      "",
      ...markdownTable(
        columnsOf(
          "Model",
          "Metric",
          "Reference",
          "Cases",
          "Mean error",
          "Max error",
          "Worst case",
          "Tolerance",
          "Limitations",
        ),
        sectionRows.map((row) => [
          row.model,
          row.figure,
          row.against,
          String(row.cases),
          formatErrorPercent(row.meanErrorPercent),
          formatErrorPercent(row.worstErrorPercent),
          row.worstCase,
          formatErrorPercent(row.tolerancePercent),
          row.exactness === "exact" ? "exact" : row.breaksWhere,
        ]),
      ),
    ]),
    ...differenceLines(differences),
    "",
  ].join("\n");
}

function differenceLines(differences: SolverDifferences): readonly string[] {
  const { byFigure, byStyle, beyond } = differences;
  return [
    "",
    "## Analysis vs. simulation",
    "",
    `${describeSolverAgreement(differences)} ${solverDifferenceCaption}`,
    "",
    ...differenceTable("Metric", byFigure),
    "",
    ...differenceTable("Design feature", byStyle),
    "",
    ...beyond.map((outlier) => `- ${escapeMarkdown(describeSolverOutlier(outlier))}`),
  ];
}

/** Summarizes the comparison of analysis and simulation in one paragraph. */
function describeSolverAgreement(differences: SolverDifferences): string {
  const { designs, cases, allowedCases, allowedTypicalErrors, allowedPercent, beyond } = differences;
  const agreeing = designs - beyond.length;
  const others =
    beyond.length > 0 ? " The other designs are listed below, with the effects that the analysis doesn't model." : "";
  return `${designs} random steady-state designs were analyzed and simulated. The tolerance is the simulation's confidence interval, plus ${allowedTypicalErrors} times the model's typical error, plus ${allowedPercent}%. ${allowedCases} of ${cases} metrics are within tolerance, including every metric of ${agreeing} designs.${others}`;
}

/** Describes a design for which analysis and simulation differ by more than the tolerance. */
function describeSolverOutlier({ design, worstPercent, where, leftOut }: SolverDifferences["beyond"][number]): string {
  return `${design}: ${formatErrorPercent(worstPercent)} difference in ${where}. Not modeled: ${leftOut.join("; ")}.`;
}

function differenceTable(first: string, rows: readonly SolverDifferenceRow[]): readonly string[] {
  return markdownTable(
    columnsOf(first, "Cases", "Within confidence interval", "Median", "p90", "p99", "Max", "Worst case"),
    rows.map((row) => [
      row.name,
      String(row.cases),
      formatErrorPercent(row.withinIntervalPercent),
      formatErrorPercent(row.medianPercent),
      formatErrorPercent(row.p90Percent),
      formatErrorPercent(row.p99Percent),
      formatErrorPercent(row.worstPercent),
      row.worstCase,
    ]),
  );
}

/** The first column is text, and the rest are numeric. */
function columnsOf(...titles: readonly string[]): readonly Column[] {
  return titles.map((title, index) => ({ title, kind: index === 0 ? "text" : "number" }));
}
