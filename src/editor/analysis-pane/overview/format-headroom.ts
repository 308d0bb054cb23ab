import { totalPeakRate } from "#src/core/compile/peak-rates.ts";
import type { Design } from "#src/core/design/document.ts";
import { formatLimitCause } from "#src/core/metrics/format-verdict.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { formatMultiple, formatRate } from "#src/core/util/format.ts";
import { formatLimit, formatMaxRate } from "#src/core/util/format-limit.ts";

interface HeadroomText {
  /** One sentence without a final period. */
  readonly title: string;
  readonly detail: string;
  readonly isWarning: boolean;
}

/** Describes the headroom up to the load limit. Returns null if there is no limit, or it isn't computed yet. */
export function formatHeadroom(design: Design, report: AnalysisReport): HeadroomText | null {
  const { load, loadLimit } = report;
  if (loadLimit === null || loadLimit.load === 0) return null;
  const peakPerSecond = totalPeakRate(design);
  // If traffic is defined only by user counts, there's no request rate to show, so show a multiple of peak load.
  const formatMax = (multiple: number): string =>
    peakPerSecond === 0 ? `${formatLimit(multiple)} peak load` : formatMaxRate(multiple * peakPerSecond);
  const format = (multiple: number): string =>
    peakPerSecond === 0 ? `${formatMultiple(multiple)} peak load` : formatRate(multiple * peakPerSecond);
  const isWarning = load > loadLimit.load;
  return {
    title: isWarning
      ? `Over the load limit by ${format(load - loadLimit.load)}`
      : `Headroom: ${formatMax(loadLimit.load - load)}`,
    detail: `Current load: ${format(load)}. Load limit: ${formatMax(loadLimit.load)}, set by ${formatLimitCause(design, report, loadLimit)}.`,
    isWarning,
  };
}
