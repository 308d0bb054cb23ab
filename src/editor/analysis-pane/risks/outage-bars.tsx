import type { Design } from "#src/core/design/document.ts";
import { journeyName, nodeName } from "#src/core/design/names.ts";
import { availabilityTargetOf } from "#src/core/design/slo-targets.ts";
import { outageMetrics } from "#src/core/metrics/definitions/outage-metrics.ts";
import type { AnalysisReport, JourneyReport } from "#src/core/results/analysis-report.ts";
import { formatNumber, formatPercent } from "#src/core/util/format.ts";
import { createMetricCells } from "#src/editor/shared/metric-cells.tsx";
import { PlimsollMark } from "#src/editor/widgets/plimsoll-mark.tsx";
import { useHighlight } from "../use-highlight.ts";
import charts from "../performance/charts.module.css";

const minutesPerYear = 365.25 * 24 * 60;
const maxCauses = 2;
/** A segment shorter than this fraction of the chart's width is too small to label or click. */
const minLabeledFraction = 0.3;
/** Extends the axis so that an SLO slightly above the longest bar is visible. */
const axisPadding = 1.15;

interface DowntimeCause {
  readonly nodeIds: readonly string[];
  readonly name: string;
  readonly fraction: number;
}

export function OutageBars({ design, report }: { readonly design: Design; readonly report: AnalysisReport }) {
  const highlight = useHighlight();
  const { cell } = createMetricCells(
    outageMetrics,
    ({ id }: JourneyReport, metric) => ({ of: "outages", id, figure: metric }),
    ({ id }) => journeyName(design, id),
  );
  const longest = Math.max(...report.journeys.map((row) => row.downtimeMinutesPerYear));
  const axisMax = longest === 0 ? 1 : longest * axisPadding;
  return (
    <ul className={charts["outages"]} aria-label="Downtime by journey, in minutes per year">
      {report.journeys.map((row) => {
        const allowed = allowedDowntimeMinutes(design, row);
        return (
          <li key={row.id}>
            <span>{journeyName(design, row.id)}</span>
            <span className={charts["causes"]}>
              {findDowntimeCauses(design, row).map(({ nodeIds, name, fraction }) => {
                const length = (fraction * row.downtimeMinutesPerYear) / axisMax;
                const segmentProps = {
                  title: `${name}: ${formatPercent(fraction, { digits: 2 })} of downtime`,
                  style: { width: `${100 * length}%` },
                };
                return length < minLabeledFraction ? (
                  <span key={name} {...segmentProps} />
                ) : (
                  <button key={name} type="button" {...segmentProps} onClick={() => highlight(nodeIds)}>
                    {name}
                  </button>
                );
              })}
              {allowed === null || allowed > axisMax ? null : (
                <i style={{ left: `${(100 * allowed) / axisMax}%` }} title={"Downtime allowed by the SLO"}>
                  <PlimsollMark size={14} />
                </i>
              )}
            </span>
            <span data-over={row.meetsAvailabilityTarget === false}>
              {cell(row, "downtimeMinutesPerYear", formatNumber(row.downtimeMinutesPerYear, { digits: 2 }), true)}
              {allowed === null ? null : <small> of {formatNumber(allowed, { digits: 3 })}</small>}
            </span>
          </li>
        );
      })}
    </ul>
  );
}

/** Returns the minutes of downtime per year that the journey's SLO allows, or null if it has no SLO. */
function allowedDowntimeMinutes(design: Design, { id }: JourneyReport): number | null {
  const target = availabilityTargetOf(design, design.journeys.get(id));
  return target === undefined ? null : (1 - target) * minutesPerYear;
}

/**
 * Returns the top causes of downtime, plus one entry for the rest. If their fractions exceed 1, they're scaled down.
 */
function findDowntimeCauses(design: Design, { cutSets }: JourneyReport): readonly DowntimeCause[] {
  const sum = Math.max(
    1,
    cutSets.reduce((total, { shareOfDowntime }) => total + shareOfDowntime, 0),
  );
  const shown = cutSets.slice(0, maxCauses).map(({ nodes, shareOfDowntime }) => ({
    nodeIds: nodes,
    name: nodes.map((id) => nodeName(design, id)).join(" and "),
    fraction: shareOfDowntime / sum,
  }));
  const rest = 1 - shown.reduce((total, { fraction }) => total + fraction, 0);
  return rest < 0.005
    ? shown
    : [...shown, { nodeIds: cutSets.slice(maxCauses).flatMap(({ nodes }) => nodes), name: "Others", fraction: rest }];
}
