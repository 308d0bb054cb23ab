import type { ReactNode } from "react";
import type { MetricReference } from "#src/core/metrics/definitions/explain-metric.ts";
import { formatMoney, formatPercent } from "#src/core/util/format.ts";
import { MetricLink } from "#src/editor/shared/metric-link.tsx";
import { usePagedRows } from "../use-paged-rows.tsx";
import styles from "./cost.module.css";

interface CostRow {
  readonly key: string;
  /** The row's name for screen readers. */
  readonly name: string;
  readonly label: ReactNode;
  /** The metric that explains the cost, if there is one. */
  readonly metric?: MetricReference;
}

interface CostBarsProps<Item> {
  readonly label: string;
  /** Most expensive first. */
  readonly items: readonly Item[];
  readonly total: number | null;
  readonly describe: (item: Item) => CostRow;
}

/** Lists monthly costs, each with a bar and its percentage of the total. */
export function CostBars<Item extends { readonly monthlyCost: number | null }>(props: CostBarsProps<Item>) {
  const { label, items, total, describe } = props;
  const { rows, more } = usePagedRows(items, 8);
  return (
    <>
      <ol className={styles["bars"]} aria-label={label}>
        {rows.map((item) => {
          const row = describe(item);
          const fraction = total ? (item.monthlyCost ?? 0) / total : 0;
          // Whole dollars keep the column aligned.
          const amount = formatMoney(
            item.monthlyCost !== null && item.monthlyCost >= 1 ? Math.round(item.monthlyCost) : item.monthlyCost,
          );
          return (
            <li key={row.key}>
              {row.label}
              <span className={styles["bar"]} aria-hidden="true">
                <span style={{ width: `${Math.min(1, fraction) * 100}%` }} />
              </span>
              <b>
                {row.metric === undefined ? (
                  amount
                ) : (
                  <MetricLink metric={row.metric} label={`monthly cost of ${row.name}`}>
                    {amount}
                  </MetricLink>
                )}
              </b>
              <span className={styles["percentage"]}>{formatShare(fraction)}</span>
            </li>
          );
        })}
      </ol>
      {more}
    </>
  );
}

function formatShare(fraction: number): string {
  return fraction > 0 && fraction < 0.01 ? "<1%" : formatPercent(Math.round(fraction * 100) / 100);
}
