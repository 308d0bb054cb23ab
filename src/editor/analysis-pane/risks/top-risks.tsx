import type { ReactElement } from "react";
import { findingKey } from "#src/core/design/accepted-findings.ts";
import { otherRisks } from "#src/core/risks/other-risks.ts";
import { RiskRow } from "#src/editor/shared/risks/risk-row.tsx";
import { findingsSlice } from "#src/editor/shared/risks/use-risks.ts";
import { showRisk } from "#src/editor/ui-store/pane-slices.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useDesign, useHeadline, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { PaneSection } from "../pane-section.tsx";
import { NoRisksNote } from "./no-risks-note.tsx";

const maxRows = 2;
/** Two lines per row, in pixels, so that the journeys stay in place when the risks arrive. */
const minHeight = 40 * maxRows;

export function TopRisks(): ReactElement {
  const session = useSessionCommands();
  const design = useDesign();
  const headline = useHeadline();
  const findings = useUi(findingsSlice);
  const risks = headline === null ? [] : otherRisks(design, headline, findings).slice(0, maxRows);
  return (
    <PaneSection id="top-risks">
      <div style={{ minHeight }}>
        {risks.length === 0 ? <NoRisksNote>None at this load.</NoRisksNote> : null}
        {risks.map((risk) => (
          <RiskRow
            key={findingKey(risk)}
            severity={risk.severity}
            title={risk.members?.[0]?.title ?? risk.title}
            onClick={() => showRisk(session, risk)}
          />
        ))}
      </div>
    </PaneSection>
  );
}
