import { useState } from "react";
import {
  formatSensitivityInterval,
  formatSensitivityTitle,
  formatSensitivityValue,
} from "#src/core/assumptions/sensitivity/format-sensitivity.ts";
import type { SensitivityResult } from "#src/core/assumptions/sensitivity/sensitivity-result.ts";
import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { formatCount, formatMultiple, formatPercent } from "#src/core/util/format.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { SelectField } from "#src/editor/widgets/fields/select-field.tsx";
import { ProgressBar } from "#src/editor/widgets/progress-bar.tsx";
import { PaneLink, PaneNote } from "../pane-text.tsx";
import { focusSectionHeading } from "./focus-section-heading.ts";
import { IntervalStrips } from "./interval-strips.tsx";
import styles from "./sensitivity.module.css";
import { TornadoChart } from "./tornado-chart.tsx";
import { startSensitivity, useHasRanges, useSensitivity } from "./use-sensitivity.ts";

/** Shows each metric's interval over the input ranges, and the inputs that affect it most. */
export function SensitivityAnalysis() {
  const design = useSession((state) => state.design);
  const hasJourneys = useSession((state) => (state.report?.journeys.length ?? 0) > 0);
  const failure = useSession((state) => state.certainty.failure);
  const { sensitivity, isCurrent } = useSensitivity(hasJourneys);
  const hasRanges = useHasRanges();
  if (!hasJourneys) return <PaneNote>Set a request rate to see which inputs affect the results most.</PaneNote>;
  return (
    <div className={styles["result"]}>
      <AnalysisProgress />
      {failure === null ? null : <p className={styles["failure"]}>{failure}</p>}
      <RerunOffer />
      {sensitivity === null ? (
        <PaneNote>{hasRanges ? "Sampling your input ranges." : "Varying one input at a time."}</PaneNote>
      ) : (
        <div className={styles["result"]} aria-busy={!isCurrent}>
          <SensitivityResults design={design} sensitivity={sensitivity} />
        </div>
      )}
    </div>
  );
}

/** The analysis is too slow to follow the load slider, so the user decides when it runs at another load. */
function RerunOffer() {
  const session = useSessionCommands();
  const analyzedLoad = useSession(({ certainty: { result, progress }, load }) =>
    progress === null && result !== null && result.value.load !== load ? result.value.load : null,
  );
  if (analyzedLoad === null) return null;
  return (
    <div className={styles["rerun"]}>
      <PaneNote>Analyzed at {formatMultiple(analyzedLoad)} peak load.</PaneNote>
      <PaneLink
        onClick={({ currentTarget }) => {
          focusSectionHeading(currentTarget);
          startSensitivity(session);
        }}
      >
        Rerun at the current load
      </PaneLink>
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
      <div className={styles["headline"]} data-warning={isSampled && (load.interval?.low ?? 1) < 1}>
        <h4>
          {isSampled && interval !== null
            ? `Saturates at ${interval} peak load`
            : topFactor === undefined
              ? "No input affects this metric"
              : `Most sensitive to ${topFactor.title}`}
        </h4>
        <PaneNote>
          {isSampled
            ? `90% interval over ${formatCount(sensitivity.samples)} samples of your input ranges. Most likely: ${formatSensitivityValue(load.figure, load.likely)}.`
            : "Each input is changed by 10% to compare its effect. That step isn't its plausible range. To get intervals, enter your own range in the inspector."}
        </PaneNote>
      </div>
      {isSampled ? (
        <>
          <section className={styles["group"]}>
            <h4>
              Metric intervals
              <span>relative to the most likely value</span>
            </h4>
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
      <section className={styles["group"]}>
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
      <p className={styles["note"]}>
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
    <section className={styles["group"]}>
      <h4>Bottleneck probability</h4>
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
