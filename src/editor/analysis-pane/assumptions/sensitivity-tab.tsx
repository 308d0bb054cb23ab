import { useState } from "react";
import {
  formatSensitivityInterval,
  formatSensitivityTitle,
  formatSensitivityValue,
} from "#src/core/assumptions/sensitivity/format-sensitivity.ts";
import type { SensitivityResult } from "#src/core/assumptions/sensitivity/sensitivity-result.ts";
import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { formatCount, formatPercent } from "#src/core/util/format.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { classNames } from "#src/editor/widgets/class-names.ts";
import { EmptyState } from "#src/editor/widgets/empty-state.tsx";
import { ProgressBar } from "#src/editor/widgets/progress-bar.tsx";
import { SelectField } from "#src/editor/widgets/select-field.tsx";
import { IntervalStrips } from "./interval-strips.tsx";
import pane from "../pane.module.css";
import styles from "./sensitivity.module.css";
import { TornadoChart } from "./tornado-chart.tsx";
import { useHasRanges, useSensitivity } from "./use-sensitivity.ts";

/** Shows each metric's interval over the input ranges, and the inputs that affect it most. */
export function SensitivityTab() {
  const design = useSession((state) => state.design);
  const hasJourneys = useSession((state) => (state.report?.journeys.length ?? 0) > 0);
  const failure = useSession((state) => state.certainty.failure);
  const { sensitivity, isCurrent } = useSensitivity(hasJourneys);
  const hasRanges = useHasRanges();
  if (!hasJourneys) {
    return (
      <EmptyState title="No sensitivity analysis yet">
        Add a journey with a request rate to see which inputs affect its latency and max throughput.
      </EmptyState>
    );
  }
  return (
    <div className={pane["page"]}>
      <AnalysisProgress />
      {failure === null ? null : <p className={styles["failure"]}>{failure}</p>}
      {sensitivity === null ? (
        <p className={pane["note"]}>{hasRanges ? "Sampling your input ranges." : "Varying one input at a time."}</p>
      ) : (
        <div className={classNames(styles["result"], !isCurrent && pane["stale"])}>
          <SensitivityResults design={design} sensitivity={sensitivity} />
        </div>
      )}
    </div>
  );
}

function AnalysisProgress() {
  const session = useSessionCommands();
  const running = useSession((state) => state.certainty.progress);
  if (running === null) return null;
  const { done, total } = running;
  return (
    <div className={styles["running"]}>
      <ProgressBar label="Running sensitivity analysis" value={total === null ? null : done / total} />
      <span>
        {total === null ? "Starting" : `${formatCount(done)} of ${formatCount(total)} samples analyzed`}
        <Button size="small" onClick={() => session.stopBackgroundAnalysis("certainty")}>
          Stop
        </Button>
      </span>
    </div>
  );
}

function SensitivityResults({
  design,
  sensitivity,
}: {
  readonly design: Design;
  readonly sensitivity: SensitivityResult;
}) {
  const [selectedIndex, setSelectedIndex] = useState(0);
  const metricIndex = selectedIndex < sensitivity.metrics.length ? selectedIndex : 0;
  const selectedMetric = sensitivity.metrics[metricIndex];
  const load = sensitivity.metrics[0];
  const isSampled = sensitivity.samples > 0;
  const topFactor = sensitivity.factors[selectedMetric?.influences[0]?.factor ?? -1];
  if (selectedMetric === undefined || load === undefined) return null;
  const interval = formatSensitivityInterval(load);
  return (
    <>
      <header className={pane["headline"]} data-warning={isSampled && (load.interval?.low ?? 1) < 1}>
        <h2>
          {isSampled && interval !== null
            ? `Saturates at ${interval} peak load`
            : topFactor === undefined
              ? "No input affects this metric"
              : `Most sensitive to ${topFactor.title}`}
        </h2>
        <p>
          {isSampled
            ? `90% interval over ${formatCount(sensitivity.samples)} samples of your input ranges. Most likely: ${formatSensitivityValue(load.figure, load.likely)}.`
            : "No input has a range, so each is varied by ±10%. To get intervals, enter a range in the inspector."}
        </p>
      </header>
      {isSampled ? (
        <>
          <section className={pane["section"]}>
            <h3>
              Metric intervals
              <span>relative to the most likely value</span>
            </h3>
            <IntervalStrips
              design={design}
              sensitivity={sensitivity}
              selectedIndex={metricIndex}
              onSelect={setSelectedIndex}
            />
          </section>
          <BottleneckProbabilities design={design} sensitivity={sensitivity} />
        </>
      ) : null}
      <section className={pane["section"]}>
        <h3>Most influential assumptions</h3>
        <SelectField
          label="Metric"
          value={String(metricIndex)}
          options={sensitivity.metrics.map(({ figure }, index) => ({
            value: String(index),
            label: formatSensitivityTitle(design, figure),
          }))}
          onChange={(value) => setSelectedIndex(Number(value))}
        />
        <TornadoChart design={design} sensitivity={sensitivity} result={selectedMetric} />
      </section>
      <p className={pane["note"]}>
        {isSampled
          ? `Latin hypercube sampling: ${formatCount(sensitivity.samples)} samples, triangular distributions, seed ${sensitivity.seed}. Intervals span the 5th to 95th percentile.`
          : "Inputs are varied one at a time. Elasticities use central differences."}
        {sensitivity.unusableSamples > 0
          ? ` Samples excluded for conflicting settings: ${formatCount(sensitivity.unusableSamples)}.`
          : ""}
        {sensitivity.skippedFactors > 0
          ? ` Inputs skipped because of the analysis limit: ${formatCount(sensitivity.skippedFactors)}.`
          : ""}
      </p>
    </>
  );
}

function BottleneckProbabilities({
  design,
  sensitivity,
}: {
  readonly design: Design;
  readonly sensitivity: SensitivityResult;
}) {
  if (sensitivity.breaksFirst.length < 2) return null;
  return (
    <section className={pane["section"]}>
      <h3>Bottleneck probability</h3>
      <ul className={styles["shares"]}>
        {sensitivity.breaksFirst.slice(0, 4).map(({ node, share }) => (
          <li key={node}>
            <span>{nodeName(design, node)}</span>
            <span className={styles["shareBar"]} aria-hidden="true">
              <span style={{ width: `${share * 100}%` }} />
            </span>
            <b>{formatPercent(share, { digits: 2 })}</b>
          </li>
        ))}
      </ul>
    </section>
  );
}
