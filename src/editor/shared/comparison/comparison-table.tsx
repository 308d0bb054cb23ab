import { type ReactElement, useState } from "react";
import type { ComparedOption, ComparisonRow, OptionComparison } from "#src/analysis/comparison/option-comparison.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { isolateRtl } from "#src/editor/widgets/isolate-rtl.tsx";
import { MetricValue } from "#src/editor/widgets/metric-value.tsx";
import { VisuallyHidden } from "#src/editor/widgets/visually-hidden.tsx";
import styles from "./comparison.module.css";

interface ComparisonTableProps {
  readonly comparison: OptionComparison;
  /** Its column is highlighted. */
  readonly option?: ComparedOption;
  /** The columns whose values open their explanation. The session must show that column's design. */
  readonly explains?: "option" | "all";
  /** Runs before an explanation opens. The baseline is column 0. */
  readonly onExplain?: (column: number) => void;
}

const statusLabels = { good: "passes", warning: "degraded", bad: "fails" } as const;

/** Shows a baseline beside its options. Proposals, swaps, plans, and version history all use it. */
export function ComparisonTable({ comparison, option, explains, onExplain }: ComparisonTableProps): ReactElement {
  const session = useSessionCommands();
  const [showsAll, setShowsAll] = useState(false);
  const { loadLabel, baselineName, options, rows, notes } = comparison;
  const columns = [{ id: "", name: baselineName }, ...options];
  const highlighted = option && options.indexOf(option) + 1;
  const secondaryRows = rows.filter(({ isSecondary }) => isSecondary);
  const secondaryCount = secondaryRows.length;
  // More rows go last, so that they don't push the cost out of view.
  const orderedRows = [...rows.filter(({ isSecondary }) => !isSecondary), ...secondaryRows];

  function renderCell({ label, subject, cells }: ComparisonRow, column: number): ReactElement {
    const { text = "", note, status, change, metric } = cells[column] ?? {};
    const canExplain = explains === "all" || (explains === "option" && column === highlighted);
    function explain(): void {
      onExplain?.(column);
      session.explain(metric ?? null);
    }
    const verdict = status ? statusLabels[status] : change;
    const metricName = subject === undefined ? label : `${label} of ${subject}`;
    return (
      <td key={column} data-highlighted={column === highlighted} data-status={status}>
        <MetricValue
          explainLabel={`${metricName}, ${columns[column]?.name}`}
          onExplain={canExplain && metric ? explain : undefined}
        >
          {isolateRtl(text)}
        </MetricValue>
        {verdict && <VisuallyHidden> ({verdict})</VisuallyHidden>} {note && <small>{isolateRtl(note)}</small>}
      </td>
    );
  }

  return (
    <div className={styles["section"]} data-colour="green">
      {/* biome-ignore lint/a11y/useSemanticElements lint/a11y/noNoninteractiveTabindex: it scrolls in a narrow pane. */}
      <div className={styles["frame"]} role="group" aria-label="Comparison" tabIndex={0}>
        <table className={styles["table"]} aria-label="Comparison" data-columns={columns.length}>
          <thead>
            <tr>
              <th scope="col">{loadLabel}</th>
              {columns.map(({ id, name }, column) => (
                <th
                  key={id}
                  scope="col"
                  data-highlighted={column === highlighted}
                  aria-current={column === highlighted}
                >
                  {isolateRtl(name)}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {orderedRows.map((row, index) => (
              // biome-ignore lint/suspicious/noArrayIndexKey: two journeys or questions can have the same name.
              <tr key={index} hidden={row.isSecondary && !showsAll}>
                <th scope="row">
                  {isolateRtl(row.label)} {row.subject && <small>{isolateRtl(row.subject)}</small>}
                </th>
                {columns.map((_, column) => renderCell(row, column))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      {secondaryCount > 0 && (
        <button type="button" className={styles["more"]} onClick={() => setShowsAll(!showsAll)}>
          {showsAll ? "Show fewer rows" : `Show ${formatQuantity(secondaryCount, "more row")}`}
        </button>
      )}
      {notes.length > 0 && <p className={styles["note"]}>{isolateRtl(notes.join(" "))}</p>}
    </div>
  );
}
