import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { journeyMetrics } from "#src/core/metrics/definitions/journey-metrics.ts";
import { formatMetricCompact, metricHeading, metricTitle } from "#src/core/metrics/definitions/metric-definition.ts";
import { hopMetrics, pathMetrics } from "#src/core/metrics/definitions/path-metrics.ts";
import type { AnalysisReport, JourneyReport } from "#src/core/results/analysis-report.ts";
import { formatMultiple, formatNumber, formatPercent, formatRate } from "#src/core/util/format.ts";
import { formatCompactDuration } from "#src/core/util/format-compact.ts";
import { formatMaxRate } from "#src/core/util/format-limit.ts";
import { createMetricCells } from "#src/editor/shared/metric-cells.tsx";
import { MetricLink } from "#src/editor/shared/metric-link.tsx";
import { usePaths } from "#src/editor/shared/use-paths.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { EmptyState } from "#src/editor/widgets/empty-state.tsx";
import { type Column, Table } from "#src/editor/widgets/table.tsx";
import { Waterfall } from "#src/editor/widgets/waterfall.tsx";
import { JourneySelect, useSelectedJourney } from "./journey-select.tsx";
import styles from "../pane.module.css";
import { findPathEdges } from "./path-edges.ts";
import { useHighlight } from "../use-highlight.ts";
import { waterfallHops } from "./waterfall-hops.ts";

const maxPaths = 12;

/** Shows one journey's latency percentiles, latency breakdown, max throughput, and paths. */
export function PathsTab() {
  const design = useSession((state) => state.design);
  const report = useSession((state) => state.report);
  const journey = useSelectedJourney(report);
  usePaths(journey?.id ?? null);
  if (report === null || journey === null) {
    return (
      <EmptyState title="No journeys yet">
        Add a journey in the inspector to trace its requests through each component.
      </EmptyState>
    );
  }
  return (
    <div className={styles["page"]}>
      <JourneySelect design={design} report={report} selectedId={journey.id} />
      <JourneyPaths design={design} report={report} journey={journey} />
    </div>
  );
}

interface JourneyPathsProps {
  readonly design: Design;
  readonly report: AnalysisReport;
  readonly journey: JourneyReport;
}

function JourneyPaths({ design, report, journey }: JourneyPathsProps) {
  const highlight = useHighlight();
  const hops = waterfallHops(design, journey);
  return (
    <>
      <section className={styles["section"]}>
        <h3>Latency at {formatMultiple(report.load)} peak load</h3>
        <Percentiles journey={journey} />
        <MaxThroughput design={design} journey={journey} />
        <UsersAndRetries journey={journey} />
      </section>
      <section className={styles["section"]}>
        <h3>Mean latency breakdown</h3>
        {journey.saturated ? (
          <p className={styles["note"]}>
            A component on the path is saturated, so latency is unbounded. Reduce the load or add instances to that
            component.
          </p>
        ) : (
          <Waterfall
            label="Mean latency by component"
            hops={hops.map((hop) => ({
              ...hop,
              label: nodeName(design, hop.id),
            }))}
            totalMs={journey.latencyMs.mean ?? 0}
            onSelect={(id) => highlight([id])}
          />
        )}
        {journey.saturated ? null : <HopMetricsTable design={design} journey={journey} />}
      </section>
      <section className={styles["section"]}>
        <h3>
          {journey.arePathsPending === true
            ? "Computing paths"
            : journey.paths.length === 1
              ? "1 path"
              : journey.paths.length === 0
                ? "No paths computed"
                : `${journey.paths.length} paths`}
          <span>% of requests, p50, p99</span>
        </h3>
        <ul className={styles["list"]}>
          {journey.paths.slice(0, maxPaths).map((path, index) => (
            <li key={`${path.nodes.join(" ")}${path.isRest === true ? " …" : ""}`} className={styles["pathRow"]}>
              <button
                type="button"
                className={styles["path"]}
                onClick={() => highlight(path.nodes, findPathEdges(design, path.nodes))}
              >
                <span>
                  {path.nodes.map((id) => nodeName(design, id)).join(" → ")}
                  {path.isRest === true ? " → all other paths" : ""}
                </span>
              </button>
              <span className={styles["shares"]}>
                {(["share", "p50", "p99"] as const).map((metric) => (
                  <MetricLink
                    key={metric}
                    metric={{ of: "path", journey: journey.id, path: index, figure: metric }}
                    label={`${metricHeading(pathMetrics[metric])} of path ${index + 1}`}
                    strong={metric === "share"}
                  >
                    {metric === "share"
                      ? formatPercent(path.share, { digits: 2 })
                      : formatCompactDuration(path.latencyMs[metric], { digits: 2 })}
                  </MetricLink>
                ))}
              </span>
            </li>
          ))}
        </ul>
        {journey.paths.length > maxPaths ? (
          <p className={styles["note"]}>
            {journey.paths.length - maxPaths} more, with{" "}
            {formatPercent(journey.paths.slice(maxPaths).reduce((sum, path) => sum + path.share, 0))} of requests.
          </p>
        ) : null}
      </section>
    </>
  );
}

/** Shows the waterfall's values as a table. Each value links to its explanation. */
function HopMetricsTable({ design, journey }: { readonly design: Design; readonly journey: JourneyReport }) {
  const { column } = createMetricCells(
    hopMetrics,
    ({ node }: JourneyReport["breakdown"][number], metric) => ({
      of: "hop",
      journey: journey.id,
      node,
      figure: metric,
    }),
    ({ node }) => nodeName(design, node),
  );
  const columns: readonly Column<JourneyReport["breakdown"][number]>[] = [
    { id: "part", header: "Component", cell: ({ node }) => nodeName(design, node) },
    column("visits"),
    column("networkMs"),
    column("waitMs"),
    column("serviceMs"),
  ];
  return (
    <details className={styles["details"]}>
      <summary>Latency breakdown table</summary>
      <Table
        caption="Mean calls and time per request, by component"
        columns={columns}
        rows={journey.breakdown}
        rowKey={({ node }) => node}
      />
    </details>
  );
}

const percentiles = ["mean", "p50", "p90", "p95", "p99", "p999"] as const;

function Percentiles({ journey }: { readonly journey: JourneyReport }) {
  return (
    <dl className={styles["percentiles"]}>
      {percentiles.map((metric) => (
        <div key={metric}>
          <dt>{metricHeading(journeyMetrics[metric])}</dt>
          <dd>
            <MetricLink
              metric={{ of: "journey", id: journey.id, figure: metric }}
              label={metricTitle(journeyMetrics[metric], journey)}
            >
              {formatMetricCompact(journeyMetrics[metric], journey)}
            </MetricLink>
          </dd>
        </div>
      ))}
    </dl>
  );
}

/**
 * Shows a journey's retry amplification and, if it has a fixed number of users, its throughput and the bounds on it.
 */
function UsersAndRetries({ journey: { id, closed, retryAmplification } }: { readonly journey: JourneyReport }) {
  const saturation = closed?.bounds?.saturationUsers ?? null;
  const maxThroughput = closed?.bounds?.asymptotic.throughputPerSecond.most ?? null;
  return (
    <>
      {closed === null ? null : (
        <p>
          <MetricLink metric={{ of: "closed", id, figure: "users" }} label="users at this load">
            {formatNumber(closed.users)}
          </MetricLink>{" "}
          {closed.users === 1 ? "user generates" : "users generate"}{" "}
          <MetricLink metric={{ of: "closed", id, figure: "throughputPerSecond" }} label="throughput" strong>
            {formatRate(closed.throughputPerSecond)}
          </MetricLink>
          {maxThroughput === null ? null : (
            <>
              , with an upper bound of{" "}
              <MetricLink
                metric={{ of: "closed", id, figure: "asymptotic.throughputPerSecond.most" }}
                label="throughput upper bound"
              >
                {formatRate(maxThroughput)}
              </MetricLink>
            </>
          )}
          .
          {saturation === null ? null : (
            <>
              {" At "}
              <MetricLink metric={{ of: "closed", id, figure: "saturationUsers" }} label="users at saturation">
                {formatNumber(saturation)}
              </MetricLink>{" "}
              users or more, the bottleneck limits throughput.
            </>
          )}
        </p>
      )}
      {retryAmplification > 1 ? (
        <p>
          Retries can turn one call into as many as{" "}
          <MetricLink metric={{ of: "journey", id, figure: "retryAmplification" }} label="retry amplification">
            {formatNumber(retryAmplification)}
          </MetricLink>{" "}
          attempts.
        </p>
      ) : null}
    </>
  );
}

function MaxThroughput({ design, journey }: { readonly design: Design; readonly journey: JourneyReport }) {
  const highlight = useHighlight();
  const { bottleneck } = journey;
  if (journey.maxPerSecond === null || bottleneck === null) {
    return <p className={styles["note"]}>No component limits this journey's throughput.</p>;
  }
  return (
    <p>
      Max throughput:{" "}
      <MetricLink metric={{ of: "journey", id: journey.id, figure: "maxPerSecond" }} label="max throughput" strong>
        {formatMaxRate(journey.maxPerSecond)}
      </MetricLink>
      . Bottleneck:{" "}
      <button type="button" className={styles["inline"]} onClick={() => highlight([bottleneck])}>
        {nodeName(design, bottleneck)}
      </button>
      .
    </p>
  );
}
