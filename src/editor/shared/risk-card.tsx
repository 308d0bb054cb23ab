import { ChevronUp } from "lucide-react";
import { useRef, useState } from "react";
import type { Risk } from "#src/core/results/analysis-report.ts";
import { failureOf } from "#src/core/risks/risk-failure.ts";
import { showRisk, toggledRiskSlice } from "#src/editor/ui-store/pane-slices.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";
import { useIsReadOnly, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { isolateRtl } from "#src/editor/widgets/isolate-rtl.tsx";
import { RiskAcceptForm } from "./risk-accept-form.tsx";
import styles from "./risk-card.module.css";
import { RiskDetails } from "./risk-details.tsx";
import { RiskAdvice, RiskFix } from "./risk-fix.tsx";
import { RiskImpact, useSimulationOf } from "./risk-impact.tsx";
import { RiskMissingSettings } from "./risk-missing-settings.tsx";
import { SeverityBadge } from "./severity-badge.tsx";

interface RiskCardProps {
  readonly risk: Risk;
  /** Set if the card is an expanded row of a list. Otherwise the card is compact, and links to that row. */
  readonly onCollapse?: () => void;
}

/** Shows a risk's impact and its fix, with actions to apply, simulate, or accept. */
export function RiskCard({ risk, onCollapse }: RiskCardProps) {
  const session = useSessionCommands();
  const isReadOnly = useIsReadOnly();
  const card = useRef<HTMLElement>(null);
  const [isAccepting, setAccepting] = useState(false);
  const failure = failureOf(risk);
  const simulation = useSimulationOf(failure);
  const isCompact = onCollapse === undefined;
  // The card is about to disappear, so move the focus to what contains it.
  const onResolved = (): void => {
    uiStore(session).set(toggledRiskSlice, null);
    card.current?.parentElement?.closest<HTMLElement>("[tabindex]")?.focus({ preventScroll: true });
  };
  const cancelAccepting = (): void => {
    setAccepting(false);
    card.current?.querySelector("button")?.focus();
  };
  const title = (
    <>
      <SeverityBadge severity={risk.severity} /> <b>{isolateRtl(risk.title)}</b>
    </>
  );
  const secondaryAction = isCompact ? (
    <button type="button" className={styles["quiet"]} onClick={() => showRisk(session, risk)}>
      Details
    </button>
  ) : isReadOnly || isAccepting ? null : (
    <button type="button" className={styles["quiet"]} onClick={() => setAccepting(true)}>
      Accept risk
    </button>
  );
  return (
    <article
      ref={card}
      className={styles["card"]}
      aria-label={risk.title}
      data-compact={isCompact || undefined}
      data-failing={simulation === "failure" || undefined}
    >
      {isCompact ? (
        <div className={styles["title"]}>{title}</div>
      ) : (
        <button type="button" className={styles["title"]} aria-expanded="true" onClick={onCollapse}>
          {title}
          <ChevronUp size={14} aria-hidden="true" />
        </button>
      )}
      {isCompact ? (
        <p className={styles["note"]}>{isolateRtl(risk.impact)}</p>
      ) : (
        <RiskImpact risk={risk} failure={failure} simulation={simulation} />
      )}
      <div className={styles["fix"]}>
        {risk.fix === null ? (
          <RiskAdvice risk={risk}>{secondaryAction}</RiskAdvice>
        ) : (
          <RiskFix risk={risk} fix={risk.fix} isCompact={isCompact} onApplied={onResolved}>
            {secondaryAction}
          </RiskFix>
        )}
        {isAccepting ? <RiskAcceptForm risk={risk} onAccepted={onResolved} onCancel={cancelAccepting} /> : null}
      </div>
      {isCompact ? null : (
        <>
          <RiskMissingSettings missing={risk.missing} />
          <RiskDetails risk={risk} />
        </>
      )}
    </article>
  );
}
