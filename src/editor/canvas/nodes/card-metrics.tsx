import type { ReactElement } from "react";
import { catalog } from "#library/catalog.ts";
import type { CardAppearance, CardMetric } from "#src/analysis/appearance/card-appearance.ts";
import { designFactsOf } from "#src/analysis/appearance/card-facts.ts";
import type { NodeDetailLevel } from "#src/analysis/appearance/card-layout.ts";
import { fitRow, type NumberRow, numberRows } from "#src/analysis/appearance/card-numbers.ts";
import type { Bar } from "#src/analysis/appearance/shard-bars.ts";
import { stepNumbers } from "#src/analysis/appearance/step-numbers.ts";
import { journeyHighlightSlice } from "#src/editor/shared/journeys/journey-highlight.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useReport, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import styles from "./card-metrics.module.css";

interface CardMetricsProps {
  readonly card: CardAppearance;
  readonly level: NodeDetailLevel;
}

/** A card's bar and numbers. CSS reveals the numbers, so hovering renders nothing. */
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

interface StepMetricsProps {
  /** The card's own ID, and then those of the components that it hides. */
  readonly ids: readonly string[];
  readonly width?: number;
  readonly level: NodeDetailLevel;
}

/** The selected journey's rate and latency at a card. */
export function StepMetrics({ ids, level, width }: StepMetricsProps): ReactElement | null {
  const path = useUi(journeyHighlightSlice)?.path;
  // A new rate doesn't always change the path, as in an overload.
  const report = useReport();
  const { design } = useSessionCommands().store.getState();
  if (!path) return null;
  const { rateNoun } = designFactsOf(design, catalog, ids[0] ?? "");
  return (
    <div className={styles["step"]} data-step-numbers="">
      {renderRow(fitRow(stepNumbers(report, path, ids, rateNoun), level, width), 0)}
    </div>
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
      {` ${label}`}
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
