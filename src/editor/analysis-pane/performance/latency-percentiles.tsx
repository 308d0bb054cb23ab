import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { journeyMetrics } from "#src/core/metrics/definitions/journey-metrics.ts";
import { metricHeading } from "#src/core/metrics/definitions/metric-definition.ts";
import { describeRefinement } from "#src/core/metrics/text/describe-refinement.ts";
import { formatJourneyAvailability } from "#src/core/metrics/text/format-verdict.ts";
import type { AnalysisReport, JourneyReport } from "#src/core/results/analysis-report.ts";
import { formatDurationMs, formatNumber, formatPercent, formatRateOf } from "#src/core/util/format.ts";
import { formatMaxRateOf } from "#src/core/util/format-limit.ts";
import { formatLatency } from "#src/core/util/precision.ts";
import { createMetricCells } from "#src/editor/shared/metric-cells.tsx";
import { MetricLink } from "#src/editor/shared/metric-entry.tsx";
import { Fact, FactList } from "../fact-list.tsx";
import { PaneDetails, PaneNote } from "../pane-text.tsx";
import type { JourneyViewProps } from "./journey-view.ts";
import styles from "./performance.module.css";

const percentiles = ["mean", "p50", "p90", "p95", "p99", "p999"] as const;

const { cell } = createMetricCells(
  journeyMetrics,
  ({ id }: JourneyReport, figure) => ({ of: "journey", id, figure }),
  () => null,
);

/** Shows one journey's latency distribution, its SLOs, and its throughput. */
export function LatencyPercentiles({ design, report, journey }: JourneyViewProps) {
  const { completedPerSecond, errorRate, maxPerSecond, bottleneck, retryAmplification } = journey;
  const digits = journeyMetrics.maxPerSecond.precision(journey, report);
  return (
    <>
      <PercentileBars journey={journey} />
      <FactList>
        <SloFacts journey={journey} />
        <Fact label="Throughput">{cell(journey, "completedPerSecond", formatRateOf(completedPerSecond))}</Fact>
        {errorRate === null || errorRate === 0 ? null : <Fact label="Error rate">{cell(journey, "errorRate")}</Fact>}
        <Fact label="Availability">
          {cell(journey, "answeredRatio", formatJourneyAvailability(report.verdict, journey))}
        </Fact>
        {maxPerSecond === null || bottleneck === null ? null : (
          <Fact
            label="Journey rate at saturation"
            detail={`${nodeName(design, bottleneck)}${report.withScaling === undefined ? "" : ", without scaling"}`}
          >
            {cell(journey, "maxPerSecond", formatMaxRateOf(maxPerSecond, { digits }))}
          </Fact>
        )}
        {retryAmplification > 1 ? <Fact label="Retry amplification">{cell(journey, "retryAmplification")}</Fact> : null}
        <UserFacts journey={journey} />
      </FactList>
      <PaneDetails summary="Model accuracy">
        <PaneNote>
          {describeAccuracy(design, report)}{" "}
          <a href="#/fidelity" target="_blank" rel="noreferrer">
            Validation results
          </a>
        </PaneNote>
      </PaneDetails>
    </>
  );
}

function PercentileBars({ journey }: { readonly journey: JourneyReport }) {
  const { latencyMs, saturated, offeredPerSecond } = journey;
  if (latencyMs.mean === null) {
    if (saturated) return <PaneNote>A component on this journey is overloaded, so latency is unbounded.</PaneNote>;
    return <PaneNote>{offeredPerSecond > 0 ? "Latency wasn't computed." : "This journey has no traffic."}</PaneNote>;
  }
  const maxMs = Math.max(Number.MIN_VALUE, ...percentiles.map((id) => latencyMs[id] ?? 0));
  return (
    <dl className={styles["percentiles"]}>
      {percentiles.map((id) => (
        <div key={id} data-emphasized={id === "p99"}>
          <dt>{metricHeading(journeyMetrics[id])}</dt>
          <dd>
            <span className={styles["bar"]}>
              <span style={{ width: `${((latencyMs[id] ?? 0) / maxMs) * 100}%` }} />
            </span>
            {cell(journey, id)}
          </dd>
        </div>
      ))}
    </dl>
  );
}

function SloFacts({ journey: { id, targets } }: { readonly journey: JourneyReport }) {
  return targets.map(({ percentile, ms, actualMs, met, isNotEvaluated }, target) => {
    const label = `p${formatNumber(percentile, { digits: 6 })} SLO`;
    const actual = actualMs === null ? "" : `, ${formatLatency(actualMs, targets)}`;
    return (
      <Fact key={`${percentile} ${ms}`} label={label} detail={formatDurationMs(ms)}>
        <span data-state={met || isNotEvaluated ? "ok" : "over"}>
          <MetricLink metric={{ of: "target", id, target, figure: "actualMs" }} label={label}>
            {isNotEvaluated ? "Not evaluated" : `${met ? "Met" : "Missed"}${actual}`}
          </MetricLink>
        </span>
      </Fact>
    );
  });
}

/** Shows the limits of a journey with a fixed number of users. */
function UserFacts({ journey: { id, closed } }: { readonly journey: JourneyReport }) {
  if (closed === null) return null;
  const saturationUsers = closed.bounds?.saturationUsers ?? null;
  const maxThroughput = closed.bounds?.asymptotic.throughputPerSecond.most ?? null;
  return (
    <>
      <Fact label="Users">
        <MetricLink metric={{ of: "closed", id, figure: "users" }} label="users at this load">
          {formatNumber(closed.users)}
        </MetricLink>
      </Fact>
      {saturationUsers === null ? null : (
        <Fact label="Users at saturation">
          <MetricLink metric={{ of: "closed", id, figure: "saturationUsers" }} label="users at saturation">
            {formatNumber(saturationUsers)}
          </MetricLink>
        </Fact>
      )}
      {maxThroughput === null ? null : (
        <Fact label="Throughput upper bound">
          <MetricLink
            metric={{ of: "closed", id, figure: "asymptotic.throughputPerSecond.most" }}
            label="throughput upper bound"
          >
            {formatRateOf(maxThroughput)}
          </MetricLink>
        </Fact>
      )}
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
