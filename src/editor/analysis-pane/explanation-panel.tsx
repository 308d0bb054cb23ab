import { X } from "lucide-react";
import { useEffect, useMemo, useRef } from "react";
import { catalog } from "#library/catalog.ts";
import type { Accuracy } from "#src/core/engine/model/accuracy.ts";
import type { MetricReference } from "#src/core/metrics/definitions/explain-metric.ts";
import { explainMetric } from "#src/core/metrics/definitions/explain-metric.ts";
import type { Explanation } from "#src/core/metrics/definitions/explanation.ts";
import { describeEstimate, describeSimulated, isEstimate } from "#src/core/metrics/text/describe-refinement.ts";
import { formatPercent } from "#src/core/util/format.ts";
import { usePaths } from "#src/editor/shared/journeys/use-paths.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Badge } from "#src/editor/widgets/badge.tsx";
import { IconButton } from "#src/editor/widgets/icon-button.tsx";
import { LikelyExplanation } from "./assumptions/likely-explanation.tsx";
import styles from "./explanation-panel.module.css";

/** Shows how a metric is computed, and updates as the load changes. Escape closes the panel. */
export function ExplanationPanel() {
  const session = useSessionCommands();
  const metric = useSession((state) => state.explainedMetric);
  const design = useSession((state) => state.design);
  const report = useSession((state) => state.report);
  usePaths(metric?.of === "path" ? metric.journey : null);
  const explanation = useMemo(
    () => (metric === null || report === null ? null : explainMetric({ design, report, catalog }, metric)),
    [design, report, metric],
  );
  if (metric === null || explanation === null) return null;
  return <OpenPanel metric={metric} explanation={explanation} onClose={() => session.explain(null)} />;
}

interface OpenPanelProps {
  readonly metric: MetricReference;
  readonly explanation: Explanation;
  readonly onClose: () => void;
}

function OpenPanel({ metric, explanation, onClose }: OpenPanelProps) {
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
        onClose();
      }}
    >
      <header className={styles["head"]}>
        <h3>{explanation.title}</h3>
        <IconButton label="Close explanation" size="small" icon={<X size={16} />} onClick={onClose} />
      </header>
      <p className={styles["value"]}>{explanation.value}</p>
      <dl className={styles["formula"]}>
        <dt>Formula</dt>
        <dd>{explanation.formula}</dd>
        <dt>With this design's values</dt>
        <dd>{explanation.substituted}</dd>
      </dl>
      <LikelyExplanation metric={metric} />
      <Values values={explanation.values} />
      <Assumptions assumptions={explanation.assumptions} />
      <ExactnessNote exactness={explanation.exactness} />
    </section>
  );
}

const maxValues = 50;

function Values({ values }: Pick<Explanation, "values">) {
  if (values.length === 0) return null;
  return (
    <table className={styles["table"]}>
      <caption>{values.length > maxValues ? `Inputs (first ${maxValues} of ${values.length})` : "Inputs"}</caption>
      <tbody>
        {values.slice(0, maxValues).map(({ symbol, meaning, value }) => (
          <tr key={`${symbol} ${meaning}`}>
            <th scope="row">{symbol}</th>
            <td>{meaning}</td>
            <td className={styles["end"]}>{value}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function Assumptions({ assumptions }: Pick<Explanation, "assumptions">) {
  if (assumptions.length === 0) return null;
  return (
    <section className={styles["assumptions"]}>
      <h4>Assumptions</h4>
      <ul>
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
    </section>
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
        <a href="#/fidelity" target="_blank" rel="noreferrer">
          Model accuracy
        </a>
      </span>
    </p>
  );
}
