import { decisionsByFindingKey, findingKey } from "#src/core/design/accepted-findings.ts";
import { removeDecisions } from "#src/core/design/commands/remove-decisions.ts";
import { SeverityBadge } from "#src/editor/shared/severity-badge.tsx";
import { findingsSlice } from "#src/editor/shared/use-risks.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useIsReadOnly, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { isolateRtl } from "#src/editor/widgets/isolate-rtl.tsx";
import { PaneSection } from "../pane-section.tsx";
import { PaneLink } from "../pane-text.tsx";
import styles from "./risks-tab.module.css";

/** Lists accepted risks with their reasons, and counts those that no longer occur. */
export function AcceptedRisks() {
  const session = useSessionCommands();
  const isReadOnly = useIsReadOnly();
  const decisions = decisionsByFindingKey({ decisions: useSession(({ design }) => design.decisions) });
  const findings = useUi(findingsSlice, (all) => (decisions.size === 0 ? null : all));
  const hasReport = useSession(({ report }) => report !== null);
  if (findings === null || !hasReport) return null;
  const findingsByKey = new Map(findings.map((risk) => [findingKey(risk), risk]));
  const active = [...decisions].flatMap(([key, decision]) => {
    const risk = findingsByKey.get(key);
    return risk === undefined ? [] : { decision, risk };
  });
  const inactiveIds = [...decisions].flatMap(([key, { id }]) => (findingsByKey.has(key) ? [] : id));
  function remove(label: string, ids: readonly string[]): void {
    if (session.runOrNotify(label, removeDecisions, { ids })) session.showPage("other-risks");
  }
  return (
    <PaneSection id="accepted-risks" count={active.length} isCollapsible>
      <ul>
        {active.map(({ decision, risk }) => (
          <li key={decision.id} className={styles["accepted"]}>
            <SeverityBadge severity={risk.severity} />
            <button type="button" onClick={() => session.select(risk.nodes, risk.edges)}>
              <b>{isolateRtl(risk.title)}</b> <span>{isolateRtl(decision.text ?? "")}</span>
            </button>
            {isReadOnly ? null : (
              <Button
                size="small"
                aria-label={`Reopen risk: ${risk.title}`}
                onClick={() => remove("Reopen risk", [decision.id])}
              >
                Reopen
              </Button>
            )}
          </li>
        ))}
      </ul>
      {inactiveIds.length === 0 ? null : (
        <p className={styles["remark"]}>
          <span>
            {inactiveIds.length === 1 ? "1 accepted risk doesn't" : `${inactiveIds.length} accepted risks don't`} occur
            at this load. Reasons stay saved in case a risk recurs.
          </span>
          {isReadOnly ? null : (
            <PaneLink onClick={() => remove("Remove inactive accepted risks", inactiveIds)}>Remove</PaneLink>
          )}
        </p>
      )}
    </PaneSection>
  );
}
