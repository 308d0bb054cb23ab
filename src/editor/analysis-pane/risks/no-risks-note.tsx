import { hasTraffic } from "#src/analysis/compile/journey-rates.ts";
import { describeUncheckedRisks } from "#src/analysis/risks/risk-notes.ts";
import type { SessionState } from "#src/editor/session/session.ts";
import { findingsSlice } from "#src/editor/shared/risks/use-risks.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { PaneNote } from "../pane-text.tsx";

/** Says that a list of risks is empty, or else why the analysis can't tell. */
export function NoRisksNote({ children }: { readonly children: string }) {
  const reason = useSession(whyUnknown);
  const isChecking = useSession((state) => state.pendingRiskChecks > 0);
  // While the checks rerun, the lists keep their previous result.
  const hasResult = useUi(findingsSlice, (findings) => findings.length > 0);
  return <PaneNote>{reason ?? (isChecking && !hasResult ? "Checking for risks…" : children)}</PaneNote>;
}

function whyUnknown({
  design,
  report,
  redaction,
  analysisFailure,
  reportRevision,
  modelRevision,
}: SessionState): string | null {
  if (redaction !== null) return "Risks are hidden during practice.";
  if (report === null || report.journeys.length === 0) {
    if (analysisFailure !== null) return "Risks can't be checked, because the analysis failed.";
    const isComputing = report === null || reportRevision < modelRevision;
    return isComputing && hasTraffic(design) ? "Computing risks…" : "Risks appear once the design has traffic.";
  }
  return describeUncheckedRisks(report);
}
