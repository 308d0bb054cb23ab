import type { ReactNode } from "react";
import type { MetricReference } from "#src/core/metrics/definitions/explain-metric.ts";
import {
  type DisplayMetric,
  formatMetricCompact,
  metricHeading,
} from "#src/core/metrics/definitions/metric-definition.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { MetricValue } from "#src/editor/widgets/metric-value.tsx";

interface MetricEntryProps<Row> {
  readonly reference: MetricReference;
  readonly definition: DisplayMetric<Row>;
  readonly row: Row;
  /** The name of the metric's subject, such as "Redirect API". */
  readonly subject: string;
  /** Text that replaces the number, such as "saturated". */
  readonly text?: string | undefined;
}

/** One label and value in a list of metrics. Clicking the value opens its explanation. */
export function MetricEntry<Row>({ reference, definition, row, subject, text }: MetricEntryProps<Row>) {
  const heading = metricHeading(definition);
  return (
    <div>
      <dt>{heading}</dt>
      <dd>
        <MetricLink metric={reference} label={`${heading.toLowerCase()} of ${subject}`}>
          {text ?? formatMetricCompact(definition, row)}
        </MetricLink>
      </dd>
    </div>
  );
}

interface MetricLinkProps {
  readonly metric: MetricReference;
  /** The metric's name for screen readers, such as "utilization of Link store". */
  readonly label: string;
  readonly strong?: boolean;
  readonly children: ReactNode;
}

/** A metric value that opens its explanation when clicked. */
export function MetricLink({ metric, label, strong = false, children }: MetricLinkProps) {
  const session = useSessionCommands();
  return (
    <MetricValue explainLabel={label} strong={strong} onExplain={() => session.explain(metric)}>
      {children}
    </MetricValue>
  );
}
