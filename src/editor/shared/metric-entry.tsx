import type { ReactNode } from "react";
import type { MetricReference } from "#src/analysis/metrics/definitions/explain-metric.ts";
import {
  type DisplayMetric,
  formatMetricCompact,
  metricHeading,
} from "#src/analysis/metrics/definitions/metric-definition.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { MetricValue } from "#src/editor/widgets/metric-value.tsx";
import type { MetricOwner } from "#src/io/report/tables/data-table.ts";

/**
 * Returns labels and values for a list of metrics. Clicking a value opens its explanation.
 * @param subject The name of the metrics' subject, such as "Redirect API".
 * @param texts Replacements for some numbers, such as "saturated".
 */
export function metricEntries<Row, Key extends string>(
  definitions: Readonly<Record<NoInfer<Key>, DisplayMetric<NoInfer<Row>>>>,
  row: Row,
  subject: string,
  keys: readonly Key[],
  owner: MetricOwner,
  texts?: Partial<Record<NoInfer<Key>, string>>,
): ReactNode {
  return keys.map((key) => {
    const heading = metricHeading(definitions[key]);
    return (
      <div key={key}>
        <dt>{heading}</dt>
        <dd>
          <MetricLink
            metric={{ ...owner, figure: key } as MetricReference}
            label={`${heading.toLowerCase()} of ${subject}`}
          >
            {texts?.[key] ?? formatMetricCompact(definitions[key], row)}
          </MetricLink>
        </dd>
      </div>
    );
  });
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
