import type { ReactElement } from "react";
import type { CardAppearance, CardMetric } from "#src/analysis/appearance/card-appearance.ts";
import type { NodeDetailLevel } from "#src/analysis/appearance/card-layout.ts";
import { type NumberRow, numberRows } from "#src/analysis/appearance/card-numbers.ts";
import type { Bar } from "#src/analysis/appearance/shard-bars.ts";
import styles from "./card-metrics.module.css";

interface CardMetricsProps {
  readonly card: CardAppearance;
  readonly level: NodeDetailLevel;
}

/** A card's bar and numbers. CSS reveals a tiny card's numbers, so hovering renders nothing. */
export function CardMetrics({ card, level }: CardMetricsProps): ReactElement {
  const bars = card.shardBars ?? (card.bar === null ? [] : [card.bar]);
  return (
    <>
      <div className={styles["bar"]}>{bars.map(renderBar)}</div>
      <div className={styles["numbers"]} data-numbers="">
        {numberRows(card, level).map(renderRow)}
      </div>
    </>
  );
}

function renderRow([left, right]: NumberRow, key: number): ReactElement {
  return (
    <div key={key} className={styles["row"]}>
      {renderMetric(left)}
      {renderMetric(right)}
    </div>
  );
}

function renderMetric(metric: CardMetric | null): ReactElement {
  if (metric === null) return <span />;
  const { prefix, value, label, state = "ok" } = metric;
  return (
    <span className={styles[state]}>
      {prefix && `${prefix} `}
      <b>{value}</b>
      {label && ` ${label}`}
    </span>
  );
}

function renderBar({ fill, state }: Bar, key: number): ReactElement {
  return (
    <span key={key} className={styles["track"]} data-bar={state}>
      {fill === 0 ? null : <span className={styles["fill"]} style={{ width: `${100 * fill}%` }} />}
    </span>
  );
}
