import { type ReactElement, type ReactNode, useState } from "react";
import { isWorsened } from "#src/analysis/comparison/compare-risks.ts";
import {
  describeChange,
  describeLostGuarantee,
  describeMaskedRisks,
  formatChangeCost,
  formatSeverityChange,
  lostGuaranteesTitle,
  riskListTitles,
} from "#src/analysis/comparison/comparison-text.ts";
import type {
  ComparedOption,
  PricedChange,
  RiskChanges,
  RiskSummary,
} from "#src/analysis/comparison/option-comparison.ts";
import { isolateRtl } from "#src/editor/widgets/isolate-rtl.tsx";
import { VisuallyHidden } from "#src/editor/widgets/visually-hidden.tsx";
import styles from "./comparison.module.css";

interface OptionDetailsProps {
  readonly option: ComparedOption;
  /** Names the edits behind each new or resolved risk. */
  readonly hasReasons?: boolean;
  /** Makes each change a button that shows its items on the canvas. */
  readonly onShowChange?: ((ids: readonly string[]) => void) | undefined;
}

/** Lists an option's priced changes, the guarantees that it loses, and the risks that it resolves and adds. */
export function OptionDetails({ option, hasReasons = false, onShowChange }: OptionDetailsProps): ReactElement {
  const { changes, lostGuarantees, risks } = option;
  return (
    <>
      {changes.length > 0 && (
        <div className={styles["section"]}>
          <h4>Changes</h4>
          <ShortList label="Changes" maxCount={10}>
            {changes.map((change) => (
              <ChangeItem key={describeChange(change)} change={change} onShow={onShowChange} />
            ))}
          </ShortList>
        </div>
      )}
      {lostGuarantees.length > 0 && (
        <div className={styles["section"]}>
          <h4>{lostGuaranteesTitle}</h4>
          <ShortList label={lostGuaranteesTitle} maxCount={6}>
            {lostGuarantees.map(describeLostGuarantee).map((text) => (
              <li key={text} className={styles["risk"]}>
                {isolateRtl(text)}
              </li>
            ))}
          </ShortList>
        </div>
      )}
      {risks !== null && changes.length > 0 && <RiskList risks={risks} hasReasons={hasReasons} />}
    </>
  );
}

interface ChangeItemProps {
  readonly change: PricedChange;
  readonly onShow: OptionDetailsProps["onShowChange"];
}

function ChangeItem({ change, onShow }: ChangeItemProps): ReactElement {
  const { elementIds, monthlyCost } = change;
  const text = isolateRtl(describeChange(change));
  return (
    <li className={styles["change"]}>
      {onShow === undefined || elementIds.length === 0 ? (
        <span>{text}</span>
      ) : (
        <button type="button" title="Show on canvas" onClick={() => onShow(elementIds)}>
          {text}
        </button>
      )}{" "}
      {monthlyCost !== null && (
        <data value={monthlyCost}>
          {formatChangeCost(monthlyCost)}
          <VisuallyHidden> a month</VisuallyHidden>
        </data>
      )}
    </li>
  );
}

function RiskList({ risks, hasReasons }: { readonly risks: RiskChanges; readonly hasReasons: boolean }): ReactElement {
  const { resolved, changed, added } = risks;
  const renderRisk = ({ title, reason }: RiskSummary, label: string, isBad: boolean): ReactElement => (
    <li key={title} className={styles["risk"]}>
      <b data-status={isBad ? "bad" : "good"}>{label}</b> {isolateRtl(title)}{" "}
      {hasReasons && <small>{isolateRtl(reason)}</small>}
    </li>
  );
  const isUnchanged = resolved.length + changed.length + added.length === 0;
  const masked = describeMaskedRisks(risks);
  return (
    <div className={styles["section"]} data-colour="green">
      <h4>Risks</h4>
      {/* Each group has its own limit, so that many resolved risks can't hide a new one. */}
      <ShortList label={riskListTitles.resolved} maxCount={4}>
        {resolved.map((risk) => renderRisk(risk, "Resolved", false))}
      </ShortList>
      <ShortList label={riskListTitles.changed} maxCount={4}>
        {changed.map((risk) => renderRisk(risk, formatSeverityChange(risk), isWorsened(risk)))}
      </ShortList>
      <ShortList label={riskListTitles.added} maxCount={4}>
        {added.map((risk) => renderRisk(risk, "New", true))}
      </ShortList>
      {isUnchanged && <p className={styles["note"]}>No new or resolved risks.</p>}
      {masked !== "" && <p className={styles["note"]}>{masked}</p>}
    </div>
  );
}

interface ShortListProps {
  readonly label: string;
  readonly maxCount: number;
  readonly children: readonly ReactNode[];
}

function ShortList({ label, maxCount, children }: ShortListProps): ReactNode {
  const [showsAll, setShowsAll] = useState(false);
  if (children.length === 0) return null;
  const hiddenCount = children.length - maxCount;
  return (
    <>
      <ul aria-label={label}>{showsAll ? children : children.slice(0, maxCount)}</ul>
      {hiddenCount > 0 && (
        <button type="button" className={styles["more"]} onClick={() => setShowsAll(!showsAll)}>
          {showsAll ? "Show fewer" : `Show ${hiddenCount} more`}
          <VisuallyHidden> {label.toLowerCase()}</VisuallyHidden>
        </button>
      )}
    </>
  );
}
