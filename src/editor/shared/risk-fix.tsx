import { ArrowRight } from "lucide-react";
import { useEffect, useMemo } from "react";
import { kindDirectory } from "#library/catalog.ts";
import { findingKey } from "#src/core/design/accepted-findings.ts";
import type { DesignEdit } from "#src/core/design/design-edit.ts";
import { applyFix } from "#src/core/findings/apply-fix.ts";
import { assessFix } from "#src/core/findings/assess-fix.ts";
import type { FixEffect } from "#src/core/findings/fix-effect.ts";
import { listMetricChanges } from "#src/core/findings/metric-changes.ts";
import type { Risk } from "#src/core/results/analysis-report.ts";
import type { Fix } from "#src/core/results/finding.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { ProgressBar } from "#src/editor/widgets/progress-bar.tsx";
import { useToast } from "#src/editor/widgets/toast.tsx";
import styles from "./risk-fix.module.css";

interface SuggestedFixProps {
  readonly risk: Risk;
  readonly fix: Fix;
  readonly onApplied: () => void;
  /** Show the general advice if the fix doesn't resolve the risk. */
  readonly showsPrevention?: boolean;
}

/** Previews a fix's side effects, with a button to apply it. */
export function SuggestedFix({ risk, fix, onApplied, showsPrevention = false }: SuggestedFixProps) {
  const session = useSessionCommands();
  const showToast = useToast();
  const { effect, failure } = useFixEffect(fix.edit);
  const design = useSession((state) => state.design);
  const assessment = effect === null ? null : assessFix(design, risk, effect);
  const mitigation = assessment?.outcome === "mitigates" ? assessment.explanation : null;
  const prevention = showsPrevention ? <p>{risk.prevention}</p> : null;
  function apply(): void {
    if (!session.runOrNotify(fix.title, applyFix, { fix, kinds: kindDirectory })) return;
    showToast({ message: `Applied: ${fix.title}.`, actionLabel: "Undo", onAction: session.undo });
    onApplied();
  }
  if (assessment?.outcome === "rejected") {
    return (
      <div className={styles["offer"]}>
        <p>
          “{fix.title}” isn't recommended. {assessment.explanation}
        </p>
        {prevention}
      </div>
    );
  }
  return (
    <div className={styles["offer"]}>
      {effect !== null ? (
        <Effect risk={risk} effect={effect} mitigation={mitigation} />
      ) : failure === null ? (
        <div className={styles["working"]}>
          Computing side effects
          <ProgressBar label="Computing side effects of the fix" value={null} />
        </div>
      ) : (
        <p>{failure}</p>
      )}
      <Button variant="primary" size="small" disabled={effect === null} onClick={apply}>
        {fix.title}
      </Button>
      {mitigation === null ? null : prevention}
    </div>
  );
}

interface EffectProps {
  readonly risk: Risk;
  readonly effect: FixEffect;
  readonly mitigation: string | null;
}

function Effect({ risk, effect, mitigation }: EffectProps) {
  const design = useSession((state) => state.design);
  const key = findingKey(risk);
  const others = effect.resolved.filter((resolved) => findingKey(resolved) !== key);
  const metricChanges = listMetricChanges(design, effect);
  return (
    <>
      {mitigation !== null ? (
        <p>
          Mitigation only: the risk remains. {mitigation}
          {others.length === 0 ? "" : " It resolves these other risks:"}
        </p>
      ) : (
        <p>{others.length === 0 ? "Resolves this risk." : "Resolves this risk and these others:"}</p>
      )}
      <Findings risks={others} />
      {effect.introduced.length === 0 ? null : <p>Introduces these risks:</p>}
      <Findings risks={effect.introduced} />
      {metricChanges.length === 0 ? (
        <p>Latency, availability, capacity, and cost don't change.</p>
      ) : (
        <dl className={styles["figures"]}>
          {metricChanges.map(({ name, before, after, isBetter }) => (
            <div key={name}>
              <dt>{name}</dt>
              <dd>
                {before}
                <ArrowRight size={11} role="img" aria-label="becomes" />
                <b data-worse={!isBetter}>{after}</b>
              </dd>
            </div>
          ))}
        </dl>
      )}
    </>
  );
}

function Findings({ risks }: { readonly risks: readonly Risk[] }) {
  if (risks.length === 0) return null;
  return (
    <ul className={styles["findings"]}>
      {risks.map((risk) => (
        <li key={findingKey(risk)}>{risk.title}</li>
      ))}
    </ul>
  );
}

interface FixEffectState {
  readonly effect: FixEffect | null;
  readonly failure: string | null;
}

/** Analyzes the effect of an edit on the current design while the calling component is mounted. */
function useFixEffect(edit: DesignEdit): FixEffectState {
  const session = useSessionCommands();
  const { result, failure } = useSession((state) => state.fix);
  const revision = useSession((state) => state.modelRevision);
  const load = useSession((state) => state.load);
  const whatIfEffects = useSession((state) => state.whatIfEffects);
  // Each report creates new edit objects, so memoize by content.
  const editJson = JSON.stringify(edit);
  const stableEdit = useMemo<DesignEdit>(() => JSON.parse(editJson), [editJson]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: A new revision requires a new analysis.
  useEffect(() => {
    session.startBackgroundAnalysis({ type: "fix", edit: stableEdit, load, supposed: whatIfEffects });
    return () => session.stopBackgroundAnalysis("fix");
  }, [session, stableEdit, revision, load, whatIfEffects]);
  const request = result?.question;
  const isCurrent =
    request?.type === "fix" &&
    result?.revision === revision &&
    request.load === load &&
    request.supposed === whatIfEffects &&
    sameJson(request.edit, stableEdit);
  return { effect: isCurrent ? (result?.value ?? null) : null, failure };
}
