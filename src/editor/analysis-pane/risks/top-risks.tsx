import type { ReactElement } from "react";
import { formatRiskDowntime, formatSimilar } from "#src/analysis/risks/entry-text.ts";
import { listedRisks, splitOverloads } from "#src/analysis/risks/listed-risks.ts";
import { otherRisks } from "#src/analysis/risks/other-risks.ts";
import { findingKey } from "#src/core/design/accepted-findings.ts";
import { journeyLabel } from "#src/core/design/names.ts";
import type { JourneyReport } from "#src/core/results/analysis-report.ts";
import { findRow } from "#src/core/results/journey-rows.ts";
import { joinNonEmpty } from "#src/core/util/collections.ts";
import { useSelectedRow } from "#src/editor/shared/journeys/selected-row.ts";
import { RiskRow } from "#src/editor/shared/risks/risk-row.tsx";
import { findingsSlice } from "#src/editor/shared/risks/use-risks.ts";
import { showFindingsOf, showRisk } from "#src/editor/ui-store/pane-slices.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useDesign, useHeadline, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { AsideText, PaneSection } from "../pane-section.tsx";
import { PaneLink } from "../pane-text.tsx";
import { NoRisksNote } from "./no-risks-note.tsx";

const maxRows = 3;
/** One line per row, in pixels, so that the journeys move little when the risks arrive. */
const minHeight = 28 * maxRows;

/** While a row of the journey table is open, lists only the risks of the components that it uses. */
export function TopRisks(): ReactElement {
  const rowId = useSelectedRow();
  const session = useSessionCommands();
  const design = useDesign();
  const headline = useHeadline();
  const findings = useUi(findingsSlice);
  const used = useSession(({ report }) => findRow<JourneyReport>(report?.journeys, rowId)?.flow?.nodes);
  // Filter before merging, because an entry has only the components of its first risk.
  const relevant = used ? findings.filter(({ nodes: [id] }) => id === undefined || used.includes(id)) : findings;
  const risks = headline === null ? [] : otherRisks(design, headline, relevant).slice(0, maxRows);
  const count = splitOverloads(listedRisks(findings)).length;
  function showAll(): void {
    showFindingsOf(session, null);
    session.showPage("risks");
  }
  const aside = (
    <>
      {rowId !== null && <AsideText>{journeyLabel(design, rowId)}</AsideText>}
      {count > risks.length && (
        <PaneLink aria-label={`All ${count} risks`} onClick={showAll}>
          All {count}
        </PaneLink>
      )}
    </>
  );
  return (
    <PaneSection id="top-risks" aside={aside}>
      <div style={{ minHeight }}>
        {risks.length === 0 ? <NoRisksNote>None at this load.</NoRisksNote> : null}
        {risks.map((risk) => (
          <RiskRow
            key={findingKey(risk)}
            severity={risk.severity}
            title={risk.title}
            note={joinNonEmpty([formatRiskDowntime(risk), formatSimilar(design, risk)], ". ")}
            onClick={() => showRisk(session, risk)}
          />
        ))}
      </div>
    </PaneSection>
  );
}
