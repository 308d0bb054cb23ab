import { useState } from "react";
import { findingKey } from "#src/core/design/accepted-findings.ts";
import type { Risk } from "#src/core/results/analysis-report.ts";
import { formatMultiple, formatPercent } from "#src/core/util/format.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { isolateRtl } from "#src/editor/widgets/isolate-rtl.tsx";
import { useSupportingAnalysis } from "../use-supporting-analysis.ts";
import { AcceptFindingForm } from "./accept-finding-form.tsx";
import findings from "./findings.module.css";
import { MissingSettings } from "./missing-settings.tsx";
import { SeverityIcon } from "./severity-icon.tsx";
import { SuggestedFix } from "#src/editor/shared/risk-fix.tsx";
import { useExpandedFinding } from "./use-expanded-finding.ts";

interface FindingItemProps {
  readonly risk: Risk;
  /** True if the page's headline already shows this risk's impact. */
  readonly isInHeadline?: boolean;
}

/** An expandable finding. When expanded, it previews the suggested fix. */
export function FindingItem({ risk, isInHeadline = false }: FindingItemProps) {
  const { expandedKey, open, close } = useExpandedFinding();
  const isOpen = expandedKey === findingKey(risk);
  return (
    <div className={findings["item"]} data-open={isOpen}>
      <button type="button" aria-expanded={isOpen} onClick={() => (isOpen ? close() : open(risk))}>
        <SeverityIcon severity={risk.severity} />
        <span>
          {isolateRtl(risk.title)}
          {isOpen || risk.fix === null ? null : <FixTitle risk={risk} title={risk.fix.title} />}
        </span>
        <b title="Error budget use">{formatBudgetUse(risk)}</b>
      </button>
      {isOpen ? <FindingActions risk={risk} isInHeadline={isInHeadline} /> : null}
    </div>
  );
}

/**
 * Shows a fix's title only after analysis confirms that the fix harms no journey. Its space is reserved to avoid layout
 * shift.
 */
function FixTitle({ risk, title }: { readonly risk: Risk; readonly title: string }) {
  const { analysis } = useSupportingAnalysis(true);
  const fix = analysis?.suggestedFixes?.[findingKey(risk)];
  return (
    <small data-unsaid={fix === undefined}>{fix?.mitigation === undefined ? title : `Mitigation: ${title}`}</small>
  );
}

function FindingActions({ risk, isInHeadline }: Required<FindingItemProps>) {
  const session = useSessionCommands();
  const { close } = useExpandedFinding();
  const [isAccepting, setAccepting] = useState(false);
  const whatIfEffects = useSession((state) => state.whatIfEffects);
  const [nodeId] = risk.nodes;
  const isDown = whatIfEffects.some(({ target, type }) => target === nodeId && type === "down");
  return (
    <div className={findings["todo"]}>
      {isInHeadline ? null : <p>{risk.impact}</p>}
      {risk.fix === null ? (
        <p>{risk.prevention}</p>
      ) : (
        <SuggestedFix risk={risk} fix={risk.fix} onApplied={close} showsPrevention />
      )}
      <MissingSettings missing={risk.missing} />
      {isAccepting ? (
        <AcceptFindingForm risk={risk} onAccepted={close} onCancel={() => setAccepting(false)} />
      ) : (
        <div className={findings["ways"]}>
          {nodeId === undefined ? null : (
            <Button
              size="small"
              onClick={() => session.setWhatIfEffects(isDown ? [] : [{ type: "down", target: nodeId }])}
            >
              {isDown ? "Clear what-if" : "What if this fails"}
            </Button>
          )}
          <Button variant="quiet" size="small" onClick={() => session.showPage("risks")}>
            Details
          </Button>
          <Button variant="quiet" size="small" onClick={() => setAccepting(true)}>
            Accept risk…
          </Button>
        </div>
      )}
    </div>
  );
}

/** Formats the risk's use of the yearly error budget, or its overrun of the cost budget. */
function formatBudgetUse({ budget, budgetShare }: Risk): string {
  if (budgetShare === 0) return "";
  if (budget === "money") return `+${formatPercent(budgetShare, { digits: 2 })}`;
  return budgetShare < 1 ? formatPercent(budgetShare, { digits: 2 }) : formatMultiple(budgetShare, { digits: 2 });
}
