import { useState } from "react";
import { formatBudgetUse } from "#src/core/findings/format-findings.ts";
import type { Risk } from "#src/core/results/analysis-report.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { AcceptFindingForm } from "./accept-finding-form.tsx";
import { formatEvidenceLabel, formatEvidenceValue } from "./format-evidence.ts";
import { MissingSettings } from "./missing-settings.tsx";
import risks from "./risks.module.css";
import { SuggestedFix } from "#src/editor/shared/risk-fix.tsx";

interface FindingDetailProps {
  readonly risk: Risk;
  /** Called after the finding is fixed or accepted, which removes it from the list. */
  readonly onResolved: () => void;
}

/** Shows a finding's evidence and advice, with actions to fix or accept it. */
export function FindingDetail({ risk, onResolved }: FindingDetailProps) {
  const [isAccepting, setAccepting] = useState(false);
  const design = useSession((state) => state.design);
  return (
    <div className={risks["detail"]}>
      <dl className={risks["evidence"]}>
        {Object.entries(risk.evidence).map(([name, value]) => (
          <EvidenceRow key={name} name={name} value={value} />
        ))}
      </dl>
      <dl>
        <dt>Prevention</dt>
        <dd>{risk.prevention}</dd>
      </dl>
      {risk.fix !== null ? (
        <SuggestedFix risk={risk} fix={risk.fix} onApplied={onResolved} />
      ) : risk.missing.length === 0 ? (
        <p className={risks["aside"]}>No automatic fix is available.</p>
      ) : null}
      <MissingSettings missing={risk.missing} />
      <dl>
        <dt>Detection</dt>
        <dd>{risk.detection}</dd>
      </dl>
      <dl>
        <dt>Incident response</dt>
        <dd>{risk.response}</dd>
      </dl>
      {isAccepting ? (
        <AcceptFindingForm risk={risk} onAccepted={onResolved} onCancel={() => setAccepting(false)} />
      ) : (
        <div className={risks["foot"]}>
          <span className={risks["aside"]}>{formatBudgetUse(risk, design)}</span>
          <Button variant="quiet" size="small" onClick={() => setAccepting(true)}>
            Accept risk…
          </Button>
        </div>
      )}
    </div>
  );
}

function EvidenceRow({ name, value }: { readonly name: string; readonly value: number | string | null }) {
  return (
    <>
      <dt>{formatEvidenceLabel(name)}</dt>
      <dd>{formatEvidenceValue(name, value)}</dd>
    </>
  );
}
