import { findingKey } from "#src/core/design/accepted-findings.ts";
import { formatRiskCount } from "#src/core/risks/open-risks.ts";
import { useOpenRisks } from "#src/editor/shared/risks/use-risks.ts";
import { showFindingsOf, showRisk } from "#src/editor/ui-store/pane-slices.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { PaneSection } from "../pane-section.tsx";
import { PaneLink } from "../pane-text.tsx";
import { NoRisksNote, RiskRow } from "./risk-row.tsx";

const maxRows = 3;

export function TopRisks() {
  const session = useSessionCommands();
  const risks = useOpenRisks();
  function showAll(): void {
    showFindingsOf(session, null);
    session.showPage("risks");
  }
  const link = (
    <PaneLink onClick={showAll}>{`${risks.length === 1 ? "View" : "All"} ${formatRiskCount(risks.length)}`}</PaneLink>
  );
  return (
    <PaneSection id="top-risks" aside={risks.length === 0 ? null : link}>
      {risks.length === 0 ? (
        <NoRisksNote>No open risks at this load.</NoRisksNote>
      ) : (
        <ul>
          {risks.slice(0, maxRows).map((risk) => (
            <li key={findingKey(risk)}>
              <RiskRow severity={risk.severity} title={risk.title} onClick={() => showRisk(session, risk)} />
            </li>
          ))}
        </ul>
      )}
    </PaneSection>
  );
}
