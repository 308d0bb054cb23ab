import { formatSlo } from "#src/core/metrics/text/format-verdict.ts";
import { formatLikelyLines, formatOutlook, formatSloRange } from "#src/core/metrics/text/likely-text.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import type { LikelyRanges } from "#src/core/results/likely-ranges.ts";
import { capitalize } from "#src/core/util/format.ts";
import type { SolvedState } from "#src/core/what-if/affected-subgraph.ts";

/** Lists the likely ranges, the input to measure next, and the SLOs that could go either way. */
export function formatUncertaintyLines(
  state: SolvedState,
  shown: AnalysisReport,
  likely: LikelyRanges,
  showAll: boolean,
): readonly string[] {
  return [
    ...formatLikelyLines(state.design, shown, likely, { calibrator: "plimsoll calibrate", withAllInputs: showAll }),
    ...shown.verdict.slos.flatMap((slo) => {
      const [outlook, range] = [formatOutlook(slo, likely), formatSloRange(slo, likely)];
      return outlook === null
        ? []
        : `${capitalize(outlook)}: ${formatSlo(state.design, slo)}${range === null ? "" : `; ${range}`}.`;
    }),
  ];
}
