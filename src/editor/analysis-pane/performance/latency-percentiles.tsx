import { describeRefinement } from "#src/analysis/metrics/text/describe-refinement.ts";
import { describeOutcome } from "#src/analysis/metrics/text/outcome-text.ts";
import type { Design } from "#src/core/design/document.ts";
import { isBacklogged } from "#src/core/engine/model/journey-outcome.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { formatPercent } from "#src/core/util/format.ts";
import { BlockView } from "#src/editor/shared/block-view.tsx";
import { journeyTable } from "#src/io/report/tables/latency-tables.ts";
import type { JourneyViewProps } from "../journey-choice.tsx";
import { PaneDetails, PaneNote } from "../pane-text.tsx";

/** Shows one journey's latency distribution, its SLOs, and its throughput. */
export function LatencyPercentiles({ design, report, journey }: JourneyViewProps) {
  const { latencyMs, outcome, offeredPerSecond } = journey;
  const reason = isBacklogged(outcome)
    ? "A component on this journey is overloaded, so latency is unbounded."
    : offeredPerSecond > 0
      ? `Latency is unknown, because ${describeOutcome(outcome)}.`
      : "This journey has no traffic.";
  return (
    <>
      {latencyMs.mean === null ? <PaneNote>{reason}</PaneNote> : null}
      <BlockView blocks={journeyTable({ design, report }, journey)} />
      <PaneDetails summary="Model accuracy">
        <PaneNote>
          {describeAccuracy(design, report)}{" "}
          <a href="#/manual/fidelity" target="_blank" rel="noreferrer">
            Validation results
          </a>
        </PaneNote>
      </PaneDetails>
    </>
  );
}

/**
 * Describes the models behind the journey latencies and their error. Returns an empty string if there are no journeys.
 */
export function describeAccuracy(design: Design, report: AnalysisReport): string {
  const models = new Map<string, string>();
  for (const { exactness } of report.journeys) {
    if (exactness.kind === "simulated") continue;
    const error =
      exactness.typicalErrorPercent === null
        ? ""
        : `, typical error ${formatPercent(exactness.typicalErrorPercent / 100, { digits: 2 })}`;
    const kind = exactness.kind === "exact" ? "exact" : "approximate";
    models.set(exactness.model, `${exactness.model} (${kind}${error})`);
  }
  const refined = describeRefinement(design, report);
  if (models.size === 0) return refined.join(" ");
  const intro = refined.length === 0 ? ["Request rates and utilization are exact for the model."] : refined;
  return [...intro, `Latency models: ${[...models.values()].join("; ")}.`].join(" ");
}
