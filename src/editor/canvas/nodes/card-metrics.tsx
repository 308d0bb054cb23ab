import type { ReactElement } from "react";
import { barAt, type CardAppearance, type CardMetric, compactMetricOf } from "#src/core/appearance/card-appearance.ts";
import { hasMetricText, type NodeDetailLevel } from "#src/core/appearance/card-layout.ts";
import { type Bar, shardBarWidth } from "#src/core/appearance/shard-bars.ts";
import { classNames } from "#src/editor/widgets/class-names.ts";
import styles from "./card-metrics.module.css";

interface CardMetricsProps {
  readonly card: CardAppearance;
  readonly level: NodeDetailLevel;
  /** A compact card shows its risk icon beside the metrics. */
  readonly hasRisk: boolean;
}

export function CardMetrics({ card, level, hasRisk }: CardMetricsProps): ReactElement {
  const { throughput, status, shardBars } = card;
  const bar = barAt(card, level);
  if (level !== "whole") {
    return (
      <div className={classNames(styles["compact"], hasMetricText(level) && hasRisk && styles["besideRisk"])}>
        {bar === null ? null : renderBar(bar)}
        {hasMetricText(level) ? renderMetric(compactMetricOf(card)) : null}
      </div>
    );
  }
  if (shardBars !== null) {
    return (
      <div className={styles["sharded"]}>
        {renderMetric(status)}
        {renderShardBars(shardBars)}
      </div>
    );
  }
  return (
    <div className={styles["metrics"]}>
      {renderMetric(throughput) ?? <span />}
      {renderMetric(status)}
      {bar === null ? null : renderBar(bar)}
    </div>
  );
}

export function renderMetric(metric: CardMetric | null): ReactElement | null {
  if (metric === null) return null;
  const { prefix = "", value, label, state = "ok" } = metric;
  return (
    <span className={styles[state]}>
      {prefix === "" ? null : `${prefix} `}
      <b>{value}</b>
      {` ${label}`}
    </span>
  );
}

export function renderBar({ fill, state }: Bar): ReactElement {
  return (
    <span className={styles["track"]}>
      {fill === 0 ? null : (
        <span className={classNames(styles["fill"], styles[state])} style={{ width: `${100 * fill}%` }} />
      )}
    </span>
  );
}

function renderShardBars(bars: readonly Bar[]): ReactElement {
  return (
    <span className={styles["shards"]} style={{ gridAutoColumns: `minmax(0, ${shardBarWidth(bars.length)}px)` }}>
      {bars.map(({ fill, state }, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: A shard's index is its identity.
        <span key={index} className={styles["shard"]}>
          <span className={classNames(styles["fill"], styles[state])} style={{ height: `${100 * fill}%` }} />
        </span>
      ))}
    </span>
  );
}
