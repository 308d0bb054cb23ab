import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { formatPercent } from "#src/core/util/format.ts";

/**
 * Describes the models behind the journey latencies and their error. Returns an empty string if there are no journeys.
 */
export function describeAccuracy(report: AnalysisReport): string {
  const models = new Map<string, string>();
  for (const { exactness } of report.journeys) {
    const error =
      exactness.typicalErrorPercent === null
        ? ""
        : `, typical error ${formatPercent(exactness.typicalErrorPercent / 100, { digits: 2 })}`;
    const kind = exactness.kind === "exact" ? "exact" : exactness.kind === "simulated" ? "simulated" : "approximate";
    models.set(exactness.model, `${exactness.model} (${kind}${error})`);
  }
  if (models.size === 0) return "";
  return `Request rates and utilization are exact for the model. Latency models: ${[...models.values()].join("; ")}.`;
}
