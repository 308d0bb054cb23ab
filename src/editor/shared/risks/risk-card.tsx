import { ChevronUp, MessageCircleQuestionMark, MousePointer2 } from "lucide-react";
import type { ReactElement } from "react";
import { Fragment, useEffect, useRef, useState } from "react";
import { formatEvidenceLabel, formatEvidenceValue } from "#src/analysis/risks/format-evidence.ts";
import { formatBudgetUse } from "#src/analysis/risks/format-findings.ts";
import { acceptRisk, elementsOf, type MergedRisk } from "#src/analysis/risks/merge-sets.ts";
import { failureOf } from "#src/analysis/risks/risk-failure.ts";
import { limits } from "#src/core/design/limits.ts";
import type { Fix } from "#src/core/results/finding.ts";
import type { Risk } from "#src/core/results/risk.ts";
import { showDrill, toggledRiskSlice } from "#src/editor/ui-store/pane-slices.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";
import { useDesign, useIsReadOnly, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { useDraftText } from "#src/editor/widgets/fields/field-store.ts";
import { TextField } from "#src/editor/widgets/fields/text-field.tsx";
import { isolateRtl } from "#src/editor/widgets/isolate-rtl.tsx";
import { GuideLinks } from "../guide-links.tsx";
import styles from "./risk-card.module.css";
import { RiskDisclosure } from "./risk-disclosure.tsx";
import { RiskAdvice, RiskFix } from "./risk-fix.tsx";
import { RiskImpact, useSimulationOf } from "./risk-impact.tsx";
import { RiskMissingSettings } from "./risk-missing-settings.tsx";
import { SeverityBadge } from "./severity-badge.tsx";

interface RiskCardProps {
  readonly risk: MergedRisk;
  readonly onCollapse: () => void;
}

/** Shows a risk's impact and its fix, with actions to apply, simulate, or accept. */
export function RiskCard({ risk, onCollapse }: RiskCardProps) {
  const session = useSessionCommands();
  const isReadOnly = useIsReadOnly();
  const card = useRef<HTMLElement>(null);
  const [isAccepting, setAccepting] = useState(false);
  const failure = failureOf(risk);
  const simulation = useSimulationOf(failure);
  const onResolved = (): void => closeResolvedRisk(session, card.current);
  const cancelAccepting = (): void => {
    setAccepting(false);
    card.current?.querySelector("button")?.focus();
  };
  const secondaryAction =
    isReadOnly || isAccepting ? null : (
      <button type="button" className={styles["quiet"]} onClick={() => setAccepting(true)}>
        Accept risk
      </button>
    );
  return (
    <article
      ref={card}
      className={styles["card"]}
      aria-label={risk.title}
      data-failing={simulation === "failure" || undefined}
    >
      <button type="button" className={styles["title"]} aria-expanded="true" onClick={onCollapse}>
        <SeverityBadge severity={risk.severity} /> <b>{isolateRtl(risk.title)}</b>
        <ChevronUp size={14} />
      </button>
      <RiskImpact risk={risk} failure={failure} simulation={simulation} />
      <div className={styles["fix"]}>
        {risk.fix === null ? (
          <RiskAdvice risk={risk}>{secondaryAction}</RiskAdvice>
        ) : (
          <RiskFix risk={risk} fix={risk.fix} onApplied={onResolved}>
            {secondaryAction}
          </RiskFix>
        )}
        {isAccepting ? <RiskAcceptForm risk={risk} onAccepted={onResolved} onCancel={cancelAccepting} /> : null}
      </div>
      {risk.assumption === undefined ? null : (
        <p className={styles["note"]}>This risk depends on {isolateRtl(risk.assumption)}.</p>
      )}
      <RiskMissingSettings missing={risk.missing} />
      <RiskDisclosure title="Evidence and response">
        <RiskDetails risk={risk} />
      </RiskDisclosure>
    </article>
  );
}

/** Shows the one fix for all risks of an entry. */
export function SharedFix({ entry, fix }: { readonly entry: Risk; readonly fix: Fix }): ReactElement {
  const session = useSessionCommands();
  const section = useRef<HTMLDivElement>(null);
  return (
    <div ref={section} className={styles["card"]}>
      <div className={styles["fix"]}>
        <RiskFix risk={entry} fix={fix} onApplied={() => closeResolvedRisk(session, section.current)}>
          {null}
        </RiskFix>
      </div>
    </div>
  );
}

/** The card is about to disappear, so move the focus to what contains it. */
function closeResolvedRisk(session: ReturnType<typeof useSessionCommands>, card: HTMLElement | null): void {
  uiStore(session).set(toggledRiskSlice, null);
  card?.parentElement?.closest<HTMLElement>("[tabindex]")?.focus({ preventScroll: true });
}

interface RiskAcceptFormProps {
  readonly risk: MergedRisk;
  readonly onAccepted: () => void;
  readonly onCancel: () => void;
}

function RiskAcceptForm({ risk, onAccepted, onCancel }: RiskAcceptFormProps) {
  const session = useSessionCommands();
  const [reason, setReason] = useDraftText(`accept ${risk.rule} ${risk.at.join(" ")}`);
  const formRef = useRef<HTMLFormElement>(null);
  useEffect(() => formRef.current?.querySelector("textarea")?.focus(), []);
  const isBlank = reason.trim() === "";
  function accept(): void {
    if (!session.runOrNotify("Accept risk", acceptRisk, { risk, reason })) return;
    setReason(null);
    onAccepted();
  }
  return (
    <form
      ref={formRef}
      className={styles["form"]}
      onSubmit={(event) => {
        event.preventDefault();
        if (!isBlank) accept();
      }}
    >
      <TextField
        label="Reason for accepting this risk"
        hint="Saved with the design and shown in reports."
        value={reason}
        multiline
        maxLength={limits.textFieldLength}
        onCommit={setReason}
      />
      <div className={styles["actions"]}>
        <Button variant="primary" size="small" type="submit" disabled={isBlank}>
          Accept
        </Button>
        <Button size="small" onClick={onCancel}>
          Cancel
        </Button>
      </div>
    </form>
  );
}

function RiskDetails({ risk }: { readonly risk: MergedRisk }) {
  const session = useSessionCommands();
  const design = useDesign();
  const node = design.nodes.get(risk.nodes[0] ?? "");
  const paragraphs: readonly (readonly [label: string, text: string])[] = [
    ["Impact", `${failureOf(risk) === null ? "" : `${risk.impact} `}${formatBudgetUse(risk, design)}.`],
    ["Detection", risk.detection],
    ["Response", risk.response],
    ["Prevention", risk.fix === null ? "" : risk.prevention],
    ["Source", risk.source],
  ];
  return (
    <div className={styles["details"]}>
      <dl className={styles["evidence"]}>
        {Object.entries(risk.evidence).map(([name, value]) => (
          <Fragment key={name}>
            <dt>{formatEvidenceLabel(name)}</dt>
            <dd>{formatEvidenceValue(name, value)}</dd>
          </Fragment>
        ))}
      </dl>
      {paragraphs.map(([label, text]) =>
        text === "" ? null : (
          <p key={label} className={styles["note"]}>
            <b>{label}.</b> {isolateRtl(text)}
          </p>
        ),
      )}
      {node === undefined ? null : (
        <>
          <div className={styles["actions"]}>
            <Button size="small" icon={<MousePointer2 />} onClick={() => session.select(...elementsOf(risk))}>
              Select on canvas
            </Button>
            {failureOf(risk)?.type === "down" ? (
              <Button
                size="small"
                icon={<MessageCircleQuestionMark />}
                onClick={() => showDrill(session, { page: "answers", node: node.id, extent: null })}
              >
                Start failure drill
              </Button>
            ) : null}
          </div>
          <GuideLinks pick={({ pagesAbout }) => pagesAbout(node.kind).slice(0, 3)} />
        </>
      )}
    </div>
  );
}
