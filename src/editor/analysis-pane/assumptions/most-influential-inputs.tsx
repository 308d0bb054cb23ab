import {
  findMetricSensitivity,
  formatElasticity,
  formatFactorRange,
  formatSensitivityInterval,
} from "#src/core/assumptions/sensitivity/format-sensitivity.ts";
import type { MetricSensitivity, SensitivityResult } from "#src/core/assumptions/sensitivity/sensitivity-result.ts";
import type { MetricReference } from "#src/core/metrics/definitions/explain-metric.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import styles from "../explanation-panel.module.css";
import { startSensitivity, useCachedSensitivity } from "./use-sensitivity.ts";

const maxInputs = 3;
/** The metrics that the sensitivity analysis covers. */
const analyzedMetrics: ReadonlySet<string> = new Set([
  "maxLoad",
  "mean",
  "p99",
  "completedPerSecond",
  "availability",
  "utilization",
]);

const analyzedScopes: ReadonlySet<MetricReference["of"]> = new Set(["design", "node", "journey"]);

/** Shows the inputs that affect a metric most, or a button that runs the sensitivity analysis. */
export function KeyInputs({ metric }: { readonly metric: MetricReference }) {
  const { sensitivity, isCurrent } = useCachedSensitivity();
  if (!analyzedMetrics.has(metric.figure) || !analyzedScopes.has(metric.of)) return null;
  const result = sensitivity !== null && isCurrent ? findMetricSensitivity(sensitivity, metric) : null;
  if (sensitivity !== null && isCurrent) {
    return result === null ? null : <KeyInputList sensitivity={sensitivity} result={result} />;
  }
  return (
    <section className={styles["assumptions"]}>
      <h4>Most influential inputs</h4>
      <RunAnalysisButton />
    </section>
  );
}

function RunAnalysisButton() {
  const session = useSessionCommands();
  const running = useSession((state) => state.certainty.progress);
  if (running !== null) {
    const progressText = running.total === null ? "" : `: ${running.done} of ${running.total} samples`;
    return <p className={styles["source"]}>Varying one input at a time{progressText}.</p>;
  }
  return (
    <div>
      <Button size="small" onClick={() => startSensitivity(session)}>
        Run sensitivity analysis
      </Button>
    </div>
  );
}

function KeyInputList({
  sensitivity,
  result,
}: {
  readonly sensitivity: SensitivityResult;
  readonly result: MetricSensitivity;
}) {
  const interval = result.influences.length === 0 ? null : formatSensitivityInterval(result);
  return (
    <section className={styles["assumptions"]}>
      <h4>Most influential inputs</h4>
      {interval === null ? null : <p className={styles["source"]}>90% interval: {interval}.</p>}
      {result.influences.length === 0 ? <p className={styles["source"]}>No input affects this metric.</p> : null}
      <ul>
        {result.influences.slice(0, maxInputs).map((influence) => {
          const factor = sensitivity.factors[influence.factor];
          if (factor === undefined) return null;
          return (
            <li key={influence.factor}>
              <span className={styles["line"]}>
                <span>{factor.title}</span>
                <b>{formatFactorRange(factor)}</b>
              </span>
              <span className={styles["source"]}>{formatElasticity(influence)}</span>
            </li>
          );
        })}
      </ul>
    </section>
  );
}
