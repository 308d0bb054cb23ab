import { X } from "lucide-react";
import { type ReactNode, useEffect, useMemo, useRef } from "react";
import { catalog } from "#library/catalog.ts";
import type { MetricReference } from "#src/analysis/metrics/definitions/explain-metric.ts";
import { explainMetric } from "#src/analysis/metrics/definitions/explain-metric.ts";
import type { Explanation } from "#src/analysis/metrics/definitions/explanation.ts";
import { isTailStatistic } from "#src/analysis/metrics/definitions/journey-metrics.ts";
import { describeEstimate, describeSimulated, isEstimate } from "#src/analysis/metrics/text/describe-refinement.ts";
import type { Accuracy } from "#src/core/engine/model/accuracy.ts";
import { formatPercent } from "#src/core/util/format.ts";
import { useTail } from "#src/editor/shared/journeys/use-tail.ts";
import { useDesign, useReport, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Badge } from "#src/editor/widgets/badge.tsx";
import { IconButton } from "#src/editor/widgets/icon-button.tsx";
import { LikelyExplanation } from "./assumptions/likely-explanation.tsx";
import styles from "./explanation-panel.module.css";
import { PaneDetails } from "./pane-text.tsx";

function useExplanation(metric: MetricReference | null): Explanation | null {
  const design = useDesign();
  const report = useReport();
  return useMemo(
    () => (metric === null || report === null ? null : explainMetric({ design, report, catalog }, metric)),
    [design, report, metric],
  );
}

export function Formula({ metric }: { readonly metric: MetricReference }): ReactNode {
  const explanation = useExplanation(metric);
  return explanation && <span>Formula: {explanation.formula}</span>;
}

/** Shows how a metric is computed, and updates as the load changes. Escape closes the panel. */
export function ExplanationPanel() {
  const metric = useSession((state) => state.explainedMetric);
  useTail(metric?.of === "journey" && isTailStatistic(metric.figure) ? metric.id : null);
  const explanation = useExplanation(metric);
  if (metric === null || explanation === null) return null;
  return <OpenPanel metric={metric} explanation={explanation} />;
}

interface OpenPanelProps {
  readonly metric: MetricReference;
  readonly explanation: Explanation;
}

function OpenPanel({ metric, explanation }: OpenPanelProps) {
  const session = useSessionCommands();
  const close = (): void => session.explain(null);
  const panel = useRef<HTMLElement>(null);
  useEffect(() => {
    const previousFocus = document.activeElement;
    const element = panel.current;
    element?.focus({ preventScroll: true });
    return () => {
      // Return focus to the metric link, unless the user has focused something else.
      const isInside = element?.contains(document.activeElement) || document.activeElement === document.body;
      if (isInside && previousFocus instanceof HTMLElement) previousFocus.focus({ preventScroll: true });
    };
  }, []);
  return (
    <section
      ref={panel}
      className={styles["panel"]}
      aria-label={`Explanation: ${explanation.title}`}
      tabIndex={-1}
      onKeyDown={(event) => {
        if (event.key !== "Escape") return;
        event.stopPropagation();
        close();
      }}
    >
      <header className={styles["head"]}>
        <h3>{explanation.title}</h3>
        <IconButton label="Close explanation" size="small" icon={<X size={16} />} onClick={close} />
      </header>
      <p className={styles["value"]}>{explanation.value}</p>
      <dl className={styles["formula"]}>
        <dt>Formula</dt>
        <dd>{explanation.formula}</dd>
        {explanation.substituted === undefined ? null : (
          <>
            <dt>With this design's values</dt>
            <dd>{explanation.substituted}</dd>
          </>
        )}
      </dl>
      <LikelyExplanation metric={metric} />
      <Breakdown breakdown={explanation.breakdown} />
      <ExactnessNote exactness={explanation.exactness} />
      {explanation.assumptions.length === 0 ? null : (
        <section className={styles["assumptions"]}>
          <h4>Settings</h4>
          <AssumptionList assumptions={explanation.assumptions} />
        </section>
      )}
      {explanation.advancedDefaults.length === 0 ? null : (
        <PaneDetails summary="Advanced defaults">
          <AssumptionList assumptions={explanation.advancedDefaults} />
        </PaneDetails>
      )}
    </section>
  );
}

const maxItems = 50;

function Breakdown({ breakdown }: Pick<Explanation, "breakdown">) {
  if (breakdown.length === 0) return null;
  return (
    <table className={styles["table"]}>
      <caption>Breakdown{breakdown.length > maxItems ? ` (first ${maxItems} of ${breakdown.length})` : ""}</caption>
      <tbody>
        {breakdown.slice(0, maxItems).map(([label, value]) => (
          <tr key={label}>
            <th scope="row">{label}</th>
            <td className={styles["end"]}>{value}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function AssumptionList({ assumptions }: Pick<Explanation, "assumptions">) {
  return (
    <ul className={styles["assumptions"]}>
      {assumptions.map(({ setting, value, source, isDefault }) => (
        <li key={setting}>
          <span className={styles["line"]}>
            <span>{setting}</span>
            <b>{value}</b>
          </span>
          <span className={styles["source"]}>
            {isDefault ? <Badge>default</Badge> : null}
            {isDefault ? source.replace(/^default(: |, )/, "") : source}
          </span>
        </li>
      ))}
    </ul>
  );
}

const exactnessLabels: Readonly<Record<Accuracy["kind"], string>> = {
  exact: "Exact",
  approximation: "Approximation",
  simulated: "Simulated",
};

function ExactnessNote({ exactness }: { readonly exactness: Accuracy }) {
  return (
    <p className={styles["exactness"]}>
      <Badge tone={exactness.kind === "exact" ? "load" : "near"}>{exactnessLabels[exactness.kind]}</Badge>
      <span>
        {exactness.kind === "simulated" ? describeSimulated(exactness) : `${exactness.model}. ${exactness.source}.`}
        {isEstimate(exactness) ? ` ${describeEstimate(exactness)}` : null}
        {exactness.typicalErrorPercent === null
          ? null
          : ` Typical error ${formatPercent(exactness.typicalErrorPercent / 100, { digits: 2 })}.`}{" "}
        <a href="#/manual/fidelity" target="_blank" rel="noreferrer">
          Model accuracy
        </a>
      </span>
    </p>
  );
}
