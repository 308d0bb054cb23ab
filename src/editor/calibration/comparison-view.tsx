import type { JSX } from "react";
import type { MeasurementComparison } from "#src/analysis/calibration/compare-measurements.ts";
import { formatDifference, formatMetric, isMatch, metricTitles } from "#src/analysis/calibration/format-comparison.ts";
import { ascending } from "#src/core/util/collections.ts";
import { formatCount } from "#src/core/util/format.ts";
import { Badge } from "#src/editor/widgets/badge.tsx";
import { LineChart } from "#src/editor/widgets/charts/line-chart.tsx";
import { TextTable } from "./text-table.tsx";

interface ComparisonProps {
  readonly comparisons: readonly MeasurementComparison[];
}

/** One table per load. */
export function ComparisonTables({ comparisons }: ComparisonProps): readonly JSX.Element[] {
  return comparisons.flatMap(({ load, metrics }, index) => {
    const rows = metrics.map((comparison) => {
      const { metric, measured, predicted, difference } = comparison;
      const text = formatDifference(difference);
      return [
        metricTitles[metric],
        formatMetric(metric, measured),
        formatMetric(metric, predicted),
        isMatch(comparison) || difference === null ? (
          text
        ) : (
          <Badge key="miss" tone="near">
            {text}
          </Badge>
        ),
      ];
    });
    if (rows.length === 0) return [];
    return [
      <TextTable
        // biome-ignore lint/suspicious/noArrayIndexKey: measurements have no ID.
        key={index}
        caption={`Predicted and measured at ${load}`}
        headings={[`At ${load}`, "Measured", "Predicted", "Difference"]}
        rows={rows}
        nameColumns={1}
        isEven
      />,
    ];
  });
}

/** Plots the first metric that several loads have: throughput for a closed loop, or else a latency. */
export function ComparisonChart({ comparisons }: ComparisonProps): JSX.Element | null {
  const isClosed = comparisons.every(({ measurement }) => measurement.users !== undefined);
  const metrics = [...(isClosed ? (["ratePerSecond"] as const) : []), "p99Ms", "p95Ms", "p50Ms", "meanMs"] as const;
  for (const metric of metrics) {
    const points = comparisons
      .flatMap(({ measurement, metrics: all }) => {
        const [x, found] = [
          isClosed ? measurement.users : measurement.ratePerSecond,
          all.find((each) => each.metric === metric),
        ];
        return x === undefined || found === undefined ? [] : [{ x, ...found }];
      })
      .sort(ascending(({ x }) => x))
      .filter(({ x }, index, sorted) => x !== sorted[index - 1]?.x);
    if (points.length < 2) continue;
    return (
      <LineChart
        label={`Measured and predicted ${metricTitles[metric]} at ${points.length} loads`}
        height={170}
        x={points.map(({ x }) => x)}
        series={[
          { label: "Measured", values: points.map(({ measured }) => measured), tone: "ink" },
          { label: "Predicted", values: points.map(({ predicted }) => predicted), tone: "load", dash: true },
        ]}
        xAxis={{ label: isClosed ? "Users" : "Rate (req/s)", format: formatCount }}
        yAxis={{ label: metricTitles[metric], format: (value) => formatMetric(metric, value) }}
      />
    );
  }
  return null;
}
