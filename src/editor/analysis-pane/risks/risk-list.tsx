import { memo, useEffect, useRef, useState } from "react";
import { findingKey } from "#src/core/design/accepted-findings.ts";
import type { Risk } from "#src/core/results/analysis-report.ts";
import { summarizeRisk } from "#src/core/risks/risk-summary.ts";
import { RiskCard } from "#src/editor/shared/risk-card.tsx";
import { toggledRiskSlice } from "#src/editor/ui-store/pane-slices.ts";
import { uiStore, useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { PaneLink } from "../pane-text.tsx";
import { RiskRow } from "./risk-row.tsx";
import styles from "./risks-tab.module.css";

const pageSize = 20;

/** Lists risks as rows. One row in the tab can be expanded. */
export function RiskList({ risks }: { readonly risks: readonly Risk[] }) {
  const [limit, setLimit] = useState(pageSize);
  const toggledKey = useUi(toggledRiskSlice, (toggled) => toggled?.key);
  const shown = risks.filter((risk, index) => index < limit || findingKey(risk) === toggledKey);
  return (
    <>
      <ul className={styles["risks"]}>
        {shown.map((risk) => (
          <RiskListItem key={findingKey(risk)} risk={risk} />
        ))}
      </ul>
      {shown.length === risks.length ? null : (
        <div>
          <PaneLink onClick={() => setLimit(limit + 5 * pageSize)}>
            Show more ({risks.length - shown.length} left)
          </PaneLink>
        </div>
      )}
    </>
  );
}

/** Toggles that have moved the focus. They must not move it again if their row remounts. */
const handledToggles = new WeakSet<object>();

const RiskListItem = memo(function RiskListItem({ risk }: { readonly risk: Risk }) {
  const session = useSessionCommands();
  const item = useRef<HTMLLIElement>(null);
  const key = findingKey(risk);
  const toggle = useUi(toggledRiskSlice, (toggled) => (toggled?.key === key ? toggled : null));
  const isExpanded = toggle?.isExpanded === true;
  useEffect(() => {
    if (toggle === null || handledToggles.has(toggle)) return;
    // Wait until the tab is visible, because a hidden element can't take the focus.
    const frame = requestAnimationFrame(() => {
      handledToggles.add(toggle);
      item.current?.querySelector("button")?.focus({ preventScroll: true });
      item.current?.scrollIntoView({ block: "nearest" });
    });
    return () => cancelAnimationFrame(frame);
  }, [toggle]);
  const onToggle = (): void => uiStore(session).set(toggledRiskSlice, { key, isExpanded: !isExpanded });
  return (
    <li ref={item} data-expanded={isExpanded || undefined}>
      {isExpanded ? (
        <RiskCard risk={risk} onCollapse={onToggle} />
      ) : (
        <RiskRow severity={risk.severity} title={risk.title} summary={summarizeRisk(risk)} onClick={onToggle} />
      )}
    </li>
  );
});
