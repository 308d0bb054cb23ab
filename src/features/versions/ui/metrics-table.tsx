import { Check, TriangleAlert } from "lucide-react";
import { useState } from "react";
import type { ComparedValue, MetricComparison } from "#src/core/comparison/metric-comparison.ts";
import { ascending } from "#src/core/util/collections.ts";
import { capitalize } from "#src/core/util/format.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { classNames } from "#src/editor/widgets/class-names.ts";
import { MetricValue } from "#src/editor/widgets/metric-value.tsx";
import { VisuallyHidden } from "#src/editor/widgets/visually-hidden.tsx";
import type { ShownSide } from "#src/features/versions/state/version-history.ts";
import styles from "./versions.module.css";
import { useVersionsContext } from "./versions-context.ts";

/** The number of journeys to show before collapsing the rest. Journeys with changed metrics take priority. */
const maxJourneys = 5;

export function MetricsTable({ metrics }: { readonly metrics: readonly MetricComparison[] }) {
  const [showsAll, setShowsAll] = useState(false);
  const journeys = metrics.filter(({ metric }) => metric.of === "journey");
  const topJourneys = new Set([...journeys].sort(ascending(rank)).slice(0, maxJourneys));
  const shown = metrics.filter((row) => showsAll || row.metric.of !== "journey" || topJourneys.has(row));
  return (
    <>
      <table className={styles["figures"]}>
        <caption>
          <VisuallyHidden>Metrics for both versions</VisuallyHidden>
        </caption>
        <thead>
          <tr>
            <th scope="col">
              <VisuallyHidden>Metric</VisuallyHidden>
            </th>
            <th scope="col">Before</th>
            <th scope="col">Current</th>
            <th scope="col">
              <VisuallyHidden>Difference</VisuallyHidden>
            </th>
          </tr>
        </thead>
        <tbody>
          {shown.map((row) => (
            <Row key={row.id} row={row} />
          ))}
        </tbody>
      </table>
      {shown.length === metrics.length ? null : (
        <Button size="small" variant="quiet" onClick={() => setShowsAll(true)}>
          Show {metrics.length - shown.length} more journeys
        </Button>
      )}
    </>
  );
}

const rank = ({ verdict }: MetricComparison): number => (verdict === "same" ? 1 : 0);

function Row({ row }: { readonly row: MetricComparison }) {
  const { name, before, after, difference, verdict } = row;
  const note = describeMissingValues(before, after) ?? row.note;
  return (
    <tr>
      <th scope="row">
        {name}
        {note === null ? null : <small>{note}</small>}
      </th>
      <td>
        <Side row={row} side="before" />
      </td>
      <td className={styles["now"]}>
        <Side row={row} side="now" />
      </td>
      <td>
        <span className={classNames(styles["difference"], styles[verdict])}>
          {verdict === "better" ? <Check /> : null}
          {verdict === "worse" ? <TriangleAlert /> : null}
          {difference}
          {verdict === "better" || verdict === "worse" ? <VisuallyHidden>, {verdict}</VisuallyHidden> : null}
        </span>
      </td>
    </tr>
  );
}

/** Explains why a value is missing. Returns null if both values are present. */
function describeMissingValues(
  { unavailableReason: before }: ComparedValue,
  { unavailableReason: after }: ComparedValue,
): string | null {
  if (before === after) return before === null ? null : capitalize(before);
  const reasons = [...(before === null ? [] : [`before: ${before}`]), ...(after === null ? [] : [`current: ${after}`])];
  return capitalize(reasons.join("; "));
}

/** A metric value. Clicking it shows its version on the canvas and opens its explanation. */
function Side({ row, side }: { readonly row: MetricComparison; readonly side: Exclude<ShownSide, "both"> }) {
  const session = useSessionCommands();
  const { versions } = useVersionsContext();
  const { text, value } = side === "before" ? row.before : row.after;
  if (value === null) return text;
  return (
    <MetricValue
      explainLabel={`${row.name}, ${side === "before" ? "before" : "current"}`}
      onExplain={() => {
        if (side === "before" || versions.store.getState().side === "before") versions.show(side);
        session.explain(row.metric);
      }}
    >
      {text}
    </MetricValue>
  );
}
