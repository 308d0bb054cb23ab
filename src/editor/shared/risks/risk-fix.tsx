import { ArrowRight, Lightbulb, Wrench } from "lucide-react";
import { type ReactNode, useMemo } from "react";
import { kindDirectory } from "#library/catalog.ts";
import { assessFix } from "#src/analysis/advice/assess-fix.ts";
import type { FixPreview } from "#src/analysis/advice/fix-preview.ts";
import { formatActionCost } from "#src/analysis/advice/recommended-fix.ts";
import { applyFix } from "#src/analysis/risks/apply-fix.ts";
import {
  listMetricChanges,
  type MetricChange,
  recoveryMsOf,
  riskCountChange,
} from "#src/analysis/risks/metric-changes.ts";
import { isOverload } from "#src/analysis/risks/open-risks.ts";
import { failureAfterFix, failureOf } from "#src/analysis/risks/risk-failure.ts";
import { findingKey } from "#src/core/design/accepted-findings.ts";
import type { Fix } from "#src/core/results/finding.ts";
import type { Risk } from "#src/core/results/risk.ts";
import { formatShortList } from "#src/core/util/short-list.ts";
import { revealedSlice } from "#src/editor/ui-store/canvas-slices.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";
import { useIsReadOnly, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { isolateRtl } from "#src/editor/widgets/isolate-rtl.tsx";
import { Skeleton } from "#src/editor/widgets/skeleton.tsx";
import { KeepButton, keepEdit } from "../comparison/keep-as-proposal.tsx";
import { RetryButton } from "../failed-analysis/retry-button.tsx";
import { simulate } from "../simulate.ts";
import { LeadFixes } from "./lead-fixes.tsx";
import styles from "./risk-card.module.css";
import { useFixEffect } from "./use-fix-effect.ts";

interface RiskFixProps {
  readonly risk: Risk;
  readonly fix: Fix;
  readonly onApplied: () => void;
  /** Shows only a button with the fix's title, or nothing if the analysis rejects the fix. */
  readonly isCompact?: boolean;
  /** An action at the end of the button row. */
  readonly children: ReactNode;
}

/** Shows a fix with the metrics before and after it. It can be applied only after the analysis has verified it. */
export function RiskFix({ risk, fix, onApplied, isCompact = false, children }: RiskFixProps) {
  const session = useSessionCommands();
  const isReadOnly = useIsReadOnly();
  const { effect, failure: problem, isCurrent, retry } = useFixEffect(fix.edit);
  const preview = useMemo(() => {
    if (effect === null) return null;
    const changes = listMetricChanges(session.getDesign(), risk, effect);
    return { assessment: assessFix(risk, effect), changes: changes.filter(({ type }) => type !== "cost") };
  }, [session, risk, effect]);
  if (problem !== null) {
    if (isCompact) return null;
    return (
      <RiskAdvice risk={risk} note={`Couldn't check “${fix.title}”. ${problem}`}>
        <RetryButton onRetry={retry} />
        {children}
      </RiskAdvice>
    );
  }
  if (preview?.assessment.outcome === "rejected") {
    if (isCompact) return null;
    // Relieving one component can overload the next. Overview's fixes cover both.
    if (isOverload(risk)) return <RiskAdvice risk={risk}>{children}</RiskAdvice>;
    return (
      <RiskAdvice risk={risk} note={`“${fix.title}” isn't recommended. ${preview.assessment.explanation}`}>
        {children}
      </RiskAdvice>
    );
  }
  const failure = failureOf(risk);
  function apply(): void {
    const before = session.getDesign().nodes;
    if (!session.runOrNotify(fix.title, applyFix, { fix, kinds: kindDirectory })) return;
    const added = [...session.getDesign().nodes.keys()].filter((id) => !before.has(id));
    if (added.length > 0) uiStore(session).set(revealedSlice, added);
    session.notify("info", `Applied: ${fix.title}.`, { label: "Undo", run: session.undo });
    onApplied();
  }
  function simulateWithFix(): void {
    const fixed = applyFix(session.getDesign(), { fix, kinds: kindDirectory });
    if (!fixed.ok) return;
    const recoveryMs = failure === null || effect === null ? 0 : (recoveryMsOf(effect.after, risk) ?? 0);
    simulate(session, failure === null ? [] : [failureAfterFix(failure, fix)], {
      fixedDesign: fixed.value,
      recoveryMs,
    });
  }
  const applyButton = isReadOnly ? null : (
    <Button variant="primary" size="small" disabled={!isCurrent} onClick={apply}>
      {isCompact ? isolateRtl(fix.title) : "Apply fix"}
    </Button>
  );
  if (isCompact && (isCurrent || isReadOnly)) return applyButton;
  if (isCompact)
    return (
      <p className={styles["note"]} aria-busy>
        Checking fixes…
      </p>
    );
  return (
    <>
      <p className={styles["fixTitle"]}>
        <Wrench size={14} />
        <span>
          <b>{isolateRtl(fix.title)}</b>
          {effect !== null && ` · ${formatActionCost(effect.price)}`}
        </span>
      </p>
      <div className={styles["preview"]} aria-busy={!isCurrent}>
        {preview === null || effect === null ? (
          <Skeleton lines={3} />
        ) : (
          <>
            <MetricChanges changes={[...preview.changes, ...riskCountChange(effect)]} />
            {preview.assessment.outcome === "mitigates" ? (
              <p className={styles["note"]}>The risk remains. {preview.assessment.explanation}</p>
            ) : null}
            <SideEffects risk={risk} effect={effect} />
            {effect.warnings.length > 0 ? (
              <p className={styles["note"]}>{isolateRtl(effect.warnings.join(" "))}</p>
            ) : null}
          </>
        )}
      </div>
      <div className={styles["actions"]}>
        {applyButton}
        <KeepButton
          title={fix.title}
          disabled={!isCurrent}
          onClick={() => keepEdit(session, fix.title, applyFix, { fix, kinds: kindDirectory })}
        />
        {failure !== null || isOverload(risk) ? (
          <Button size="small" onClick={simulateWithFix}>
            Simulate with fix
          </Button>
        ) : null}
        {children}
      </div>
    </>
  );
}

interface RiskAdviceProps {
  readonly risk: Risk;
  readonly note?: string;
  readonly children: ReactNode;
}

/** Shows how to prevent a risk that has no fix of its own. An overload gets the fixes of its component. */
export function RiskAdvice({ risk, note, children }: RiskAdviceProps) {
  return (
    <>
      <p className={styles["fixTitle"]}>
        <Lightbulb size={14} />
        <span>{isolateRtl(risk.prevention)}</span>
      </p>
      {note === undefined ? null : <p className={styles["note"]}>{isolateRtl(note)}</p>}
      {isOverload(risk) && <LeadFixes nodeId={risk.nodes[0]} />}
      <div className={styles["actions"]}>{children}</div>
    </>
  );
}

function MetricChanges({ changes }: { readonly changes: readonly MetricChange[] }) {
  if (changes.length === 0) return <p className={styles["note"]}>Throughput and latency stay about the same.</p>;
  return (
    <dl className={styles["changes"]}>
      {changes.map(({ name, before, after }) => (
        <div key={name}>
          <dt>{isolateRtl(name)}</dt>
          <dd>
            <span>{before}</span>
            <ArrowRight size={12} role="img" aria-label="becomes" />
            <b>{after}</b>
          </dd>
        </div>
      ))}
    </dl>
  );
}

function SideEffects({ risk, effect }: { readonly risk: Risk; readonly effect: FixPreview }) {
  const key = findingKey(risk);
  const groups: readonly (readonly [string, readonly Risk[]])[] = [
    ["Also resolves", effect.resolved.filter((resolved) => findingKey(resolved) !== key)],
    ["Introduces", effect.introduced],
  ];
  return groups.map(([label, risks]) =>
    risks.length === 0 ? null : (
      <p key={label} className={styles["note"]}>
        {label}: {isolateRtl(formatShortList(risks.map(({ title }) => `“${title}”`)))}
      </p>
    ),
  );
}
