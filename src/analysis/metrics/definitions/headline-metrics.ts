import { definitionOf, type MetricReference } from "./explain-metric.ts";
import { formatAmount, type MetricUnit, metricHeading } from "./metric-definition.ts";

/** Returns a column header, such as "Utilization" or "p99". */
export function metricHeadingOf(reference: MetricReference): string {
  return metricHeading(definitionOf(reference));
}

export function metricUnitOf(reference: MetricReference): MetricUnit {
  return definitionOf(reference).unit;
}

export function formatMetricValue(reference: MetricReference, value: number | null): string {
  return formatAmount(metricUnitOf(reference), value);
}
