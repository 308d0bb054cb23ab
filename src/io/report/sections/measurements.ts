import { comparisonTable } from "#src/analysis/calibration/format-comparison.ts";
import { type Blocks, caption, heading, table } from "../document.ts";
import type { ReportContext } from "../report-context.ts";

/** Shows each measurement beside the prediction at its load. */
export function measurementSection(
  { design, measured = [] }: Pick<ReportContext, "design" | "measured">,
  maxRows: number,
): Blocks {
  const [headings, rows] = comparisonTable(design, measured);
  if (rows.length === 0) return [];
  return [
    heading(2, "Predicted and measured"),
    ...table(headings, rows.slice(0, maxRows)),
    ...caption(
      "Each prediction is for the load of its measurement, with no scenario applied.",
      rows.length > maxRows ? `The full report has ${rows.length - maxRows} more.` : "",
    ),
  ];
}
