import type { Design } from "#src/core/design/document.ts";
import { cutSetMetrics, type Outages, outageMetrics } from "#src/core/metrics/definitions/outage-metrics.ts";
import { describeCutSet } from "#src/core/metrics/text/availability-text.ts";
import type { NodeReport } from "#src/core/results/analysis-report.ts";
import { formatCompactPercent } from "#src/core/util/format.ts";
import { createMetricCells } from "#src/editor/shared/metric-cells.tsx";
import { MetricLink } from "#src/editor/shared/metric-entry.tsx";
import { PaneNote } from "../pane-text.tsx";
import { useHighlight } from "../use-highlight.ts";
import styles from "./availability.module.css";

interface CutSetListProps {
  readonly design: Design;
  readonly nodes: readonly NodeReport[];
  /** The journey ID. */
  readonly id: string;
  readonly outages: Outages;
}

/** Lists the combinations of components whose failure causes an outage (minimal cut sets), by weighted downtime. */
export function CutSetList({ design, nodes, id, outages }: CutSetListProps) {
  const highlight = useHighlight();
  const { cutSets, cutSetCount, downtimeRangeMinutesPerYear: range } = outages;
  const { cell } = createMetricCells(
    outageMetrics,
    (_outages: Outages, metric) => ({ of: "outages", id, figure: metric }),
    () => null,
  );
  if (range !== null) {
    return (
      <PaneNote>
        The design is too large for an exact result. Yearly downtime is between {cell(outages, "downtimeRange.least")}{" "}
        and {cell(outages, "downtimeRange.most")}.
      </PaneNote>
    );
  }
  if (cutSetCount === null) return <PaneNote>There are too many failure combinations to list.</PaneNote>;
  if (cutSets.length === 0) return <PaneNote>No component on the request path can fail.</PaneNote>;
  return (
    <>
      <ol className={styles["bars"]} aria-label="Failures that cause an outage, most downtime first">
        {cutSets.map((cutSet, index) => {
          const title = describeCutSet(design, nodes, cutSet);
          return (
            <li key={`${cutSet.nodes.join(" ")} ${title}`}>
              <button type="button" className={styles["pick"]} onClick={() => highlight(cutSet.nodes)}>
                {title === "" ? "Down even with no failures" : title}
              </button>
              <span className={styles["bar"]} aria-hidden="true">
                <span style={{ width: `${Math.min(1, cutSet.shareOfDowntime) * 100}%` }} />
              </span>
              <span className={styles["value"]}>
                <MetricLink
                  metric={{ of: "cut-set", id, cutSet: index, figure: "shareOfDowntime" }}
                  label={`${cutSetMetrics.shareOfDowntime.title} with ${title} down`}
                  strong
                >
                  {formatCompactPercent(cutSet.shareOfDowntime, { digits: 2 })}
                </MetricLink>
                <MetricLink
                  metric={{ of: "cut-set", id, cutSet: index, figure: "failedFraction" }}
                  label={`${cutSetMetrics.failedFraction.title} with ${title} down`}
                >
                  fails {formatCompactPercent(cutSet.failedFraction ?? null, { digits: 2 })}
                </MetricLink>
              </span>
            </li>
          );
        })}
      </ol>
      <PaneNote>
        {cell(outages, "cutSetCount")} {cutSetCount === 1 ? "failure combination causes" : "failure combinations cause"}{" "}
        an outage. The second value in each row is the percentage of requests that fail during it.
      </PaneNote>
    </>
  );
}
